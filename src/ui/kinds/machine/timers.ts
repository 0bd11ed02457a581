import type { Lease } from '../../../api/generated/coordination-v1'
import type { Node } from '../../../api/generated/core-v1'
import type { LabState, MachineState } from '../../../lab/state'
import { microsOf } from '../../base/time'
import type { ObjectTable } from '../../session/table'
import type { LabTimer } from '../kind'
import { leaseMachine } from './lease-holder'
import { machinesByName } from './lookup'
import { reachesApi, reachOf } from './reach'
import { readyStatusOf } from './state'

const SECOND = 1_000_000
/** kubelets renew every 10 s, leaders every 2 s: much later than this something is wrong. */
const NODE_OVERDUE = 22 * SECOND
const LEADER_OVERDUE = 8 * SECOND
/** --node-monitor-grace-period, and how often the node controller looks. */
const NODE_GRACE = 50 * SECOND
const NODE_MONITOR = 5 * SECOND
/** Others look at a leader's lease this often. */
const LEADER_RETRY = 2.5 * SECOND

type Leases = ObjectTable<Lease>

/**
 * Leases are renewed again and again: only those whose holder cannot renew them, or that are
 * overdue for another reason, are deadlines. How late one is counts from the last renewal of any,
 * not from now: the page may be behind, or cut off itself.
 */
function isAtRisk(state: LabState, holder: Holder, late: number): boolean {
  const machine = machinesByName(state.machines).get(holder.machine)
  return !machine || !canRenew(machine, holder.process, state) || late > holder.overdue
}

function newestRenewal(leases: Leases, epochMs: number): number {
  let newest = ''
  for (const { spec } of leases.all()) {
    if (spec?.renewTime && spec.renewTime > newest) newest = spec.renewTime
  }
  return microsOf(newest, epochMs) ?? 0
}

interface Holder {
  readonly machine: string
  readonly process: string
  readonly overdue: number
}

/** A kubelet reports through the load balancer; a leader to the API server beside it. */
function canRenew(machine: MachineState, process: string, { machines }: LabState): boolean {
  if (machine.power === 'off' || machine.power === 'booting') return false
  if (process === 'kubelet') return reachesApi(machine, machines)
  const { kind } = reachOf(machine, machines)
  return kind === 'all' || kind === 'some'
}

/** A leader lease, as far as its holder may lose it. */
interface Lead {
  readonly machine: string
  readonly acquired: number
  readonly renewed: number
  /** When others may take it. */
  readonly end: number
  readonly atRisk: boolean
}

function leadOf(leases: Leases, name: string, state: LabState): Lead | undefined {
  const lease = leases.get(`kube-system/${name}`)
  const machine = leaseMachine(lease)
  const renewed = microsOf(lease?.spec?.renewTime, state.epochMs)
  if (!lease || machine === undefined || renewed === undefined) return undefined
  const acquired = microsOf(lease.spec?.acquireTime, state.epochMs) ?? renewed
  const end = renewed + (lease.spec?.leaseDurationSeconds ?? 15) * SECOND
  const holder = { machine, process: name, overdue: LEADER_OVERDUE }
  const atRisk = isAtRisk(state, holder, newestRenewal(leases, state.epochMs) - renewed)
  return { machine, acquired, renewed, end, atRisk }
}

/** Since when, or from when on, the controllers are at work. */
export function controllersFrom(leases: Leases, state: LabState): number {
  const lead = leadOf(leases, 'kube-controller-manager', state)
  if (!lead) return 0
  return lead.atRisk ? Math.max(lead.end, state.time) : lead.acquired
}

/**
 * When a Node that is not heard of any more will be called NotReady. The node controller looks
 * every few seconds, from when it took the lead, and counts from when it saw the last sign of life.
 */
export function silenceEnds(renewed: number, controllers: number): number {
  const looks = Math.ceil(Math.max(0, renewed - controllers) / NODE_MONITOR)
  return controllers + looks * NODE_MONITOR + NODE_GRACE
}

/** The last sign of life: a lease that was renewed, or a status that was posted. */
export function lastHeard(lease: Lease | undefined, node: Node, epochMs: number) {
  const ready = node.status?.conditions?.find(({ type }) => type === 'Ready')
  const stamps = [lease?.spec?.renewTime, ready?.lastHeartbeatTime]
  const times = stamps.flatMap((stamp) => microsOf(stamp, epochMs) ?? [])
  return times.length > 0 ? Math.max(...times) : undefined
}

/** When Nodes that are not heard of will be called NotReady. */
export function leaseTimers(leases: Leases, nodes: readonly Node[], state: LabState): LabTimer[] {
  const controllers = controllersFrom(leases, state)
  const newest = newestRenewal(leases, state.epochMs)
  const fresh = new Date(state.epochMs + (newest - NODE_OVERDUE) / 1000).toISOString()
  const machines = machinesByName(state.machines)
  return nodes.flatMap((node): LabTimer[] => {
    const { name } = node.metadata
    const lease = leases.get(`kube-node-lease/${name}`)
    const machine = machines.get(name)
    // Nearly all are in order: their stamps are compared as texts, which sort by time.
    const isFresh = (lease?.spec?.renewTime ?? '') > fresh
    if (isFresh && machine && canRenew(machine, 'kubelet', state)) return []
    if (readyStatusOf(node) !== 'True') return []
    const renewed = lastHeard(lease, node, state.epochMs)
    if (renewed === undefined) return []
    const holder = { machine: name, process: 'kubelet', overdue: NODE_OVERDUE }
    if (!isAtRisk(state, holder, newest - renewed)) return []
    const end = silenceEnds(renewed, controllers)
    return [
      {
        id: `lease ${name} ${end}`,
        subject: { kind: 'machine', key: name },
        what: `${name} becomes NotReady unless its heartbeat resumes`,
        startMicros: renewed,
        endMicros: end,
        latestMicros: end + 2 * SECOND,
      },
    ]
  })
}

/** When others may take the lead from holders that have gone quiet. */
export function leaderTimers(leases: Leases, state: LabState): LabTimer[] {
  return ['kube-controller-manager', 'kube-scheduler'].flatMap((name): LabTimer[] => {
    const lead = leadOf(leases, name, state)
    if (!lead?.atRisk) return []
    const { machine, renewed, end } = lead
    return [
      {
        id: `leader ${name} ${end}`,
        subject: { kind: 'machine', key: machine },
        what: `another ${name} can become active`,
        startMicros: renewed,
        endMicros: end,
        latestMicros: end + 2 * LEADER_RETRY + SECOND,
      },
    ]
  })
}
