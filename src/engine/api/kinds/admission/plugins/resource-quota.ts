// The ResourceQuota admission plugin: `CheckRequest` in apiserver's `resourcequota` package.
import type { Container, Pod, ResourceQuota } from '../../../generated/core-v1'
import {
  addQuantity,
  compareQuantity,
  formatQuantity,
  mustQuantity,
  type Quantity,
  quantityOf,
  subtractQuantity,
} from '../../../machinery/quantity'
import type { KubeObject, ResourceRef } from '../../../object'
import type { Amounts } from '../../../workloads/pod-resources'
import { isCounted, isInScope, usageOf } from '../../policy/quota-usage'
import type { AdmissionPlugin } from '../plugin'

/**
 * Runs after all other plugins, but has no `validate`: the create and update handlers call
 * `chargeQuotas` in each attempt of a write, so that the usage commits with the object.
 */
export const resourceQuota: AdmissionPlugin = {
  name: 'ResourceQuota',
  templateReuse: 'rerun',
  handles: ({ resource }) => resource.namespaced,
}

export type ChargeResult =
  /** The write is allowed. `charged` holds the affected quotas, with the new usage added. */
  | { readonly ok: true; readonly charged: readonly ResourceQuota[] }
  /** A ResourceQuota rejects the write. `reason` goes into the Forbidden error. */
  | { readonly ok: false; readonly reason: string }

export interface QuotaRequest {
  readonly ref: ResourceRef
  readonly object: KubeObject
  /** The stored object. Undefined on create. */
  readonly old: KubeObject | undefined
  /** The current time, in microseconds since the Unix epoch. */
  readonly now: number
}

const zero = quantityOf(0)

/** Charges a new object's usage, or an update's increase in usage, to the namespace's quotas. */
export function chargeQuotas(quotas: readonly ResourceQuota[], change: QuotaRequest): ChargeResult {
  const { ref, object } = change
  const matching: { readonly quota: ResourceQuota; readonly names: readonly string[] }[] = []
  for (const quota of quotas) {
    const { hard = {}, used = {} } = quota.status ?? {}
    const names = Object.keys(hard).filter((name) => isCounted(ref, name))
    if (names.length === 0 || !isInScope(quota, ref, object)) continue
    const { name } = quota.metadata
    const missing = ref.resource === 'pods' ? findUnspecified(object as Pod, names) : undefined
    if (missing) return { ok: false, reason: `failed quota: ${name}: must specify ${missing}` }
    if (names.some((name) => used[name] === undefined)) {
      return {
        ok: false,
        reason: `status unknown for quota: ${name}, resources: ${names.join(',')}`,
      }
    }
    matching.push({ quota, names })
  }
  const charged: ResourceQuota[] = []
  for (const { quota, names } of matching) {
    const requested = requestedOf(quota, names, change)
    if (requested.size === 0) continue
    const reason = exceededQuotaMessage(quota, requested)
    if (reason !== undefined) return { ok: false, reason }
    charged.push(withUsage(quota, requested))
  }
  return { ok: true, charged }
}

/**
 * Returns the additional usage that a write requests from a quota, omitting resources that don't
 * increase.
 */
function requestedOf(
  quota: ResourceQuota,
  names: readonly string[],
  change: QuotaRequest,
): Amounts {
  const { ref, object, old, now } = change
  const usage = usageOf(ref, object, now)
  const before = old && isInScope(quota, ref, old) ? usageOf(ref, old, now) : undefined
  const requested = new Map<string, Quantity>()
  for (const name of names) {
    const increase = subtractQuantity(usage.get(name) ?? zero, before?.get(name) ?? zero)
    if (compareQuantity(increase, zero) > 0) requested.set(name, increase)
  }
  return requested
}

/** Returns the "exceeded quota" message. Undefined if the requested usage fits. */
function exceededQuotaMessage(
  { metadata, status }: ResourceQuota,
  requested: Amounts,
): string | undefined {
  const hard = (name: string) => mustQuantity(status?.hard?.[name] ?? 0)
  const used = (name: string) => mustQuantity(status?.used?.[name] ?? 0)
  const exceeded = [...requested]
    .filter(
      ([name, increase]) => compareQuantity(addQuantity(used(name), increase), hard(name)) > 0,
    )
    .map(([name]) => name)
    .sort()
  if (exceeded.length === 0) return undefined
  const list = (amountOf: (name: string) => Quantity) =>
    exceeded.map((name) => `${name}=${formatQuantity(amountOf(name))}`).join(',')
  const requestedList = list((name) => requested.get(name) ?? zero)
  return `exceeded quota: ${metadata.name}, requested: ${requestedList}, used: ${list(used)}, limited: ${list(hard)}`
}

function withUsage(quota: ResourceQuota, requested: Amounts): ResourceQuota {
  const used: { [name: string]: string | number } = { ...quota.status?.used }
  for (const [name, increase] of requested) {
    used[name] = formatQuantity(addQuantity(mustQuantity(used[name] ?? 0), increase))
  }
  return { ...quota, status: { ...quota.status, used } }
}

const mustBeSpecified = [
  'limits.cpu',
  'limits.memory',
  'cpu',
  'memory',
  'requests.cpu',
  'requests.memory',
]

/**
 * Lists the containers that omit a CPU or memory request or limit that the quota tracks. Undefined
 * if there are none, or if the pod has pod-level resources.
 */
function findUnspecified({ spec }: Pod, names: readonly string[]): string | undefined {
  if (spec.resources?.requests || spec.resources?.limits) return undefined
  const containers = [...spec.containers, ...(spec.initContainers ?? [])]
  const missing = mustBeSpecified
    .filter((name) => names.includes(name))
    .sort()
    .flatMap((name) => {
      const lacking = containers.filter((container) => !specifies(container, name))
      const containerNames = [...new Set(lacking.map((container) => container.name))].sort()
      return containerNames.length > 0 ? [`${name} for: ${containerNames.join(',')}`] : []
    })
  return missing.length > 0 ? missing.join('; ') : undefined
}

function specifies({ resources }: Container, name: string): boolean {
  const [, kind = 'requests', resource = ''] = /^(?:(requests|limits)\.)?(.*)$/.exec(name) ?? []
  return resources?.[kind as 'requests' | 'limits']?.[resource] !== undefined
}
