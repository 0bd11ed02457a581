import type { Lease } from '../../../api/generated/coordination-v1'
import type { Node } from '../../../api/generated/core-v1'
import { readyCondition } from '../../../api/machinery/conditions'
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
const NODE_MONITOR_GRACE_PERIOD = 50 * SECOND
const NODE_MONITOR_PERIOD = 5 * SECOND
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
interface LeaderLease {
  readonly machine: string
  readonly acquired: number
  readonly renewed: number
  /** When the lease expires and other candidates may acquire it. */
  readonly end: number
  readonly atRisk: boolean
}

function leaderLeaseOf(leases: Leases, name: string, state: LabState): LeaderLease | undefined {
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
export function controllersActiveFrom(leases: Leases, state: LabState): number {
  const leaderLease = leaderLeaseOf(leases, 'kube-controller-manager', state)
  if (!leaderLease) return 0
  return leaderLease.atRisk ? Math.max(leaderLease.end, state.time) : leaderLease.acquired
}

/**
 * Predicts when the node lifecycle controller's `monitorNodeHealth` marks a silent Node NotReady.
 * The controller polls every `NODE_MONITOR_PERIOD` from when it became the leader, and counts the
 * grace period from the poll that saw the last heartbeat.
 */
export function notReadyTime(renewed: number, activeFrom: number): number {
  const polls = Math.ceil(Math.max(0, renewed - activeFrom) / NODE_MONITOR_PERIOD)
  return activeFrom + polls * NODE_MONITOR_PERIOD + NODE_MONITOR_GRACE_PERIOD
}

/**
 * Returns the virtual time of a Node's last heartbeat, which is a lease renewal or a status update.
 * Undefined if it has sent none.
 */
export function lastHeartbeatTime(lease: Lease | undefined, node: Node, epochMs: number) {
  const ready = readyCondition(node)
  const timestamps = [lease?.spec?.renewTime, ready?.lastHeartbeatTime]
  const times = timestamps.flatMap((stamp) => microsOf(stamp, epochMs) ?? [])
  return times.length > 0 ? Math.max(...times) : undefined
}

/**
 * Returns timers for the Ready Nodes that will be marked NotReady unless their heartbeats resume.
 */
export function leaseTimers(leases: Leases, nodes: readonly Node[], state: LabState): LabTimer[] {
  const activeFrom = controllersActiveFrom(leases, state)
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
    const renewed = lastHeartbeatTime(lease, node, state.epochMs)
    if (renewed === undefined) return []
    const holder = { machine: name, process: 'kubelet', overdue: NODE_OVERDUE }
    if (!isAtRisk(state, holder, newest - renewed)) return []
    const end = notReadyTime(renewed, activeFrom)
    return [
      {
        id: `lease ${name} ${end}`,
        subject: { kind: 'machine', key: name },
        description: `${name} becomes NotReady unless its heartbeat resumes`,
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
    const leaderLease = leaderLeaseOf(leases, name, state)
    if (!leaderLease?.atRisk) return []
    const { machine, renewed, end } = leaderLease
    return [
      {
        id: `leader ${name} ${end}`,
        subject: { kind: 'machine', key: machine },
        description: `another ${name} can become active`,
        startMicros: renewed,
        endMicros: end,
        latestMicros: end + 2 * LEADER_RETRY + SECOND,
      },
    ]
  })
}
