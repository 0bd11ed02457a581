// The decisions of the node lifecycle controller: node health, taints for conditions, and zone
// states. Upstream's `doNoScheduleTaintingPass`, `ComputeZoneState` and `handleDisruption`.
import type { Node, NodeCondition, Taint } from '../../../api/generated/core-v1'
import { readyCondition } from '../../../api/machinery/conditions'
import { parseTime } from '../../../api/machinery/time'
import { sameTaint } from '../../../client/node-taints'
import type { Micros } from '../../../sim/time'

export const notReadyTaint: Taint = { key: 'node.kubernetes.io/not-ready', effect: 'NoExecute' }
export const unreachableTaint: Taint = {
  key: 'node.kubernetes.io/unreachable',
  effect: 'NoExecute',
}

/** A node's last observed heartbeats. Upstream's `nodeHealthData`. */
export interface NodeHealth {
  /**
   * The last observed `lastHeartbeatTime` of the Ready condition. Undefined if the node had no such
   * condition.
   */
  readonly heartbeat: string | undefined
  readonly renewTime: string | undefined
  /** When the controller last observed a heartbeat, on its own monotonic clock. */
  readonly probedAt: Micros
}

export interface Clocks {
  readonly now: Micros
  readonly wall: Micros
}

/**
 * Updates a node's health record. A changed `lastHeartbeatTime` or a renewed Lease counts as a
 * heartbeat at the time the controller observes it, so node clocks don't matter. A node that never
 * posted a status is timed from its creation.
 */
export function observeHealth(
  before: NodeHealth | undefined,
  node: Node,
  renewTime: string | undefined,
  { now, wall }: Clocks,
): NodeHealth {
  const ready = readyCondition(node)
  const heartbeat = ready && (ready.lastHeartbeatTime ?? '')
  const renewed = renewTime !== undefined && (!before?.renewTime || before.renewTime < renewTime)
  if (before && !renewed && before.heartbeat === heartbeat) return before
  return {
    heartbeat,
    renewTime: renewed ? renewTime : before?.renewTime,
    probedAt: renewed || (before && before.heartbeat !== heartbeat) ? now : lastProbeTime(),
  }

  function lastProbeTime(): Micros {
    if (before) return before.probedAt
    if (ready) return now
    return now - (wall - (parseTime(node.metadata.creationTimestamp ?? '') ?? wall))
  }
}

const watchedConditions = ['Ready', 'MemoryPressure', 'DiskPressure', 'PIDPressure']

/**
 * Returns the conditions for a node whose heartbeats have stopped, set to Unknown. Undefined if
 * Ready is already Unknown.
 */
export function unknownConditions(node: Node, now: string): readonly NodeCondition[] | undefined {
  if (readyCondition(node)?.status === 'Unknown') return undefined
  const conditions = [...(node.status?.conditions ?? [])]
  for (const type of watchedConditions) {
    const index = conditions.findIndex((condition) => condition.type === type)
    const old = conditions[index]
    if (!old) {
      conditions.push({
        type,
        status: 'Unknown',
        lastHeartbeatTime: node.metadata.creationTimestamp,
        lastTransitionTime: now,
        reason: 'NodeStatusNeverUpdated',
        message: 'Kubelet never posted node status.',
      })
    } else if (old.status !== 'Unknown') {
      conditions[index] = {
        ...old,
        status: 'Unknown',
        lastTransitionTime: now,
        reason: 'NodeStatusUnknown',
        message: 'Kubelet stopped posting node status.',
      }
    }
  }
  return conditions
}

/** The key of the NoSchedule taint for each node condition, by condition type and then status. */
const taintKeys: { readonly [type: string]: { readonly [status: string]: string } } = {
  Ready: {
    False: 'node.kubernetes.io/not-ready',
    Unknown: 'node.kubernetes.io/unreachable',
  },
  MemoryPressure: { True: 'node.kubernetes.io/memory-pressure' },
  DiskPressure: { True: 'node.kubernetes.io/disk-pressure' },
  NetworkUnavailable: { True: 'node.kubernetes.io/network-unavailable' },
  PIDPressure: { True: 'node.kubernetes.io/pid-pressure' },
}
const unschedulableKey = 'node.kubernetes.io/unschedulable'
const managedTaintKeys = new Set([
  unschedulableKey,
  ...Object.values(taintKeys).flatMap((keys) => Object.values(keys)),
])

/**
 * Returns the NoSchedule taints to add and remove so that they match the node's conditions and
 * `spec.unschedulable`.
 */
export function conditionTaints(
  node: Node,
  now: string,
): { readonly add: readonly Taint[]; readonly remove: readonly Taint[] } {
  const desired: Taint[] = []
  const addDesired = (key: string) => desired.push({ key, effect: 'NoSchedule', timeAdded: now })
  for (const { type, status } of node.status?.conditions ?? []) {
    const key = taintKeys[type]?.[status]
    if (key) addDesired(key)
  }
  if (node.spec.unschedulable) addDesired(unschedulableKey)
  const present = (node.spec.taints ?? []).filter(
    ({ key, effect }) => effect === 'NoSchedule' && managedTaintKeys.has(key),
  )
  return {
    add: desired.filter((taint) => !present.some((old) => sameTaint(old, taint))),
    remove: present.filter((taint) => !desired.some((next) => sameTaint(next, taint))),
  }
}

export type ZoneState = 'Initial' | 'Normal' | 'PartialDisruption' | 'FullDisruption'

export interface ZoneCount {
  readonly ready: number
  readonly notReady: number
}

/**
 * Classifies a zone. It is fully disrupted if no node is ready, and partially disrupted if more
 * than two nodes, and at least the fraction `threshold`, are not ready.
 */
export function zoneState({ ready, notReady }: ZoneCount, threshold: number): ZoneState {
  if (ready === 0 && notReady > 0) return 'FullDisruption'
  if (notReady > 2 && notReady / (ready + notReady) >= threshold) return 'PartialDisruption'
  return 'Normal'
}

export interface EvictionRates {
  readonly normal: number
  readonly secondary: number
  readonly largeZone: number
}

/** Returns how many nodes per second may get a NoExecute taint in a zone. */
export function evictionRate(state: ZoneState, { ready, notReady }: ZoneCount, r: EvictionRates) {
  if (state !== 'PartialDisruption') return r.normal
  return ready + notReady > r.largeZone ? r.secondary : 0
}

/**
 * Decides how evictions change across the cluster: `stop` when all zones become fully disrupted,
 * `none` while they stay so, `resume` when one recovers, and otherwise `zones`, where each zone
 * sets its own rate.
 */
export function disruptionChange(
  before: readonly ZoneState[],
  after: readonly ZoneState[],
): 'stop' | 'resume' | 'zones' | 'none' {
  const isFull = after.every((state) => state === 'FullDisruption')
  const wasFull = before.every((state) => state === 'FullDisruption')
  if (isFull && wasFull) return 'none'
  if (isFull) return 'stop'
  return wasFull ? 'resume' : 'zones'
}

/**
 * Returns a key of the node's region and zone labels, or '' if it has neither. As in upstream's
 * `GetZoneKey`, the deprecated labels take precedence.
 */
export function zoneOf(node: Node): string {
  const labels = node.metadata.labels ?? {}
  const [region, zone] = ['region', 'zone'].map(
    (name) =>
      labels[`failure-domain.beta.kubernetes.io/${name}`] ??
      labels[`topology.kubernetes.io/${name}`] ??
      '',
  )
  return region === '' && zone === '' ? '' : `${region}:\0:${zone}`
}
