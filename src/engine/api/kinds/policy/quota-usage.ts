// Computes how much quota an object uses, like the evaluators in `pkg/quota/v1/evaluator/core`.

import type {
  PersistentVolumeClaim,
  Pod,
  PodAffinityTerm,
  ResourceQuota,
  ScopedResourceSelectorRequirement,
  Service,
} from '../../generated/core-v1'
import {
  addQuantity,
  compareQuantity,
  formatQuantity,
  mustQuantity,
  quantityOf,
} from '../../machinery/quantity'
import { selectorMatches } from '../../machinery/selectors'
import { parseTime } from '../../machinery/time'
import type { KubeObject, ResourceRef } from '../../object'
import { classNameOf } from '../../storage/claims'
import { reservedSpec } from '../../workloads/pod-resize'
import { type Amounts, podAmounts } from '../../workloads/pod-resources'
import { put } from '../copy-on-write'
import { qosClass } from '../pod/qos'

/** The core resources whose object count a quota can also limit without the `count/` prefix. */
const legacyCountNames = new Set([
  'pods',
  'services',
  'persistentvolumeclaims',
  'configmaps',
  'secrets',
  'resourcequotas',
  'replicationcontrollers',
])
const storageClassInfix = '.storageclass.storage.k8s.io/'
const one = quantityOf(1)

const countName = ({ group, resource }: ResourceRef): string =>
  group === '' ? `count/${resource}` : `count/${resource}.${group}`

/** Whether objects of the resource `ref` can count against the quota resource `name`. */
export function isCounted(ref: ResourceRef, name: string): boolean {
  if (name === countName(ref)) return true
  if (ref.group !== '') return false
  if (name === ref.resource) return legacyCountNames.has(name)
  if (ref.resource === 'pods') return isPodQuotaResource(name)
  if (ref.resource === 'services') return name.startsWith('services.')
  return (
    ref.resource === 'persistentvolumeclaims' &&
    (name === 'requests.storage' || name.includes(storageClassInfix))
  )
}

function isPodQuotaResource(name: string): boolean {
  const [, prefix = '', resource = ''] = /^(requests\.|limits\.)?(.*)$/.exec(name) ?? []
  if (['cpu', 'memory', 'ephemeral-storage'].includes(resource)) return true
  if (resource.startsWith('hugepages-')) return prefix !== 'limits.'
  return prefix === 'requests.' && resource.includes('/') && !name.includes(storageClassInfix)
}

/**
 * Returns an object's usage by quota resource name. `now` is in microseconds since the Unix epoch.
 */
export function usageOf(ref: ResourceRef, object: KubeObject, now: number): Amounts {
  const used = new Map([[countName(ref), one]])
  if (ref.group !== '') return used
  if (ref.resource === 'pods') return addPod(used, object as Pod, now)
  if (legacyCountNames.has(ref.resource)) used.set(ref.resource, one)
  if (ref.resource === 'services') return addService(used, object as Service)
  if (ref.resource === 'persistentvolumeclaims')
    return addClaim(used, object as PersistentVolumeClaim)
  return used
}

type Used = Map<string, ReturnType<typeof quantityOf>>

/**
 * Adds a pod's usage. A pod that has terminated, or is past its deletion grace period, counts only
 * against `count/pods` (upstream's `QuotaV1Pod`).
 */
function addPod(used: Used, pod: Pod, now: number): Amounts {
  const { metadata, status } = pod
  // Unlike the scheduler, a quota reads pod-level resources only from the spec.
  const spec = put(reservedSpec(pod), 'resources', pod.spec.resources)
  const { deletionTimestamp, deletionGracePeriodSeconds } = metadata
  const deleted = parseTime(deletionTimestamp ?? '')
  const isOverdue =
    deleted !== undefined &&
    deletionGracePeriodSeconds !== undefined &&
    now > deleted + deletionGracePeriodSeconds * 1_000_000
  if (status?.phase === 'Failed' || status?.phase === 'Succeeded' || isOverdue) return used
  used.set('pods', one)
  for (const [name, amount] of podAmounts(spec, 'requests')) {
    used.set(`requests.${name}`, amount)
    if (!name.includes('/')) used.set(name, amount)
  }
  for (const [name, amount] of podAmounts(spec, 'limits')) used.set(`limits.${name}`, amount)
  return used
}

function addService(used: Used, { spec }: Service): Amounts {
  const { type, ports = [], allocateLoadBalancerNodePorts } = spec
  const isLoadBalancer = type === 'LoadBalancer'
  const countsOnlyExplicitPorts = isLoadBalancer && allocateLoadBalancerNodePorts === false
  const nodePorts = countsOnlyExplicitPorts ? ports.filter(({ nodePort }) => nodePort) : ports
  const hasNodePorts = isLoadBalancer || type === 'NodePort'
  used.set('services.loadbalancers', quantityOf(isLoadBalancer ? 1 : 0))
  used.set('services.nodeports', quantityOf(hasNodePorts ? nodePorts.length : 0))
  return used
}

/** A claim that lowers its request after a failed expansion is still charged what was allocated. */
function addClaim(used: Used, claim: PersistentVolumeClaim): Amounts {
  const storageClassName = classNameOf(claim)
  const sizes = [claim.spec.resources?.requests?.storage, claim.status?.allocatedResources?.storage]
  const storage = sizes
    .flatMap((size) => (size === undefined ? [] : mustQuantity(size)))
    .sort(compareQuantity)
    .at(-1)
  if (storage) used.set('requests.storage', storage)
  if (!storageClassName) return used
  for (const name of ['persistentvolumeclaims', 'requests.storage']) {
    const amount = used.get(name)
    if (amount) used.set(`${storageClassName}${storageClassInfix}${name}`, amount)
  }
  return used
}

/** Whether an object matches all scopes of a quota. */
export function isInScope({ spec }: ResourceQuota, ref: ResourceRef, object: KubeObject): boolean {
  const scopes: readonly ScopedResourceSelectorRequirement[] = [
    ...(spec.scopes ?? []).map((scopeName) => ({ scopeName, operator: 'Exists' })),
    ...(spec.scopeSelector?.matchExpressions ?? []),
  ]
  return scopes.every((scope) => {
    if (ref.group !== '') return false
    if (ref.resource === 'pods') return podIsInScope(object as Pod, scope)
    const isClaim = ref.resource === 'persistentvolumeclaims'
    return isClaim && claimIsInScope(object as PersistentVolumeClaim, scope)
  })
}

const isTerminating = (spec: Pod['spec']): boolean => (spec.activeDeadlineSeconds ?? -1) >= 0

/** Whether an update moves a pod into the scope `Terminating`. Its other scopes are immutable. */
export function changesScope(ref: ResourceRef, object: KubeObject, old: KubeObject): boolean {
  const isPod = ref.group === '' && ref.resource === 'pods'
  return isPod && isTerminating((object as Pod).spec) !== isTerminating((old as Pod).spec)
}

function podIsInScope({ spec }: Pod, scope: ScopedResourceSelectorRequirement): boolean {
  switch (scope.scopeName) {
    case 'Terminating':
      return isTerminating(spec)
    case 'NotTerminating':
      return !isTerminating(spec)
    case 'BestEffort':
      return qosClass(spec) === 'BestEffort'
    case 'NotBestEffort':
      return qosClass(spec) !== 'BestEffort'
    case 'PriorityClass':
      return matchesScopeSelector(scope, spec.priorityClassName ? [spec.priorityClassName] : [])
    case 'CrossNamespacePodAffinity':
      return usesCrossNamespaceAffinity(spec)
    default:
      return false
  }
}

function claimIsInScope(
  { spec, status }: PersistentVolumeClaim,
  scope: ScopedResourceSelectorRequirement,
): boolean {
  if (scope.scopeName !== 'VolumeAttributesClass') return false
  const names = [
    spec.volumeAttributesClassName,
    status?.currentVolumeAttributesClassName,
    status?.modifyVolumeStatus?.targetVolumeAttributesClassName,
  ]
  return matchesScopeSelector(
    scope,
    names.filter((name): name is string => Boolean(name)),
  )
}

function matchesScopeSelector(
  { scopeName, operator, values }: ScopedResourceSelectorRequirement,
  names: readonly string[],
): boolean {
  const selector = { matchExpressions: [{ key: scopeName, operator, values }] }
  if (names.length === 0) return selectorMatches(selector, {})
  return names.some((name) => selectorMatches(selector, { [scopeName]: name }))
}

function usesCrossNamespaceAffinity({ affinity }: Pod['spec']): boolean {
  const terms: PodAffinityTerm[] = []
  for (const rules of [affinity?.podAffinity, affinity?.podAntiAffinity]) {
    terms.push(...(rules?.requiredDuringSchedulingIgnoredDuringExecution ?? []))
    for (const { podAffinityTerm } of rules?.preferredDuringSchedulingIgnoredDuringExecution ??
      []) {
      terms.push(podAffinityTerm)
    }
  }
  return terms.some(({ namespaces, namespaceSelector }) => namespaces?.length || namespaceSelector)
}

/** Sums the usage of objects for a quota's resource names, in the form of `status.used`. */
export function totalUsage(
  names: readonly string[],
  usages: Iterable<Amounts>,
): { readonly [name: string]: string } {
  const total = new Map(names.map((name) => [name, quantityOf(0)]))
  for (const usage of usages) {
    for (const [name, sum] of total) {
      const amount = usage.get(name)
      if (amount) total.set(name, addQuantity(sum, amount))
    }
  }
  return Object.fromEntries([...total].map(([name, sum]) => [name, formatQuantity(sum)]))
}
