// The body of `/stats/summary`: the kubelet's `SummaryProvider`.
import type { ContainerStats, PodStats, StatsUsage } from '../../../api/kubelet-stats'
import { formatTime } from '../../../api/machinery/time'
import type { Cri, NodeUsage } from '../../runtime/cri'
import type { PodUsage } from '../pod-usage'

interface Reading {
  readonly cri: Cri
  /** When the usage was read, in RFC 3339. */
  readonly time: string
  /** The node's file system. Undefined if the client asked only for CPU and memory. */
  readonly disk: NodeUsage['disk'] | undefined
}

/** `limitBytes` is undefined if the memory isn't limited. */
function cpuAndMemory({ time }: Reading, usage: StatsUsage, limitBytes?: number) {
  const { startedAt, cpuMillis, cpuMicros, workingSetBytes } = usage
  const availableBytes = limitBytes ? Math.max(0, limitBytes - workingSetBytes) : undefined
  return {
    startTime: formatTime(startedAt),
    cpu: {
      time,
      usageNanoCores: Math.round(cpuMillis * 1e6),
      usageCoreNanoSeconds: cpuMicros * 1e3,
    },
    // There is no page cache, so the usage is the working set.
    memory: { time, availableBytes, usageBytes: workingSetBytes, workingSetBytes },
  }
}

/** Returns upstream's `FsStats` for files on the node's disk. Undefined if disks are left out. */
function fileSystem({ time, disk }: Reading, usedBytes: number) {
  if (!disk) return undefined
  const { capacityBytes } = disk
  return { time, availableBytes: capacityBytes - disk.usedBytes, capacityBytes, usedBytes }
}

function containerSummary(reading: Reading, stats: ContainerStats) {
  const { cri } = reading
  const { rootfsBytes, logBytes } = cri.containerUsage(stats.id)
  return {
    name: stats.name,
    ...cpuAndMemory(reading, stats, cri.container(stats.id)?.config.memoryLimitBytes),
    rootfs: fileSystem(reading, rootfsBytes),
    logs: fileSystem(reading, logBytes),
  }
}

function podSummary(reading: Reading, stats: PodStats, files: PodUsage | undefined) {
  const { name, namespace, uid, containers } = stats
  const { startTime, ...usage } = cpuAndMemory(reading, stats)
  const volumes = [...(files?.emptyDirs ?? [])].map(([volume, bytes]) => ({
    ...fileSystem(reading, bytes),
    name: volume,
  }))
  return {
    podRef: { name, namespace, uid },
    startTime,
    containers: containers.map((container) => containerSummary(reading, container)),
    ...usage,
    volume: volumes.length > 0 ? volumes : undefined,
    'ephemeral-storage': files && fileSystem(reading, files.ephemeralBytes),
  }
}

/** `usageOf` measures a pod's files. It is undefined if the client asked only for CPU and memory. */
export function statsSummary(
  cri: Cri,
  nodeName: string,
  usageOf: ((uid: string) => PodUsage | undefined) | undefined,
): object {
  const stats = cri.stats()
  const { memory, disk, imageBytes } = cri.nodeUsage()
  const reading = { cri, time: formatTime(stats.at), disk: usageOf && disk }
  const imageFs = fileSystem(reading, imageBytes)
  return {
    node: {
      nodeName,
      ...cpuAndMemory(reading, stats, memory.capacityBytes),
      fs: fileSystem(reading, disk.usedBytes),
      runtime: imageFs && { imageFs },
    },
    pods: stats.pods.map((pod) => podSummary(reading, pod, usageOf?.(pod.uid))),
  }
}
