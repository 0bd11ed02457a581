import { voters } from '../../lab/quorum'
import type { ClusterSpec } from '../../lab/spec/spec'
import type {
  EtcdState,
  Handover,
  LabState,
  LeaseState,
  MachineState,
  ProviderState,
  TrafficState,
} from '../../lab/state'
import type { LoadBalancer } from '../../node/network/load-balancer'
import type { Simulation } from '../../sim/simulation'
import { balancerIp, etcdHosts, masterNames } from '../addresses'
import { currentMembers, memberOn, newestMember } from '../etcd-members'
import { plannedRescales } from './planned-rescales'
import { electionOf, leaderInspectors, programOf } from './programs'

/** The state of each etcd machine's member, and the number of members that count for the quorum. */
export function etcdState(
  sim: Simulation,
  spec: ClusterSpec,
): Pick<LabState, 'etcd' | 'etcdVoterCount'> {
  const members = currentMembers(sim, spec)
  const clusterId = newestMember(sim, spec)?.identity.clusterId
  const etcd = etcdHosts(spec).map(({ name: machine }): EtcdState => {
    const member = memberOn(sim.machine(machine))
    const listed = members.find((each) => each.machine === machine)
    const isForeign = !listed || (member && member.identity.clusterId !== clusterId)
    const nonVoter = isForeign ? 'not a member' : listed.isLearner ? 'learner' : undefined
    const place: Pick<EtcdState, 'machine' | 'nonVoter'> = nonVoter
      ? { machine, nonVoter }
      : { machine }
    const none = { term: 0, commitIndex: 0, appliedIndex: 0, revision: 0 }
    if (!member) return { ...place, role: 'down', leader: '', ...none }
    const { term, role, leaderId, commitIndex, appliedIndex, revision } = member.inspect()
    const leader = member.machineOf(leaderId)
    const alarm = member.alarms.length > 0 ? ({ isOutOfSpace: true } as const) : {}
    return { ...place, ...alarm, term, role, leader, commitIndex, appliedIndex, revision }
  })
  return { etcd, etcdVoterCount: members.filter(({ isLearner }) => !isLearner).length }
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
      const election = electionOf(sim.machine(machine), name)
      if (!election?.leading) continue
      const { holder, disabled }: Pick<LeaseState, 'holder' | 'disabled'> = election
      found.push({ name, holder, machine, ...(disabled && { disabled }) })
    }
  }
  return found
}

/** Reads each leader's predecessor from its memory, so that a replay shows the same handovers. */
function handoversOf(sim: Simulation, state: Pick<LabState, 'etcd' | 'leases'>): Handover[] {
  const found = state.leases.flatMap(({ name: component, machine }): Handover[] => {
    const takeover = electionOf(sim.machine(machine), component)?.takeover
    return takeover ? [{ component, from: takeover.from, to: { machine, at: takeover.at } }] : []
  })
  const running = voters(state)
    .filter(({ role }) => role !== 'down')
    .sort((a, b) => b.term - a.term)
  const member = running.find(({ role }) => role === 'leader') ?? running[0]
  if (member) {
    const { machine, role, leader } = member
    const { from, at } = memberOn(sim.machine(machine))!.takeover
    const change = role === 'leader' ? { from, to: { machine, at } } : { from: leader || from }
    found.push({ component: 'etcd', ...change })
  }
  return found.filter(({ from, to }) => from !== '' && from !== to?.machine)
}

/**
 * The fields of the state published to the page that `Cluster` computes itself: machines,
 * convergence, cloud provider, disks, test traffic and network split.
 */
interface ObservedState {
  readonly machines: readonly MachineState[]
  readonly settled: boolean
  readonly provider: ProviderState | undefined
  readonly storage: LabState['storage']
  readonly traffic: readonly TrafficState[]
  readonly failedRequests: number
  readonly split: LabState['split']
}

/** The actual state of the simulated machines and processes, as opposed to what the API reports. */
export function physicalState(
  sim: Simulation,
  spec: ClusterSpec,
  { machines, settled, provider, storage, traffic, failedRequests, split }: ObservedState,
): Omit<LabState, 'speed' | 'activity'> {
  const targets = programOf<LoadBalancer>(sim.machine(balancerIp), 'load-balancer')?.targets()
  const inspectors = leaderInspectors(sim, spec)
  const leaders = { ...etcdState(sim, spec), leases: leases(sim, spec) }
  const handovers = handoversOf(sim, leaders)
  const rescales = plannedRescales(inspectors)
  const detachWaits = inspectors.detachWaits?.() ?? []
  return {
    time: sim.now,
    epochMs: sim.epochMs,
    seed: sim.seed,
    traceHash: sim.traceHash(),
    machines,
    ...leaders,
    ...(handovers.length > 0 ? { handovers } : {}),
    ...(targets ? { apiTargets: targets } : {}),
    ...(split ? { split } : {}),
    settled,
    ...(rescales.length > 0 ? { rescales } : {}),
    ...(detachWaits.length > 0 ? { detachWaits } : {}),
    ...(traffic.length > 0 ? { traffic } : {}),
    ...(failedRequests > 0 ? { failedRequests } : {}),
    ...(provider ? { provider } : {}),
    ...(storage ? { storage } : {}),
  }
}
