// The LimitRanger admission plugin (`plugin/pkg/admission/limitranger`).
import type {
  Container,
  LimitRange,
  LimitRangeItem,
  PersistentVolumeClaim,
  Pod,
  ResourceRequirements,
} from '../../../generated/core-v1'
import {
  compareQuantity,
  formatQuantity,
  mustQuantity,
  quantityMilliValue,
} from '../../../machinery/quantity'
import { LIMITRANGES, PERSISTENTVOLUMECLAIMS, PODS } from '../../../resources'
import { type Amounts, amountsOf, podAmounts } from '../../../workloads/pod-resources'
import { isCreateOf, isResource, isUpdateOf } from '../attributes'
import { type AdmissionPlugin, allowed, forbid, mutated, notReusable } from '../plugin'

type Amount = { readonly [name: string]: string | number }
type Ranges = readonly LimitRange[]

/** Applies the defaults of a namespace's LimitRanges to pods, and enforces their bounds. */
export const limitRanger: AdmissionPlugin = {
  name: 'LimitRanger',
  templateReuse: {
    // The defaults also change the pod's annotations, which the template cache doesn't hold.
    dependency: ({ namespace }, context) =>
      context.list(LIMITRANGES, namespace).length > 0 ? notReusable : undefined,
  },
  handles: (target) =>
    isCreateOf(target, PODS) ||
    (target.subresource === 'resize' && isResource(target, PODS)) ||
    isCreateOf(target, PERSISTENTVOLUMECLAIMS) ||
    isUpdateOf(target, PERSISTENTVOLUMECLAIMS),
  mutate(attributes, context) {
    const ranges = context.list(LIMITRANGES, attributes.namespace)
    const pod = attributes.object as Pod
    if (ranges.length === 0 || !isResource(attributes, PODS) || !pod.spec.containers)
      return undefined
    if (attributes.oldObject?.metadata.deletionTimestamp) return undefined
    return mutated(withLimitDefaults(pod, ranges))
  },
  validate(attributes, context) {
    const { namespace, object, oldObject } = attributes
    const ranges = context.list(LIMITRANGES, namespace)
    if (ranges.length === 0 || oldObject?.metadata.deletionTimestamp) return undefined
    const violations = isResource(attributes, PODS)
      ? podLimitViolations(object as Pod, ranges)
      : claimLimitViolations(object as PersistentVolumeClaim, ranges)
    return violations === undefined ? allowed : forbid(attributes, violations)
  },
}

function itemsOf(ranges: Ranges, type: string): readonly LimitRangeItem[] {
  return ranges.flatMap((range) => range.spec?.limits?.filter((item) => item.type === type) ?? [])
}

/** The pod annotation that lists the requests and limits that were defaulted from a LimitRange. */
const limitRangerAnnotation = 'kubernetes.io/limit-ranger'

/**
 * Fills in each container's missing requests and limits from the namespace's LimitRange defaults.
 */
export function withLimitDefaults(pod: Pod, ranges: Ranges): Pod {
  let next = pod
  for (const item of itemsOf(ranges, 'Container')) {
    const applied: string[] = []
    const fill = (containerKind: string) => (container: Container) =>
      withContainerDefaults(container, item, containerKind, applied)
    const { containers, initContainers } = next.spec
    const spec = {
      ...next.spec,
      ...(initContainers && { initContainers: initContainers.map(fill('init container')) }),
      containers: containers.map(fill('container')),
    }
    if (applied.length === 0) continue
    const summary = `LimitRanger plugin set: ${applied.join('; ')}`
    const annotations = { ...next.metadata.annotations, [limitRangerAnnotation]: summary }
    next = { ...next, metadata: { ...next.metadata, annotations }, spec }
  }
  return next
}

function withContainerDefaults(
  container: Container,
  item: LimitRangeItem,
  containerKind: string,
  applied: string[],
): Container {
  const { resources = {}, name } = container
  let next: ResourceRequirements = resources
  const fill = (field: 'requests' | 'limits', defaults: Amount = {}) => {
    const missing = Object.keys(defaults).filter((item) => resources[field]?.[item] === undefined)
    if (missing.length === 0) return
    const added = Object.fromEntries(missing.map((item) => [item, defaults[item]]))
    next = { ...next, [field]: { ...resources[field], ...added } }
    const noun = field === 'requests' ? 'request' : 'limit'
    applied.push(`${missing.sort().join(', ')} ${noun} for ${containerKind} ${name}`)
  }
  fill('requests', item.defaultRequest)
  fill('limits', item.default)
  return next === resources ? container : { ...container, resources: next }
}

/**
 * Returns how a pod violates the namespace's LimitRanges, as the reason of a Forbidden error.
 * Undefined if the pod is within all limits.
 */
export function podLimitViolations(pod: Pod, ranges: Ranges): string | undefined {
  const { containers, initContainers = [] } = pod.spec
  const violations = ranges.flatMap((range) => [
    ...itemsOf([range], 'Container').flatMap((item) =>
      [...containers, ...initContainers].flatMap(({ resources }) =>
        violationsOf(item, amountsOf(resources?.requests), amountsOf(resources?.limits)),
      ),
    ),
    ...itemsOf([range], 'Pod').flatMap((item) =>
      violationsOf(item, podAmounts(pod.spec, 'requests'), podAmounts(pod.spec, 'limits')),
    ),
  ])
  return joinViolations(violations)
}

/**
 * Returns how a PersistentVolumeClaim's requests violate the namespace's LimitRanges. Undefined if
 * the claim is within all limits.
 */
export function claimLimitViolations(
  claim: PersistentVolumeClaim,
  ranges: Ranges,
): string | undefined {
  const requests = amountsOf(claim.spec?.resources?.requests)
  const violations = itemsOf(ranges, 'PersistentVolumeClaim').flatMap((item) =>
    violationsOf({ ...item, maxLimitRequestRatio: {} }, requests, undefined),
  )
  return joinViolations(violations)
}

function joinViolations(violations: readonly string[]): string | undefined {
  return violations.length > 1 ? `[${violations.join(', ')}]` : violations[0]
}

/**
 * Checks requests and limits against one LimitRange item. `limits` is undefined for a
 * PersistentVolumeClaim, where only requests are checked.
 */
function violationsOf(
  { type, min = {}, max = {}, maxLimitRequestRatio = {} }: LimitRangeItem,
  requests: Amounts,
  limits: Amounts | undefined,
): string[] {
  const violations: string[] = []
  const [request, limit] = [
    { amounts: requests, word: 'request' },
    { amounts: limits ?? requests, word: limits ? 'limit' : 'request' },
  ]
  const checkBound = (which: 'minimum' | 'maximum', name: string, value: string | number) => {
    const sign = which === 'minimum' ? -1 : 1
    const usage = `${which} ${name} usage per ${type} is ${formatQuantity(mustQuantity(value))}`
    const order = which === 'minimum' ? [request, limit] : [limit, request]
    const [first] = order
    if (!first?.amounts.has(name)) {
      const word = first?.word === 'limit' ? 'limit' : 'request'
      violations.push(`${usage}.  No ${word} is specified`)
      return
    }
    for (const { amounts, word } of order) {
      const found = amounts.get(name)
      if (!found || compareQuantity(found, mustQuantity(value)) * sign <= 0) continue
      violations.push(`${usage}, but ${word} is ${formatQuantity(found)}`)
      return
    }
  }
  for (const name of Object.keys(min).sort()) checkBound('minimum', name, min[name]!)
  for (const name of Object.keys(max).sort()) checkBound('maximum', name, max[name]!)
  for (const name of Object.keys(maxLimitRequestRatio).sort()) {
    const violation = ratioViolation(
      maxLimitRequestRatio[name]!,
      requests.get(name),
      limits?.get(name),
    )
    if (!violation) continue
    const maxRatio = formatQuantity(mustQuantity(maxLimitRequestRatio[name]!))
    violations.push(
      `${name} max limit to request ratio per ${type} is ${maxRatio}, but ${violation}`,
    )
  }
  return violations
}

type Quantity = ReturnType<typeof mustQuantity>

function ratioViolation(
  maxRatio: string | number,
  request: Quantity | undefined,
  limit: Quantity | undefined,
): string | undefined {
  const [requested, limited] = [request, limit].map((quantity) =>
    quantity ? quantityMilliValue(quantity) : 0,
  )
  if (!requested) return 'no request is specified or request is 0'
  if (!limited) return 'no limit is specified or limit is 0'
  const ratio = limited / requested
  if (ratio * 1000 <= quantityMilliValue(mustQuantity(maxRatio))) return undefined
  return `provided ratio is ${ratio.toFixed(6)}`
}
