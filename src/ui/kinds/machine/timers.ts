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
/**
 * How late a lease renewal must be to count as overdue. Kubelets renew every 10 s, and leaders
 * every 2 s.
 */
const NODE_OVERDUE = 22 * SECOND
const LEADER_OVERDUE = 8 * SECOND
/**
 * The controller manager's `--node-monitor-grace-period`, followed by its `--node-monitor-period`.
 */
const NODE_GRACE = 50 * SECOND
const NODE_MONITOR = 5 * SECOND
/** How often standby candidates try to acquire a leader lease. */
const LEADER_RETRY = 2.5 * SECOND

type Leases = ObjectTable<Lease>

/**
 * Returns whether a lease may expire, because its holder can't renew it or the renewal is overdue.
 * Only such leases get a timer. `late` is measured from the newest renewal of any lease, not from
 * the current time, because the page's watch may lag or be disconnected.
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

/**
 * Returns whether a process can renew its lease. A kubelet needs the load balancer, while a leader
 * uses the API server on its own master.
 */
function canRenew(machine: MachineState, process: string, { machines }: LabState): boolean {
  if (machine.power === 'off' || machine.power === 'booting') return false
  if (process === 'kubelet') return reachesApi(machine, machines)
  const { kind } = reachOf(machine, machines)
  return kind === 'all' || kind === 'some'
}

/** The timing of a leader lease in virtual microseconds, and whether its holder may lose it. */
interface Lead {
  readonly machine: string
  readonly acquired: number
  readonly renewed: number
  /** When the lease expires and other candidates may acquire it. */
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

/**
 * Returns the virtual time at which the active controller manager became the leader or, if its
 * lease is at risk, when another can take over.
 */
export function controllersFrom(leases: Leases, state: LabState): number {
  const lead = leadOf(leases, 'kube-controller-manager', state)
  if (!lead) return 0
  return lead.atRisk ? Math.max(lead.end, state.time) : lead.acquired
}

/**
 * Predicts when the node lifecycle controller's `monitorNodeHealth` marks a silent Node NotReady.
 * The controller polls every `NODE_MONITOR_PERIOD` from when it became the leader, and counts the
 * grace period from the poll that saw the last heartbeat.
 */
export function silenceEnds(renewed: number, controllers: number): number {
  const looks = Math.ceil(Math.max(0, renewed - controllers) / NODE_MONITOR)
  return controllers + looks * NODE_MONITOR + NODE_GRACE
}

/**
 * Returns the virtual time of a Node's last heartbeat, which is a lease renewal or a status update.
 * Undefined if it has sent none.
 */
export function lastHeard(lease: Lease | undefined, node: Node, epochMs: number) {
  const ready = node.status?.conditions?.find(({ type }) => type === 'Ready')
  const stamps = [lease?.spec?.renewTime, ready?.lastHeartbeatTime]
  const times = stamps.flatMap((stamp) => microsOf(stamp, epochMs) ?? [])
  return times.length > 0 ? Math.max(...times) : undefined
}

/**
 * Returns timers for the Ready Nodes that will be marked NotReady unless their heartbeats resume.
 */
export function leaseTimers(leases: Leases, nodes: readonly Node[], state: LabState): LabTimer[] {
  const controllers = controllersFrom(leases, state)
  const newest = newestRenewal(leases, state.epochMs)
  const fresh = new Date(state.epochMs + (newest - NODE_OVERDUE) / 1000).toISOString()
  const machines = machinesByName(state.machines)
  return nodes.flatMap((node): LabTimer[] => {
    const { name } = node.metadata
    const lease = leases.get(`kube-node-lease/${name}`)
    const machine = machines.get(name)
    // Fast path for healthy nodes: RFC 3339 timestamps sort by time, so compare them as strings
    // without parsing.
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

/**
 * Returns timers for the leader leases that will expire because their holders stopped renewing
 * them.
 */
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
