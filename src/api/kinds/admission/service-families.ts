// Defaults and checks the IP families of a Service, as upstream does in
// `pkg/registry/core/service/storage/alloc.go`.
import type { ServiceSpec } from '../../generated/core-v1'
import type { Family } from '../../machinery/address-range'
import { type FieldError, invalid, Path } from '../../machinery/field'
import { ipFamily } from '../../machinery/names'
import { semanticEqual } from '../../machinery/semantic-equal'
import { put } from '../sharing'

const POLICY = Path.of('spec', 'ipFamilyPolicy')
const FAMILIES = Path.of('spec', 'ipFamilies')

const otherThan = (family: string | undefined): Family => (family === 'IPv4' ? 'IPv6' : 'IPv4')

/**
 * Sets `ipFamilies` and `ipFamilyPolicy` from the request, the stored Service and the families
 * configured on the cluster. A PreferDualStack Service keeps the families it got at creation, even
 * if the cluster's families change later.
 */
export function withFamilies(
  given: ServiceSpec,
  old: ServiceSpec | undefined,
  configured: readonly Family[],
  errors: FieldError[],
): ServiceSpec {
  if (old && isSamePreference(given, old)) return given
  const isHeadless = given.clusterIPs?.[0] === 'None'
  const isByHand = isHeadless && Object.keys(given.selector ?? {}).length === 0
  const policy =
    given.ipFamilyPolicy ?? old?.ipFamilyPolicy ?? (isByHand ? 'RequireDualStack' : 'SingleStack')
  const isSingle = policy === 'SingleStack'
  let spec = put(given, 'ipFamilyPolicy', policy)
  if (old) spec = isSingle ? released(spec, old) : spec
  if (old && !isSingle) refuseRelease(spec, old, errors)
  if (isSingle) refuseSecond(spec, errors)
  if (!isHeadless) spec = put(spec, 'ipFamilies', familiesOf(spec, configured, errors))
  if (errors.length > 0) return spec
  // A headless Service without a selector may use a family that the cluster doesn't have.
  if (!isByHand) refuseUnknown(spec, configured, errors)
  if (errors.length > 0) return spec
  return completed(spec, configured, !isSingle && (isByHand || configured.length === 2))
}

/** Fills in the IP families that the client didn't specify. */
function completed(spec: ServiceSpec, configured: readonly Family[], isDual: boolean): ServiceSpec {
  const given = spec.ipFamilies ?? []
  if (given.length >= (isDual ? 2 : 1)) return spec
  const first = given[0] ?? configured[0] ?? 'IPv4'
  return put(spec, 'ipFamilies', isDual ? [first, otherThan(first)] : [first])
}

/** Returns the specified IP families, followed by those implied by the requested cluster IPs. */
function familiesOf(
  { ipFamilies, clusterIPs: ips = [] }: ServiceSpec,
  configured: readonly Family[],
  errors: FieldError[],
): readonly string[] | undefined {
  const said = ipFamilies ?? []
  if (ips.length <= said.length) return ipFamilies
  const implied = ips.map((ip): Family => (ipFamily(ip) === 6 ? 'IPv6' : 'IPv4'))
  implied.forEach((family, i) => {
    if (i < said.length || configured.includes(family)) return
    const detail = `${family} is not configured on this cluster`
    errors.push(invalid(Path.of('spec', 'clusterIPs').index(i), ips, detail))
  })
  return [...said, ...implied.slice(said.length)]
}

function isSamePreference(next: ServiceSpec, old: ServiceSpec): boolean {
  return (
    next.type === old.type &&
    next.ipFamilyPolicy === 'PreferDualStack' &&
    old.ipFamilyPolicy === 'PreferDualStack' &&
    semanticEqual(next.clusterIPs, old.clusterIPs) &&
    semanticEqual(next.ipFamilies, old.ipFamilies)
  )
}

/**
 * Drops the secondary cluster IP and IP family of a Service that switches to SingleStack without
 * changing those lists.
 */
function released(given: ServiceSpec, old: ServiceSpec): ServiceSpec {
  let spec = given
  for (const field of ['clusterIPs', 'ipFamilies'] as const) {
    const list = spec[field]
    if (list && list.length > 1 && semanticEqual(list, old[field])) {
      spec = put(spec, field, list.slice(0, 1))
    }
  }
  return spec
}

function refuseRelease(spec: ServiceSpec, old: ServiceSpec, errors: FieldError[]): void {
  const isReduced = (field: 'clusterIPs' | 'ipFamilies') => {
    const count = spec[field]?.length ?? 0
    return count > 0 && count < (old[field]?.length ?? 0)
  }
  const refuse = (what: string) => {
    const detail = `must be 'SingleStack' to release the secondary ${what}`
    errors.push(invalid(POLICY, spec.ipFamilyPolicy ?? null, detail))
  }
  if (isReduced('clusterIPs')) refuse('cluster IP')
  if (isReduced('ipFamilies')) refuse('IP family')
}

function refuseSecond(spec: ServiceSpec, errors: FieldError[]): void {
  const named = { clusterIPs: 'cluster IPs', ipFamilies: 'IP families' } as const
  for (const field of ['clusterIPs', 'ipFamilies'] as const) {
    if (spec[field]?.length !== 2) continue
    const detail = `must be 'RequireDualStack' or 'PreferDualStack' when multiple ${named[field]} are specified`
    errors.push(invalid(POLICY, spec.ipFamilyPolicy ?? null, detail))
  }
}

function refuseUnknown(
  spec: ServiceSpec,
  configured: readonly Family[],
  errors: FieldError[],
): void {
  if (spec.ipFamilyPolicy === 'RequireDualStack' && configured.length < 2) {
    const detail = 'this cluster is not configured for dual-stack services'
    errors.push(invalid(POLICY, spec.ipFamilyPolicy, detail))
  }
  spec.ipFamilies?.forEach((family, i) => {
    if (configured.includes(family as Family)) return
    errors.push(invalid(FAMILIES.index(i), family, 'not configured on this cluster'))
  })
}
