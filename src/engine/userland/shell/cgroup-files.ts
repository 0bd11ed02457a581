// The interface files of cgroup v2 in `/sys/fs/cgroup`. A container sees only its own cgroup.

import { cfsPeriod, containerWeightOf, quotaOf } from '../../sim/cpu-weights'
import type { Directory } from '../files/node'
import type { Cgroup } from './cpu/cgroup'
import type { Meter } from './cpu/meter'
import { hardwareOf } from './hardware'
import { liveTree } from './kernel-files'
import type { Computer } from './process'
import { processesMax } from './process-table'

type Generators = { readonly [name: string]: () => string }

const pageBytes = 4_096

export function cgroupFiles(computer: Computer): Directory {
  const { cpus, limits } = hardwareOf(computer)
  return liveTree({
    'cgroup.controllers': () => 'cpuset cpu io memory hugetlb pids rdma misc',
    'cgroup.procs': () => computer.processes.all.map(({ pid }) => pid).join('\n'),
    'cpuset.cpus.effective': () => (cpus > 1 ? `0-${cpus - 1}` : '0'),
    ...(limits ? containerFiles(computer) : rootFiles(computer)),
  })
}

/** The root cgroup of a machine has no limits, so it lacks their files. */
const rootFiles = (computer: Computer): Generators => ({
  'cpu.stat': () => usageLines(read(computer.cgroup, ({ scheduler }) => scheduler.usage)),
})

function containerFiles(computer: Computer): Generators {
  const limits = () => hardwareOf(computer).limits ?? {}
  return {
    'cgroup.type': () => 'domain',
    'cpu.max': () => {
      const { milliCpu } = limits()
      return `${milliCpu ? quotaOf(milliCpu) : 'max'} ${cfsPeriod}`
    },
    'cpu.max.burst': () => '0',
    'cpu.pressure': () => pressureLines(computer.cgroup),
    'cpu.stat': () => cpuStatLines(computer.cgroup),
    'cpu.weight': () => String(containerWeightOf(limits().requestMillis ?? 0)),
    'memory.current': () => String(hardwareOf(computer).workingSetBytes ?? 0),
    // A container that reaches its limit is killed as a whole, so it never sees an event.
    'memory.events': () => 'low 0\nhigh 0\nmax 0\noom 0\noom_kill 0\noom_group_kill 0',
    'memory.high': () => 'max',
    'memory.low': () => '0',
    'memory.max': () => {
      const { memoryBytes } = limits()
      return memoryBytes ? String(memoryBytes - (memoryBytes % pageBytes)) : 'max'
    },
    'memory.min': () => '0',
    'memory.oom.group': () => '1',
    'memory.swap.current': () => '0',
    'memory.swap.max': () => '0',
    'pids.current': () => String(computer.processes.all.length),
    'pids.max': () => String(processesMax),
  }
}

const read = (cgroup: Cgroup | undefined, meterOf: (cgroup: Cgroup) => Meter): number =>
  cgroup ? Math.ceil(meterOf(cgroup).read(cgroup.now)) : 0

/** All CPU time counts as user time. */
const usageLines = (time: number): string =>
  `usage_usec ${time}\nuser_usec ${time}\nsystem_usec 0\ncore_sched.force_idle_usec 0`

function cpuStatLines(cgroup: Cgroup | undefined): string {
  return [
    usageLines(read(cgroup, ({ usage }) => usage)),
    `nr_periods ${read(cgroup, ({ bandwidth }) => bandwidth.periods)}`,
    `nr_throttled ${read(cgroup, ({ bandwidth }) => bandwidth.throttledPeriods)}`,
    `throttled_usec ${read(cgroup, ({ bandwidth }) => bandwidth.throttledTime)}`,
    'nr_bursts 0',
    'burst_usec 0',
  ].join('\n')
}

/** A cgroup's work shares its CPUs evenly, so `some` and `full` are the same. */
function pressureLines(cgroup: Cgroup | undefined): string {
  const averages = cgroup?.pressure.read(cgroup.now) ?? []
  const fields = [10, 60, 300].map(
    (window, index) => `avg${window}=${((averages[index] ?? 0) * 100).toFixed(2)}`,
  )
  const line = `${fields.join(' ')} total=${read(cgroup, ({ stalledTime }) => stalledTime)}`
  return `some ${line}\nfull ${line}`
}
