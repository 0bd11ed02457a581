// The defaults and validation of device requests, after `pkg/apis/resource`.
import type { CelCompiler } from '../../cel/admission/compile-errors'
import type {
  DeviceClass,
  ExactDeviceRequest,
  ResourceClaim,
  ResourceClaimSpec,
  ResourceClaimTemplate,
} from '../../generated/resource-v1'
import { type FieldError, invalid, Path, required, tooMany } from '../../machinery/field'
import { semanticEqual } from '../../machinery/semantic-equal'
import { checkDNSLabel, checkOneOf, FIELD_IMMUTABLE } from '../checks'
import { put } from '../copy-on-write'
import { strategyOf } from '../strategy'

type Spec = ResourceClaimSpec | undefined

const requestsMax = 32
const specPath = Path.root.child('spec')

function defaultRequest<T extends ExactDeviceRequest>(request: T): T {
  const allocationMode = request.allocationMode || 'ExactCount'
  if (allocationMode !== 'ExactCount') return request
  return { ...request, allocationMode, count: request.count || 1 }
}

function withDefaults<T extends { readonly spec: Spec }>(owner: T): T {
  const devices = owner?.spec?.devices
  const requests = devices?.requests?.map((request) => ({
    ...request,
    ...(request.exactly && { exactly: defaultRequest(request.exactly) }),
    ...(request.firstAvailable && { firstAvailable: request.firstAvailable.map(defaultRequest) }),
  }))
  if (semanticEqual(requests, devices?.requests)) return owner
  return { ...owner, spec: { devices: { ...devices, requests } } }
}

/** Yields the exact requests and the subrequests of a claim, with their paths. */
function* exactRequests(spec: Spec, path: Path): Generator<[ExactDeviceRequest, Path]> {
  for (const [i, { exactly, firstAvailable = [] }] of (spec?.devices?.requests ?? []).entries()) {
    const at = path.child('devices', 'requests').index(i)
    if (exactly) yield [exactly, at.child('exactly')]
    for (const [j, each] of firstAvailable.entries())
      yield [each, at.child('firstAvailable').index(j)]
  }
}

function validateSpec(spec: Spec, path: Path, errors: FieldError[]): void {
  const [requests, list] = [spec?.devices?.requests ?? [], path.child('devices', 'requests')]
  if (requests.length > requestsMax) errors.push(tooMany(list, requests.length, requestsMax))
  requests.forEach(({ name = '', exactly, firstAvailable }, i) => {
    const at = list.index(i)
    checkDNSLabel(name, at.child('name'), errors)
    if (!exactly !== !firstAvailable?.length) return
    const rule = 'exactly one of `exactly` or `firstAvailable` is required'
    errors.push(
      exactly ? invalid(at, null, `${rule}, but multiple fields are set`) : required(at, rule),
    )
  })
  for (const [{ deviceClassName, allocationMode, count = 0 }, at] of exactRequests(spec, path)) {
    if (!deviceClassName) errors.push(required(at.child('deviceClassName')))
    checkOneOf(allocationMode, ['All', 'ExactCount'], at.child('allocationMode'), errors)
    if (allocationMode === 'All' && count !== 0) {
      const detail = "must not be specified when allocationMode is 'All'"
      errors.push(invalid(at.child('count'), count, detail))
    } else if (count < 0)
      errors.push(invalid(at.child('count'), count, 'must be greater than zero'))
  }
}

function compileSpec(spec: Spec, path: Path, cel: () => CelCompiler): FieldError[] {
  return [...exactRequests(spec, path)].flatMap(([{ selectors }, at]) =>
    selectors ? cel().deviceSelectorErrors(selectors, at) : [],
  )
}

function validateUpdate(next: { spec: unknown }, old: { spec: unknown }, errors: FieldError[]) {
  if (!semanticEqual(next.spec, old.spec)) errors.push(invalid('spec', next.spec, FIELD_IMMUTABLE))
}

export const resourceClaimStrategy = strategyOf<ResourceClaim>({
  hasStatus: true,
  defaults: withDefaults,
  validate: ({ spec }, errors) => validateSpec(spec, specPath, errors),
  validateUpdate,
  compileExpressions: ({ spec }, cel) => compileSpec(spec, specPath, cel),
})

export const claimTemplateStrategy = strategyOf<ResourceClaimTemplate>({
  defaults: (template) => put(template, 'spec', withDefaults(template.spec)),
  validate: ({ spec }, errors) => validateSpec(spec?.spec, specPath.child('spec'), errors),
  validateUpdate,
  compileExpressions: ({ spec }, cel) => compileSpec(spec?.spec, specPath.child('spec'), cel),
})

export const deviceClassStrategy = strategyOf<DeviceClass>({
  namespaced: false,
  hasGeneration: true,
  compileExpressions: ({ spec }, cel) =>
    spec?.selectors ? cel().deviceSelectorErrors(spec.selectors, specPath) : [],
})
