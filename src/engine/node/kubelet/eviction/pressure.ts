// Which thresholds are met, and which node conditions follow from them. The first half of the
// eviction manager's `synchronize`.
import type { Micros } from '../../../sim/time'
import type { NodeUsage } from '../../runtime/cri'
import {
  bytesOf,
  type EvictionPolicy,
  type EvictionSignal,
  signals,
  type Threshold,
} from './thresholds'

export type PressureCondition = 'MemoryPressure' | 'DiskPressure'
export type StarvedResource = 'memory' | 'ephemeral-storage'

export interface SignalObservation {
  readonly threshold: Threshold
  readonly availableBytes: number
  readonly thresholdBytes: number
}

export interface PressureState {
  /** When each threshold that is met now was first met. */
  readonly metSince: ReadonlyMap<Threshold, Micros>
  /** When a threshold of each of the node's true conditions was last met. */
  readonly lastMetAt: ReadonlyMap<PressureCondition, Micros>
  /** The thresholds that have been met for their grace period, in the order of the policy. */
  readonly starved: readonly SignalObservation[]
}

export const noPressure: PressureState = { metSince: new Map(), lastMetAt: new Map(), starved: [] }

export const resourceOf = (signal: EvictionSignal): StarvedResource =>
  signals[signal] === 'disk' ? 'ephemeral-storage' : 'memory'

export const conditionOf = (signal: EvictionSignal): PressureCondition =>
  signals[signal] === 'disk' ? 'DiskPressure' : 'MemoryPressure'

/** Returns the observation of a threshold. Undefined if the threshold isn't met. */
export function observe(
  threshold: Threshold,
  usage: NodeUsage,
  withMinReclaim = false,
): SignalObservation | undefined {
  const { capacityBytes, usedBytes } = usage[signals[threshold.signal]]
  const availableBytes = Math.max(0, capacityBytes - usedBytes)
  const thresholdBytes = bytesOf(threshold.value, capacityBytes)
  const margin = withMinReclaim ? bytesOf(threshold.minReclaim, capacityBytes) : 0
  return availableBytes < thresholdBytes + margin
    ? { threshold, availableBytes, thresholdBytes }
    : undefined
}

export function nextPressure(
  policy: EvictionPolicy,
  before: PressureState,
  { usage, now }: { readonly usage: NodeUsage; readonly now: Micros },
): PressureState {
  const metSince = new Map<Threshold, Micros>()
  const lastMetAt = new Map(
    [...before.lastMetAt].filter(([, at]) => now - at < policy.transitionPeriod),
  )
  const starved: SignalObservation[] = []
  for (const threshold of policy.thresholds) {
    const wasStarved = before.starved.some((observed) => observed.threshold === threshold)
    const observation = observe(threshold, usage, wasStarved)
    if (!observation) continue
    const since = before.metSince.get(threshold) ?? now
    metSince.set(threshold, since)
    lastMetAt.set(conditionOf(threshold.signal), now)
    if (now - since >= threshold.gracePeriod) starved.push(observation)
  }
  return { metSince, lastMetAt, starved }
}
