// The runtime's resource statistics: the CRI's `ListPodSandboxStats`, and cAdvisor's root cgroup.

import type {
  ContainerStats,
  NodeStats,
  PodStats,
  RequestQueue,
  Throttling,
} from '../../../api/kubelet-stats'
import type { Clock } from '../../../sim/process'
import type { Micros } from '../../../sim/time'
import type { Bandwidth } from '../../../userland/shell/cpu/bandwidth'
import type { ContainerRecords } from '../container-records'
import type { PodRuntimeStatus } from '../cri'
import type { Shim } from '../shim'
import type { ContainerCpu } from './container-cpu'

/** Reads the usage of a machine and its pods. It changes nothing, and wakes no container. */
export function nodeStats(clock: Clock, shim: Shim, records: ContainerRecords): NodeStats {
  const [now, at] = [clock.monotonic(), clock.wall()]
  const pods: PodStats[] = []
  for (const uid of records.podUids()) {
    const pod = podStats(shim, records.pod(uid), now)
    if (pod) pods.push(pod)
  }
  const { usage, bootedAt } = shim.cpu
  return {
    at,
    startedAt: at - (now - bootedAt),
    cpuMicros: Math.round(usage.read(now)),
    cpuMillis: usage.recentRate(now) * 1000,
    workingSetBytes: shim.memory.workingSetBytes,
    pods,
  }
}

/** Returns a pod's usage. Undefined if none of its containers is running. */
function podStats(shim: Shim, pod: PodRuntimeStatus, now: Micros): PodStats | undefined {
  const sandbox = pod.sandboxes.at(-1)
  const cgroup = sandbox && shim.sandboxes.get(sandbox.id)?.cgroup
  if (!cgroup) return undefined
  const containers: ContainerStats[] = []
  let queue: RequestQueue | undefined
  let [cpuMicros, cpuMillis, workingSetBytes] = [cgroup.exitedTime, 0, 0]
  for (const { id, config, startedAt } of pod.containers) {
    const running = shim.container(id)
    if (!running || running.exited.done) continue
    const { usage, cgroupIfCreated } = running.cpu
    const stats: ContainerStats = {
      id,
      name: config.name,
      startedAt,
      cpuMicros: usage.cpuMicros,
      cpuMillis: usage.cpuMillis,
      workingSetBytes: running.workingSetBytes,
      throttling: throttlingOf(cgroupIfCreated?.bandwidth, now),
    }
    containers.push(stats)
    const own = queueOf(running.cpu)
    if (own && own.count > (queue?.count ?? 0)) queue = own
    cpuMicros += stats.cpuMicros
    cpuMillis += stats.cpuMillis
    workingSetBytes += stats.workingSetBytes
  }
  if (containers.length === 0) return undefined
  const { uid, namespace, name } = sandbox.config
  const startedAt = sandbox.createdAt
  return {
    uid,
    namespace,
    name,
    startedAt,
    cpuMicros,
    cpuMillis,
    workingSetBytes,
    throttling: throttlingOf(cgroup.bandwidth, now),
    ...(queue && { queue }),
    containers,
  }
}

/** Undefined unless a container has more requests than CPUs. */
export function queueOf(cpu: ContainerCpu): RequestQueue | undefined {
  if (cpu.waitingCount < 2) return undefined
  const { granted, demand } = cpu.cgroup
  const count = cpu.waitingCount - Math.ceil(granted)
  const heldBy = cpu.isThrottled ? 'limit' : granted < demand ? 'node' : undefined
  return count > 0 ? { count, waitMicros: cpu.backlogTime / granted, heldBy } : undefined
}

const notThrottled = { periods: 0, throttledPeriods: 0, throttledMicros: 0, recentPercent: 0 }

function throttlingOf(bandwidth: Bandwidth | undefined, now: Micros): Throttling {
  if (!bandwidth) return notThrottled
  const { periods, throttledPeriods, throttledTime } = bandwidth
  const recentPeriods = periods.recentRate(now)
  const share = recentPeriods > 0 ? throttledPeriods.recentRate(now) / recentPeriods : 0
  return {
    periods: Math.ceil(periods.read(now)),
    throttledPeriods: Math.ceil(throttledPeriods.read(now)),
    throttledMicros: Math.round(throttledTime.read(now)),
    recentPercent: Math.min(100, Math.round(share * 100)),
  }
}
