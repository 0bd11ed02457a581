// The ResourceQuota admission plugin: `CheckRequest` in apiserver's `resourcequota` package.
import type { Container, Pod, ResourceQuota } from '../../generated/core-v1'
import type { Amounts } from '../../machinery/pod-resources'
import {
  addQuantity,
  compareQuantity,
  formatQuantity,
  mustQuantity,
  type Quantity,
  quantityOf,
  subtractQuantity,
} from '../../machinery/quantity'
import type { KubeObject, ResourceRef } from '../../object'
import { isCounted, isInScope, usageOf } from './quota-usage'

export type Charge =
  /** The write is allowed. `charged` holds the affected quotas, with the new usage added. */
  | { readonly ok: true; readonly charged: readonly ResourceQuota[] }
  /** The write is rejected, with the reason for the Forbidden error. */
  | { readonly ok: false; readonly why: string }

export interface Change {
  readonly ref: ResourceRef
  readonly object: KubeObject
  /** The stored object. Undefined on create. */
  readonly old: KubeObject | undefined
  /** The current time, in microseconds since the Unix epoch. */
  readonly now: number
}

const zero = quantityOf(0)

/** Charges a new object's usage, or an update's increase in usage, to the namespace's quotas. */
export function chargeQuotas(quotas: readonly ResourceQuota[], change: Change): Charge {
  const { ref, object } = change
  const concerned: { readonly quota: ResourceQuota; readonly names: readonly string[] }[] = []
  for (const quota of quotas) {
    const { hard = {}, used = {} } = quota.status ?? {}
    const names = Object.keys(hard).filter((name) => isCounted(ref, name))
    if (names.length === 0 || !isInScope(quota, ref, object)) continue
    const { name } = quota.metadata
    const missing = ref.resource === 'pods' ? unspecified(object as Pod, names) : undefined
    if (missing) return { ok: false, why: `failed quota: ${name}: must specify ${missing}` }
    if (names.some((one) => used[one] === undefined)) {
      return { ok: false, why: `status unknown for quota: ${name}, resources: ${names.join(',')}` }
    }
    concerned.push({ quota, names })
  }
  const charged: ResourceQuota[] = []
  for (const { quota, names } of concerned) {
    const requested = requestedOf(quota, names, change)
    if (requested.size === 0) continue
    const why = excessOf(quota, requested)
    if (why !== undefined) return { ok: false, why }
    charged.push(withUsage(quota, requested))
  }
  return { ok: true, charged }
}

/**
 * Returns the additional usage that a write requests from a quota, omitting resources that don't
 * increase.
 */
function requestedOf(quota: ResourceQuota, names: readonly string[], change: Change): Amounts {
  const { ref, object, old, now } = change
  const usage = usageOf(ref, object, now)
  const before = old && isInScope(quota, ref, old) ? usageOf(ref, old, now) : undefined
  const requested = new Map<string, Quantity>()
  for (const name of names) {
    const more = subtractQuantity(usage.get(name) ?? zero, before?.get(name) ?? zero)
    if (compareQuantity(more, zero) > 0) requested.set(name, more)
  }
  return requested
}

/** Returns the "exceeded quota" message. Undefined if the requested usage fits. */
function excessOf({ metadata, status }: ResourceQuota, requested: Amounts): string | undefined {
  const hard = (name: string) => mustQuantity(status?.hard?.[name] ?? 0)
  const used = (name: string) => mustQuantity(status?.used?.[name] ?? 0)
  const exceeded = [...requested]
    .filter(([name, more]) => compareQuantity(addQuantity(used(name), more), hard(name)) > 0)
    .map(([name]) => name)
    .sort()
  if (exceeded.length === 0) return undefined
  const list = (of: (name: string) => Quantity) =>
    exceeded.map((name) => `${name}=${formatQuantity(of(name))}`).join(',')
  const wanted = list((name) => requested.get(name) ?? zero)
  return `exceeded quota: ${metadata.name}, requested: ${wanted}, used: ${list(used)}, limited: ${list(hard)}`
}

function withUsage(quota: ResourceQuota, requested: Amounts): ResourceQuota {
  const used: { [name: string]: string | number } = { ...quota.status?.used }
  for (const [name, more] of requested) {
    used[name] = formatQuantity(addQuantity(mustQuantity(used[name] ?? 0), more))
  }
  return { ...quota, status: { ...quota.status, used } }
}

const mustBeSaid = [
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
function unspecified({ spec }: Pod, names: readonly string[]): string | undefined {
  if (spec.resources?.requests || spec.resources?.limits) return undefined
  const containers = [...spec.containers, ...(spec.initContainers ?? [])]
  const missing = mustBeSaid
    .filter((name) => names.includes(name))
    .sort()
    .flatMap((name) => {
      const silent = containers.filter((container) => !says(container, name))
      const who = [...new Set(silent.map((container) => container.name))].sort()
      return who.length > 0 ? [`${name} for: ${who.join(',')}`] : []
    })
  return missing.length > 0 ? missing.join('; ') : undefined
}

function says({ resources }: Container, name: string): boolean {
  const [, kind = 'requests', resource = ''] = /^(?:(requests|limits)\.)?(.*)$/.exec(name) ?? []
  return resources?.[kind as 'requests' | 'limits']?.[resource] !== undefined
}
