// Finds the etcd members of a cluster, for the lab. Nothing here affects the run.
import type { LocatedMember } from '../control-plane/etcd/inspection'
import type { EtcdMember } from '../control-plane/etcd/member'
import { listMemberDirectories, readMembership } from '../control-plane/etcd/member-data'
import { hostOf } from '../control-plane/etcd/membership'
import { EtcdServer } from '../control-plane/etcd/server'
import type { ClusterSpec } from '../lab/spec/spec'
import type { MachineHost } from '../sim/process'
import type { Simulation } from '../sim/simulation'
import { etcdHosts } from './addresses'

/** The etcd member on a machine. Undefined unless it is running. */
export function memberOn(
  machine: Pick<MachineHost, 'process'> | undefined,
): EtcdMember | undefined {
  const process = machine?.process('etcd')
  const isRunning = process?.status === 'running' && process.program instanceof EtcdServer
  return isRunning ? (process.program as EtcdServer).member : undefined
}

/** The running etcd member that has the most current data. Undefined if no member runs. */
export function newestMember(sim: Simulation, spec: ClusterSpec): EtcdMember | undefined {
  let newest: EtcdMember | undefined
  for (const { name } of etcdHosts(spec)) {
    const member = memberOn(sim.machine(name))
    if (member && (!newest || isMoreCurrent(member, newest))) newest = member
  }
  return newest
}

/**
 * Compares members of one cluster by their applied index. After a partial restore there can be two
 * clusters, of which the working one counts, and then the larger one.
 */
function isMoreCurrent(a: EtcdMember, b: EtcdMember): boolean {
  if (a.identity.clusterId === b.identity.clusterId) return a.appliedIndex > b.appliedIndex
  return a.hasLeader === b.hasLeader ? a.members.length > b.members.length : a.hasLeader
}

/** The cluster's members, according to the most current one or, if none runs, to the disks. */
export function currentMembers(
  sim: Simulation,
  spec: ClusterSpec,
): readonly Pick<LocatedMember, 'machine' | 'isLearner'>[] {
  const running = newestMember(sim, spec)
  if (running) return running.members
  const hosts = etcdHosts(spec)
  const [latest] = hosts
    .flatMap(({ name }) => {
      const disk = sim.machine(name)?.disk
      const directories = disk ? listMemberDirectories(disk) : []
      const directory = directories.at(-1)
      if (!disk || !directory) return []
      return { name, generation: directories.length, ...readMembership(disk, directory) }
    })
    .sort((a, b) => b.generation - a.generation || b.index - a.index)
  if (!latest) return hosts.map(({ name }) => ({ machine: name, isLearner: false }))
  return latest.members.map(({ isLearner, peerUrls: [url = ''] }) => {
    const host = hosts.find(({ ip }) => ip === hostOf(url))?.name
    return { isLearner, machine: latest.members.length === 1 ? latest.name : (host ?? hostOf(url)) }
  })
}

/** The machines of the members that count towards the quorum. */
export function voterMachines(sim: Simulation, spec: ClusterSpec): string[] {
  return currentMembers(sim, spec).flatMap(({ machine, isLearner }) => (isLearner ? [] : machine))
}
