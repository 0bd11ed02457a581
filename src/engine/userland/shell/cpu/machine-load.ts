import type { Micros } from '../../../sim/time'
import type { Computer } from '../process'

/** The load of a whole machine, which Linux also shows inside its containers. */
export interface MachineLoad {
  /** The load averages over 1, 5 and 15 minutes, formatted as in `/proc/loadavg`. */
  readonly averages: readonly string[]
  /** The CPU time that the machine has used since it booted. */
  readonly cpuTime: Micros
  /** How busy its CPUs have been recently, from 0 to 100. */
  readonly busyPercent: number
}

export function machineLoad({ cgroup }: Computer): MachineLoad {
  if (!cgroup) return { averages: ['0.00', '0.00', '0.00'], cpuTime: 0, busyPercent: 0 }
  const { now, scheduler } = cgroup
  return {
    averages: scheduler.load.read(now).map((average) => average.toFixed(2)),
    cpuTime: scheduler.usage.read(now),
    busyPercent: Math.min(100, (scheduler.usage.recentRate(now) / scheduler.cpus) * 100),
  }
}
