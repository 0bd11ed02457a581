// A pod's use of memory and local disk, as in the `PodStats` of the kubelet's summary.
import type { Pod } from '../../api/generated/core-v1'
import type { ProcessEnv } from '../../sim/process'
import { fileUsage } from '../../userland/files/extents'
import { machineFiles } from '../../userland/files/machine-files'
import type { FileNode } from '../../userland/files/node'
import { root } from '../../userland/files/user'
import type { ContainerUsage, Cri } from '../runtime/cri'
import { latestContainer } from './pod-view'
import { emptyDirPath } from './volumes/pod-directories'

export interface PodUsage {
  /** The working set of the pod's cgroup, which includes its emptyDir volumes in memory. */
  readonly memoryBytes: number
  /** The writable layers, the logs, and the emptyDir volumes on disk. hostPath doesn't count. */
  readonly ephemeralBytes: number
  /** The latest container of each name. */
  readonly containers: readonly (ContainerUsage & { readonly id: string; readonly name: string })[]
  /** The size of each emptyDir volume, by name. */
  readonly emptyDirs: ReadonlyMap<string, number>
}

/** Measures a pod. Undefined if it has no running sandbox. */
export function podUsage(env: ProcessEnv, cri: Cri, { metadata, spec }: Pod): PodUsage | undefined {
  const uid = metadata.uid ?? ''
  const runtime = cri.pod(uid)
  if (!runtime.sandboxes.at(-1)?.ready) return undefined
  const containers = runtime.containers
    .filter((status) => status === latestContainer(runtime, status.config.name))
    .map(({ id, config }) => ({ id, name: config.name, ...cri.containerUsage(id) }))
  let [memoryBytes, ephemeralBytes] = [0, 0]
  for (const { residentBytes, rootfsBytes, logBytes } of containers) {
    memoryBytes += residentBytes
    ephemeralBytes += rootfsBytes + logBytes
  }
  const emptyDirs = new Map<string, number>()
  for (const { name, emptyDir } of spec.volumes ?? []) {
    if (!emptyDir) continue
    const found = machineFiles(env).for(root).stat(emptyDirPath(uid, name))
    const bytes = found.ok ? diskUsage(found.value) : 0
    emptyDirs.set(name, bytes)
    if (emptyDir.medium === 'Memory') memoryBytes += bytes
    else ephemeralBytes += bytes
  }
  return { memoryBytes, ephemeralBytes, containers, emptyDirs }
}

function diskUsage(node: FileNode): number {
  if (node.type === 'file') return fileUsage(node).allocatedBytes
  let bytes = 0
  if (node.type === 'folder') for (const child of node.entries.values()) bytes += diskUsage(child)
  return bytes
}
