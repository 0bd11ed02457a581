import type { MemberInspection } from '../control-plane/etcd/inspection'
import type { EtcdMember } from '../control-plane/etcd/member'
import type { ClusterSpec } from '../lab/spec'
import type {
  EtcdState,
  LabState,
  LeaseState,
  MachineState,
  ProviderState,
  TrafficState,
} from '../lab/state'
import type { LoadBalancer } from '../node/network/load-balancer'
import type { Simulation } from '../sim/simulation'
import { balancerName, type EtcdHost, etcdHosts, masterNames } from './addresses'

/** The internal state of the etcd member on a machine. Undefined unless the member is running. */
export function memberOf(sim: Simulation, name: string): MemberInspection | undefined {
  const process = sim.machine(name)?.process('etcd')
  if (process?.status !== 'running') return undefined
  return process.program.inspect?.() as MemberInspection | undefined
}

/**
 * The running etcd member with the highest applied index, which has the most current data.
 * Undefined if no member runs.
 */
export function newestMember(sim: Simulation, spec: ClusterSpec): EtcdMember | undefined {
  let newest: EtcdMember | undefined
  for (const { name } of etcdHosts(spec)) {
    const process = sim.machine(name)?.process('etcd')
    if (process?.status !== 'running') continue
    const member = process.program as EtcdMember
    if (!newest || member.appliedIndex > newest.appliedIndex) newest = member
  }
  return newest
}

function etcdState(sim: Simulation, hosts: readonly EtcdHost[], name: string): EtcdState {
  const member = memberOf(sim, name)
  if (!member) {
    const none = { term: 0, commitIndex: 0, appliedIndex: 0, revision: 0 }
    return { machine: name, role: 'down', leader: '', ...none }
  }
  const { term, role, leaderId, commitIndex, appliedIndex, revision } = member
  const leader = hosts[leaderId - 1]?.name ?? ''
  return { machine: name, term, role, leader, commitIndex, appliedIndex, revision }
}

const electedComponents = [
  'kube-controller-manager',
  'kube-scheduler',
  'cloud-controller-manager',
] as const

/**
 * Lists the processes that consider themselves leaders. It reads their memory rather than the Lease
 * objects, so it includes a deposed leader that hasn't noticed yet.
 */
function leases(sim: Simulation, spec: ClusterSpec): LeaseState[] {
  const found: LeaseState[] = []
  for (const machine of masterNames(spec)) {
    for (const name of electedComponents) {
      const process = sim.machine(machine)?.process(name)
      if (process?.status !== 'running') continue
      const election = process.program.inspect?.() as
        | { readonly leading: boolean; readonly holder: string }
        | undefined
      if (election?.leading) found.push({ name, holder: election.holder, machine })
    }
  }
  return found
}

function apiTargets(sim: Simulation): LabState['apiTargets'] {
  const process = sim.machine(balancerName)?.process('load-balancer')
  return process?.status === 'running' ? (process.program as LoadBalancer).targets() : undefined
}

/**
 * The fields of the state published to the page that `Cluster` computes itself: machines,
 * convergence, cloud provider, test traffic and network split.
 */
interface ObservedState {
  readonly machines: readonly MachineState[]
  readonly settled: boolean
  readonly provider: ProviderState | undefined
  readonly traffic: readonly TrafficState[]
  readonly split: LabState['split']
}

/** The actual state of the simulated machines and processes, as opposed to what the API reports. */
export function physicalState(
  sim: Simulation,
  spec: ClusterSpec,
  { machines, settled, provider, traffic, split }: ObservedState,
): Omit<LabState, 'speed' | 'activity'> {
  const hosts = etcdHosts(spec)
  const targets = apiTargets(sim)
  return {
    time: sim.now,
    epochMs: sim.epochMs,
    seed: sim.seed,
    traceHash: sim.traceHash(),
    machines,
    etcd: hosts.map(({ name }) => etcdState(sim, hosts, name)),
    leases: leases(sim, spec),
    ...(targets ? { apiTargets: targets } : {}),
    ...(split ? { split } : {}),
    settled,
    ...(traffic.length > 0 ? { traffic } : {}),
    ...(provider ? { provider } : {}),
  }
}
