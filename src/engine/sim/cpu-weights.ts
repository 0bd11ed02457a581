// How a CPU request and a CPU limit become the values of `cpu.weight` and `cpu.max`.
import { type Micros, millis } from './time'

/** The period over which CFS bandwidth control enforces a CPU limit. */
export const cfsPeriod: Micros = millis(100)
const quotaMin: Micros = millis(1)
const sharesMin = 2
const sharesMax = 262_144

/** The CPU time that a limit allows in each period. The kubelet's `MilliCPUToQuota`. */
export const quotaOf = (limitMillis: number): Micros =>
  Math.max(quotaMin, (limitMillis * cfsPeriod) / 1000)

/** The kubelet's `MilliCPUToShares`. */
export const sharesOf = (requestMillis: number): number =>
  Math.min(sharesMax, Math.max(sharesMin, Math.floor((requestMillis * 1024) / 1000)))

/** The weight of a pod's cgroup, which is linear in its request. The kubelet's `getCPUWeight`. */
export const podWeightOf = (requestMillis: number): number =>
  1 + Math.floor(((sharesOf(requestMillis) - sharesMin) * 9999) / (sharesMax - sharesMin))

/**
 * The weight of a container's cgroup, which is 100 for a request of one CPU. The
 * `ConvertCPUSharesToCgroupV2Value` of runc since 1.3.2.
 */
export function containerWeightOf(requestMillis: number): number {
  const log = Math.log2(sharesOf(requestMillis))
  // The tolerance keeps the last digit of `**` from raising an exact result.
  return Math.ceil(10 ** ((log * log + 125 * log) / 612 - 7 / 34) - 1e-9)
}
