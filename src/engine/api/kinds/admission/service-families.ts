// Defaults and checks the IP families of a Service, as upstream does in
// `pkg/registry/core/service/storage/alloc.go`.
import type { ServiceSpec } from '../../generated/core-v1'
import { type FieldError, invalid, Path } from '../../machinery/field'
import { semanticEqual } from '../../machinery/semantic-equal'
import type { Family } from '../../networking/address-range'
import { ipFamily } from '../../networking/ip-addresses'
import { put } from '../copy-on-write'

const POLICY = Path.of('spec', 'ipFamilyPolicy')
const FAMILIES = Path.of('spec', 'ipFamilies')

const otherFamily = (family: string | undefined): Family => (family === 'IPv4' ? 'IPv6' : 'IPv4')

/**
 * Sets `ipFamilies` and `ipFamilyPolicy` from the request, the stored Service and the families
 * configured on the cluster. A PreferDualStack Service keeps the families it got at creation, even
 * if the cluster's families change later.
 */
export function withIPFamilies(
  input: ServiceSpec,
  old: ServiceSpec | undefined,
  configured: readonly Family[],
  errors: FieldError[],
): ServiceSpec {
  if (old && isUnchangedPreferDualStack(input, old)) return input
  const isHeadless = input.clusterIPs?.[0] === 'None'
  const isHeadlessWithoutSelector = isHeadless && Object.keys(input.selector ?? {}).length === 0
  const policy =
    input.ipFamilyPolicy ??
    old?.ipFamilyPolicy ??
    (isHeadlessWithoutSelector ? 'RequireDualStack' : 'SingleStack')
  const isSingle = policy === 'SingleStack'
  let spec = put(input, 'ipFamilyPolicy', policy)
  if (old) spec = isSingle ? releaseSecondary(spec, old) : spec
  if (old && !isSingle) checkSecondaryKept(spec, old, errors)
  if (isSingle) checkSingleStack(spec, errors)
  if (!isHeadless) spec = put(spec, 'ipFamilies', inferFamilies(spec, configured, errors))
  if (errors.length > 0) return spec
  // A headless Service without a selector may use a family that the cluster doesn't have.
  if (!isHeadlessWithoutSelector) checkFamiliesConfigured(spec, configured, errors)
  if (errors.length > 0) return spec
  return withDefaultFamilies(
    spec,
    configured,
    !isSingle && (isHeadlessWithoutSelector || configured.length === 2),
  )
}

/** Fills in the IP families that the client didn't specify. */
function withDefaultFamilies(
  spec: ServiceSpec,
  configured: readonly Family[],
  isDual: boolean,
): ServiceSpec {
  const specified = spec.ipFamilies ?? []
  if (specified.length >= (isDual ? 2 : 1)) return spec
  const first = specified[0] ?? configured[0] ?? 'IPv4'
  return put(spec, 'ipFamilies', isDual ? [first, otherFamily(first)] : [first])
}

/** Returns the specified IP families, followed by those implied by the requested cluster IPs. */
function inferFamilies(
  { ipFamilies, clusterIPs: ips = [] }: ServiceSpec,
  configured: readonly Family[],
  errors: FieldError[],
): readonly string[] | undefined {
  const specified = ipFamilies ?? []
  if (ips.length <= specified.length) return ipFamilies
  const implied = ips.map((ip): Family => (ipFamily(ip) === 6 ? 'IPv6' : 'IPv4'))
  implied.forEach((family, i) => {
    if (i < specified.length || configured.includes(family)) return
    const detail = `${family} is not configured on this cluster`
    errors.push(invalid(Path.of('spec', 'clusterIPs').index(i), ips, detail))
  })
  return [...specified, ...implied.slice(specified.length)]
}

function isUnchangedPreferDualStack(next: ServiceSpec, old: ServiceSpec): boolean {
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
function releaseSecondary(input: ServiceSpec, old: ServiceSpec): ServiceSpec {
  let spec = input
  for (const field of ['clusterIPs', 'ipFamilies'] as const) {
    const list = spec[field]
    if (list && list.length > 1 && semanticEqual(list, old[field])) {
      spec = put(spec, field, list.slice(0, 1))
    }
  }
  return spec
}

function checkSecondaryKept(spec: ServiceSpec, old: ServiceSpec, errors: FieldError[]): void {
  const isReduced = (field: 'clusterIPs' | 'ipFamilies') => {
    const count = spec[field]?.length ?? 0
    return count > 0 && count < (old[field]?.length ?? 0)
  }
  const reject = (noun: string) => {
    const detail = `must be 'SingleStack' to release the secondary ${noun}`
    errors.push(invalid(POLICY, spec.ipFamilyPolicy ?? null, detail))
  }
  if (isReduced('clusterIPs')) reject('cluster IP')
  if (isReduced('ipFamilies')) reject('IP family')
}

function checkSingleStack(spec: ServiceSpec, errors: FieldError[]): void {
  const nouns = { clusterIPs: 'cluster IPs', ipFamilies: 'IP families' } as const
  for (const field of ['clusterIPs', 'ipFamilies'] as const) {
    if (spec[field]?.length !== 2) continue
    const detail = `must be 'RequireDualStack' or 'PreferDualStack' when multiple ${nouns[field]} are specified`
    errors.push(invalid(POLICY, spec.ipFamilyPolicy ?? null, detail))
  }
}

function checkFamiliesConfigured(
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
