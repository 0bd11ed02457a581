// A pod's Linux namespaces, with their sysctls and user IDs.
import { fnv1a32 } from '../../std/hash'
import { idsPerPod } from '../../userland/files/user'
import { defaultSysctls, forwardingSysctls, sysctlPath } from '../../userland/linux/sysctls'
import { initialNamespaceIds, type NamespaceIds } from '../../userland/shell/namespaces'
import type { ContainerOptions } from './container-options'
import type { Cri, SandboxConfig } from './cri'

const ipcAndUtsSysctls = /^(kernel\/(shm|msg|sem|domainname)|fs\/mqueue\/)/
/** The values of each sandbox in which a program has accessed `/proc/sys`. */
const sandboxSysctls = new WeakMap<SandboxConfig, Map<string, string>>()

/** The range of the inode numbers of pods' namespaces. */
const firstNamespaceId = 4_026_532_000
const namespaceIdsMax = 2 ** 24

/** Implements `Computer.namespaceIds`. A namespace belongs to the node, the sandbox or the container. */
export function containerNamespaceIds({ id, sandbox }: ContainerOptions): NamespaceIds {
  const { hostNetwork, hostPID = false, hostUsers = true, sharesProcesses } = sandbox.config
  const idOf = (kind: keyof NamespaceIds, isHost: boolean, owner = sandbox.id) =>
    isHost
      ? initialNamespaceIds[kind]
      : firstNamespaceId + (fnv1a32(kind + owner) % namespaceIdsMax)
  return {
    ipc: idOf('ipc', false),
    mnt: idOf('mnt', false, id),
    net: idOf('net', hostNetwork),
    pid: idOf('pid', hostPID, sharesProcesses ? sandbox.id : id),
    user: idOf('user', hostUsers),
    uts: idOf('uts', hostNetwork),
  }
}

/** Implements `Computer.namespacedSysctls` for a container. */
export function podSysctls({ sandbox: { config: pod }, config }: ContainerOptions, path: string) {
  const isNamespaced = path.startsWith('net/') ? !pod.hostNetwork : ipcAndUtsSysctls.test(path)
  if (!isNamespaced) return undefined
  if (!sandboxSysctls.has(pod)) {
    const values = new Map(defaultSysctls)
    values.set(forwardingSysctls.ipv4, '1').set('net/ipv4/ip_unprivileged_port_start', '0')
    for (const [name, value] of Object.entries(config.sysctls ?? {}))
      values.set(sysctlPath(name), value)
    sandboxSysctls.set(pod, values)
  }
  return sandboxSysctls.get(pod)
}

/**
 * Returns the first ID of a pod's range on the node: the range of its earlier sandboxes, or a free
 * one above the node's own IDs. Upstream, the kubelet's `UsernsManager` does this.
 */
export function allocateHostIds(records: Pick<Cri, 'pod' | 'podUids'>, podUid: string): number {
  const rangeOf = (uid: string) => records.pod(uid).sandboxes[0]?.firstHostId
  const used = new Set(records.podUids().map(rangeOf))
  let free = idsPerPod
  while (used.has(free)) free += idsPerPod
  return rangeOf(podUid) ?? free
}
