// The eviction thresholds in the kubelet's configuration: `ParseThresholdConfig`, and the part of
// the node that `GetNodeAllocatableReservation` keeps from pods.

import { parseQuantity, quantityMilliValue, quantityValue } from '../../../api/machinery/quantity'
import type { Micros } from '../../../sim/time'
import { parseGoDuration } from '../../../std/go-duration'

type StringMap = { readonly [key: string]: string }

/** The fields of `KubeletConfiguration` that concern eviction. */
export interface EvictionConfiguration {
  readonly evictionHard: StringMap
  readonly evictionMaxPodGracePeriod: number
  readonly evictionMinimumReclaim: StringMap
  readonly evictionPressureTransitionPeriod: string
  readonly evictionSoft: StringMap
  readonly evictionSoftGracePeriod: StringMap
  readonly kubeReserved: StringMap
  readonly mergeDefaultEvictionSettings: boolean
  readonly systemReserved: StringMap
}

export const defaultEvictionHard: StringMap = {
  'imagefs.available': '15%',
  'imagefs.inodesFree': '5%',
  'memory.available': '100Mi',
  'nodefs.available': '10%',
  'nodefs.inodesFree': '5%',
}

/** The signals that are measured, memory first, and the entry of `NodeUsage` for each. */
export const signals = {
  'memory.available': 'memory',
  'allocatableMemory.available': 'podsMemory',
  'nodefs.available': 'disk',
  'imagefs.available': 'disk',
} as const

export type EvictionSignal = keyof typeof signals

/** The valid signals that never trigger, because inodes and PIDs aren't counted. */
const unmeasuredSignals: readonly string[] = [
  'nodefs.inodesFree',
  'imagefs.inodesFree',
  'containerfs.available',
  'containerfs.inodesFree',
  'pid.available',
]

/** A number of bytes, or a percentage of a capacity. */
type Amount = { readonly bytes: number } | { readonly percent: number }

export interface Threshold {
  readonly signal: EvictionSignal
  readonly value: Amount
  /** How far above `value` the signal has to rise before the threshold is no longer met. */
  readonly minReclaim: Amount
  /** How long a soft threshold must be met before the kubelet acts. 0 for a hard threshold. */
  readonly gracePeriod: Micros
}

export interface EvictionPolicy {
  /** The thresholds in the order of `signals`, and hard ones before soft ones. */
  readonly thresholds: readonly Threshold[]
  readonly transitionPeriod: Micros
  readonly maxPodGraceSeconds: number
  /** The sum of `kubeReserved` and `systemReserved`. */
  readonly reserved: { readonly milliCpu: number; readonly memory: number; readonly disk: number }
}

export function bytesOf(amount: Amount, capacityBytes: number): number {
  return 'bytes' in amount ? amount.bytes : Math.floor((capacityBytes * amount.percent) / 100)
}

/** Returns the bytes that a signal's hard threshold keeps free. 0 if it has none. */
export function hardReservation(
  policy: EvictionPolicy,
  signal: EvictionSignal,
  capacity: number,
): number {
  const hard = policy.thresholds.find((one) => one.signal === signal && one.gracePeriod === 0)
  return hard ? bytesOf(hard.value, capacity) : 0
}

class ConfigurationError extends Error {}

/** The policy or error of each configuration. It saves parsing once per node, and has no bound. */
const policyCache = new WeakMap<EvictionConfiguration, EvictionPolicy | string>()

/** Returns the policy of a configuration, or the kubelet's error message. */
export function evictionPolicy(configuration: EvictionConfiguration): EvictionPolicy | string {
  let policy = policyCache.get(configuration)
  try {
    policy ??= parsePolicy(configuration)
  } catch (error) {
    if (!(error instanceof ConfigurationError)) throw error
    policy = error.message
  }
  policyCache.set(configuration, policy)
  return policy
}

function parsePolicy(configuration: EvictionConfiguration): EvictionPolicy {
  const { evictionHard, evictionSoft, evictionSoftGracePeriod, evictionMinimumReclaim } =
    configuration
  for (const signal of Object.keys({
    ...evictionHard,
    ...evictionSoft,
    ...evictionMinimumReclaim,
  })) {
    if (Object.hasOwn(signals, signal) || unmeasuredSignals.includes(signal)) continue
    throw new ConfigurationError(`unsupported eviction signal ${signal}`)
  }
  const thresholds: Threshold[] = []
  for (const signal of Object.keys(signals) as EvictionSignal[]) {
    // The pods' cgroup has the same hard threshold as the machine's memory.
    const key = signal === 'allocatableMemory.available' ? 'memory.available' : signal
    const minReclaim = parseAmount(signal, evictionMinimumReclaim[key] ?? '0')
    const [hard, soft] = [evictionHard[key], evictionSoft[signal]]
    if (isEnabled(hard))
      thresholds.push({ signal, value: parseAmount(signal, hard), minReclaim, gracePeriod: 0 })
    if (!isEnabled(soft)) continue
    const period = evictionSoftGracePeriod[signal]
    if (period === undefined) {
      throw new ConfigurationError(
        `grace period must be specified for the soft eviction threshold ${signal}`,
      )
    }
    thresholds.push({
      signal,
      value: parseAmount(signal, soft),
      minReclaim,
      gracePeriod: parseDuration(period),
    })
  }
  return {
    thresholds,
    transitionPeriod: parseDuration(configuration.evictionPressureTransitionPeriod),
    maxPodGraceSeconds: configuration.evictionMaxPodGracePeriod,
    reserved: reservedOf(configuration),
  }
}

const isEnabled = (text: string | undefined): text is string =>
  text !== undefined && text !== '0%' && text !== '100%'

function reservedOf({
  kubeReserved,
  systemReserved,
}: EvictionConfiguration): EvictionPolicy['reserved'] {
  const sum = (resource: string, toNumber: typeof quantityValue) =>
    [kubeReserved, systemReserved].reduce((total, { [resource]: text = '0' }) => {
      const parsed = parseQuantity(text)
      const subject = `failed to parse quantity "${text}" for "${resource}" resource`
      if (!parsed.ok) throw new ConfigurationError(`${subject}: ${parsed.error}`)
      if (text.startsWith('-')) {
        throw new ConfigurationError(
          `resource quantity for "${resource}" cannot be negative: ${text}`,
        )
      }
      return total + toNumber(parsed.quantity)
    }, 0)
  return {
    milliCpu: sum('cpu', quantityMilliValue),
    memory: sum('memory', quantityValue),
    disk: sum('ephemeral-storage', quantityValue),
  }
}

function parseAmount(signal: EvictionSignal, text: string): Amount {
  if (!text.endsWith('%')) {
    const parsed = parseQuantity(text)
    if (!parsed.ok) throw new ConfigurationError(parsed.error)
    const bytes = quantityValue(parsed.quantity)
    if (bytes >= 0) return { bytes }
    throw new ConfigurationError(`eviction threshold ${signal} must be positive: ${text}`)
  }
  const percent = Number(text.slice(0, -1))
  if (percent >= 0 && percent <= 100) return { percent }
  const subject = `eviction percentage threshold ${signal}`
  if (percent < 0) throw new ConfigurationError(`${subject} must be >= 0%: ${text}`)
  if (percent > 100) throw new ConfigurationError(`${subject} must be <= 100%: ${text}`)
  throw new ConfigurationError(`strconv.ParseFloat: parsing "${text.slice(0, -1)}": invalid syntax`)
}

function parseDuration(text: string): Micros {
  const duration = parseGoDuration(text)
  if (typeof duration === 'string') throw new ConfigurationError(duration)
  return Math.max(0, Math.round(duration))
}
