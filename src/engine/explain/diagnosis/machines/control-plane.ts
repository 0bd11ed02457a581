// Whether the control plane can be reached, and has a quorum and leaders.

import type { Cause } from '../../../lab/diagnosis/causes'
import type { Source, Verdict } from '../../../lab/diagnosis/diagnosis'
import type { FaultOrigin } from '../../../lab/diagnosis/process-faults'
import { apiEndpointOf } from '../../../lab/machine-roles'
import { isCutBetween, type Quorum, quorumOf, voters } from '../../../lab/quorum'
import type { MachineRole } from '../../../lab/state'
import { seconds } from '../../../sim/time'
import { jsonEqual } from '../../../std/json-equal'
import type { DiagnosisContext } from '../context'
import type { Machinery } from '../facts'
import { inherit, machineSource, ok, remark, stuck, waiting, worst } from '../verdict'
import { probeVerdict, processVerdict } from './process-faults'
import { outlookOf, willHavePower } from './processes'
import { slowInControlPlane, slowSource, tooSlowVerdict, unlessTooSlow } from './slow-machines'

/** The control plane's verdict. Each optional verdict is for the entries that depend on that part. */
export interface ControlPlane {
  readonly verdict: Verdict
  /** Why no API server can write to etcd. Undefined if one can. */
  readonly store?: Verdict | undefined
  /** Why workers can't reach an API server that can write. Undefined if they can. */
  readonly api?: Verdict | undefined
  readonly controllers?: Verdict | undefined
  readonly scheduler?: Verdict | undefined
  /** The masters whose API servers can write, or soon will. */
  readonly masters: readonly string[]
  /** The load balancer, or else the only master. Undefined in a real cluster. */
  readonly endpoint?: string | undefined
}

/** What the diagnosis calls the holder of each Lease. */
export const roles = {
  'kube-controller-manager': 'the controller manager',
  'kube-scheduler': 'the scheduler',
} as const

/** The load balancer's health checks and the client's retries have caught up after this long. */
const reconnectTime = seconds(45)

const idsOf = ({ state }: Machinery, role: MachineRole) =>
  state.machines.filter((one) => one.role === role).map(({ id }) => id)

export const controlPlaneOf = (context: DiagnosisContext): ControlPlane => context.once(examine)

function examine(context: DiagnosisContext): ControlPlane {
  const { machinery } = context
  if (!machinery) return { verdict: ok, masters: [] }
  const { state } = machinery
  const quorum = quorumOf(state)
  const members = voters(state).map(({ machine }) => machine)
  const coming = members.filter((id) => outlookOf(context, id, 'etcd') !== 'down')
  const peersOf = (id: string) => coming.filter((other) => !isCutBetween(state, id, other))
  // An etcd member gets its data only from a leader that it reaches directly.
  const leaders = quorum.leader
    ? [quorum.leader.machine]
    : coming.filter((id) => peersOf(id).length >= quorum.needed)
  const useful = [...new Set(leaders.flatMap(peersOf))]
  const masters = idsOf(machinery, 'master').filter(
    (id) =>
      outlookOf(context, id, 'kube-apiserver') !== 'down' &&
      (members.includes(id) ? useful.includes(id) : peersOf(id).some((m) => useful.includes(m))),
  )
  const etcd = etcdVerdict(context, machinery, leaders.length > 0)
  const lacksServer = etcd?.state === 'waiting' && masters.length === 0
  const store = unlessTooSlow(
    context,
    etcd && !lacksServer ? etcd : serverVerdict(context, masters),
  )
  const [balancer] = idsOf(machinery, 'load-balancer')
  const hasNoTarget = state.apiTargets?.every(({ isHealthy }) => !isHealthy)
  const api = worst([
    store,
    balancer !== undefined && balancerVerdict(context, balancer, masters),
    hasNoTarget && context.once(tooSlowVerdict),
  ])
  const leaderOf = (...components: (keyof typeof roles)[]) => {
    const leader = unlessTooSlow(context, leaderVerdict(context, components, masters))
    // No Lease can be taken until an API server can write to etcd, so until then a takeover has no deadline.
    return store?.state === 'waiting' && leader?.state === 'stuck' ? leader : (store ?? leader)
  }
  const leadership = leaderOf('kube-controller-manager', 'kube-scheduler')
  const verdict =
    combined(api, leadership) ?? unlessTooSlow(context, clientVerdict(context, machinery))
  const part = (one: Verdict | undefined) => inherit(one, 'control-plane')
  return {
    verdict: verdict ?? remarkOn(context, quorum),
    store: part(store),
    api: part(api),
    controllers: part(leaderOf('kube-controller-manager')),
    scheduler: part(leaderOf('kube-scheduler')),
    masters,
    endpoint: apiEndpointOf(state.machines)?.id,
  }
}

/** Merges both verdicts. If the API is recovering but no leader will return, it is `stuck` with the API's cause. */
function combined(api: Verdict | undefined, leadership: Verdict | undefined): Verdict | undefined {
  if (!api || leadership?.state !== 'stuck') return api ?? leadership
  return api.state === 'waiting' ? { ...leadership, cause: api.cause } : worst([api, leadership])
}

function remarkOn(context: DiagnosisContext, { alive: votes, members }: Quorum): Verdict {
  const slow = slowInControlPlane(context)
  if (slow) return remark({ type: 'slowRequests', target: 'the API', ...slow }, slowSource(slow))
  return votes < members ? remark({ type: 'quorumKept', votes, members }) : ok
}

/** Returns a cut link between a machine in `from` and a machine in `to`. Undefined if there is none. */
export function cutLink(
  { machinery }: DiagnosisContext,
  from: readonly string[],
  to: readonly string[],
): Source | undefined {
  for (const one of from) {
    const other = machinery && to.find((each) => isCutBetween(machinery.state, one, each))
    if (other) return { type: 'link', from: one, to: other }
  }
  return undefined
}

function etcdVerdict(
  context: DiagnosisContext,
  machinery: Machinery,
  willHaveQuorum: boolean,
): Verdict | undefined {
  const { state } = machinery
  const { holds, leader, members, alive } = quorumOf(state)
  const masters = idsOf(machinery, 'master')
  if (masters.every((id) => context.machine(id)?.isReset)) return stuck({ type: 'mastersReset' })
  if (!masters.some((id) => willHavePower(context, id))) {
    const cause = { type: 'mastersOff', count: masters.length } as const
    return stuck(
      { ...cause, ...podsStoppedWithMasters(machinery) },
      machineSource(masters[0] ?? ''),
    )
  }
  if (voters(state).some(({ isOutOfSpace }) => isOutOfSpace)) return stuck({ type: 'etcdFull' })
  if (holds) return leader ? undefined : waiting({ type: 'electing' }, 'election')
  const hosts = voters(state).map(({ machine }) => machine)
  const down = hosts.filter((id) => outlookOf(context, id, 'etcd') !== 'running')
  const off = down.filter((id) => /^(off|shutting-down)$/.test(context.machine(id)?.power ?? 'off'))
  const on = down.filter((id) => !off.includes(id))
  const stopped = on.filter((id) => outlookOf(context, id, 'etcd') === 'down')
  const starting = on.filter((id) => !stopped.includes(id))
  const noun = context.machine(hosts[0] ?? '')?.role === 'etcd' ? 'etcd machine' : 'master'
  const cause = { type: 'noQuorum', members, votes: alive, noun, off, starting, stopped } as const
  if (willHaveQuorum) return waiting(cause, 'quorum')
  const origin = originAmong(stopped.map((id) => processVerdict(context, id, ['etcd'])))
  const [machine] = [...off, ...stopped]
  const source = machine ? machineSource(machine) : cutLink(context, hosts, hosts)
  return withOrigin(stuck(cause, source), origin)
}

/** Returns the first process that is stuck for a known reason. Undefined if there is none. */
function originAmong(verdicts: readonly (Verdict | undefined)[]): FaultOrigin | undefined {
  const downs = verdicts.flatMap((one) =>
    one?.cause?.type === 'processDown' && !one.cause.isReturning ? one.cause : [],
  )
  const first = downs.find(({ fault }) => fault)
  if (!first) return undefined
  const { type: _, ...down } = first
  const same = downs.filter(({ process }) => process === down.process)
  const alike = same.filter(({ fault }) => jsonEqual(fault, down.fault))
  return {
    ...down,
    machines: same.map((one) => one.machine),
    alike: alike.map((one) => one.machine),
  }
}

/** Adds to a verdict of the control plane the process with which its trouble begins, if any. */
function withOrigin(verdict: Verdict, origin: FaultOrigin | undefined): Verdict {
  if (!origin) return verdict
  return stuck(
    { ...verdict.cause, origin } as Cause,
    machineSource(origin.machine),
    verdict.message,
  )
}

/** Undefined unless every API server runs but fails its probes, as when its flags set another port. */
function misplacedServer(
  context: DiagnosisContext,
  masters: readonly string[],
): FaultOrigin | undefined {
  const verdicts = masters.map((id) => probeVerdict(context, id, ['kube-apiserver']))
  return verdicts.every(Boolean) ? originAmong(verdicts) : undefined
}

/** Returns which of the user's pods stop with the masters. Undefined if the masters are tainted. */
function podsStoppedWithMasters({ state }: Machinery) {
  if (!state.machines.some(({ runsWorkloads }) => runsWorkloads)) return undefined
  return {
    stoppedPods: state.machines.some(({ role }) => role === 'worker') ? 'own' : 'all',
  } as const
}

function serverVerdict(context: DiagnosisContext, masters: readonly string[]): Verdict | undefined {
  if (masters.length === 0) {
    const all = idsOf(context.machinery as Machinery, 'master')
    const origin = originAmong(all.map((id) => processVerdict(context, id, ['kube-apiserver'])))
    return withOrigin(stuck({ type: 'noApiServer', isStarting: false }), origin)
  }
  if (masters.every((id) => context.machinery?.hasExpiredCertificate(id))) {
    return stuck({ type: 'certificateExpired' }, machineSource(masters[0] as string))
  }
  const serves = masters.some((id) => outlookOf(context, id, 'kube-apiserver') === 'running')
  return serves ? undefined : waiting({ type: 'noApiServer', isStarting: true }, 'boot')
}

function balancerVerdict(
  context: DiagnosisContext,
  balancer: string,
  masters: readonly string[],
): Verdict | undefined {
  const source = machineSource(balancer)
  const outlook = outlookOf(context, balancer, 'load-balancer')
  if (outlook === 'down') return stuck({ type: 'balancerDown', how: 'off' }, source)
  const reached = masters.filter((id) => !cutLink(context, [balancer], [id]))
  if (masters.length > 0 && reached.length === 0) {
    return stuck({ type: 'balancerDown', how: 'cut off' }, cutLink(context, [balancer], masters))
  }
  if (outlook === 'running') return masters.length > 0 ? serverVerdict(context, reached) : undefined
  return { ...waiting({ type: 'balancerDown', how: 'starting' }, 'boot'), source }
}

function leaderVerdict(
  context: DiagnosisContext,
  components: readonly (keyof typeof roles)[],
  masters: readonly string[],
): Verdict | undefined {
  const leases = context.machinery?.state.leases ?? []
  const missing = components.filter(
    (name) => !leases.some((lease) => lease.name === name && masters.includes(lease.machine)),
  )
  const hostsOf = (name: string) => masters.filter((id) => outlookOf(context, id, name) !== 'down')
  const absent = missing.filter((name) => hostsOf(name).length === 0)
  if (absent.length > 0) {
    const source = masters.length === 1 ? machineSource(masters[0] as string) : undefined
    const verdict = stuck({ type: 'noLeader', roles: absent.map((name) => roles[name]) }, source)
    return withOrigin(
      verdict,
      originAmong(masters.map((id) => processVerdict(context, id, absent))),
    )
  }
  if (missing.length === 0) return undefined
  const hasStandby = idsOf(context.machinery as Machinery, 'master').length > 1
  const cause = { type: 'takeover', roles: missing.map((name) => roles[name]), hasStandby } as const
  const ends = missing.map((name) => context.deadline('leaseExpiry', name) ?? Number.NaN)
  const until = Math.max(...ends) || undefined
  if (until === undefined) {
    // No candidate has read its Lease.
    const origin = misplacedServer(context, masters)
    const isLate = masters.every((id) => missing.every((name) => hasLongTried(context, id, name)))
    if (origin || isLate) return withOrigin(stuck({ type: 'noLease', roles: cause.roles }), origin)
  }
  // Candidates poll the Lease, so one of them takes it a few seconds after it has expired.
  const hasExpired = until !== undefined && until <= context.now
  const timer = context.timer('leaseExpiry', missing[0] as string, 'leaseDurationSeconds')
  return hasExpired ? waiting(cause, 'election') : waiting(cause, 'leaseExpiry', until, timer)
}

/** Whether a component and its master's API server have run for long enough that it should have got its Lease. */
function hasLongTried(context: DiagnosisContext, master: string, name: string): boolean {
  const machinery = context.machinery as Machinery
  return [name, 'kube-apiserver'].every((one) => {
    const { isRunning, startedAt = 0 } = machinery.process(master, one) ?? {}
    const since = Math.max(startedAt, machinery.disturbedAt())
    return isRunning && context.now > since + 2 * reconnectTime
  })
}

/** Checks the user's own connection to the API, which can also fail while all machines look healthy. */
function clientVerdict(context: DiagnosisContext, machinery: Machinery): Verdict | undefined {
  const { api, machines } = machinery.state
  const endpoint = apiEndpointOf(machines)
  const link = cutLink(context, idsOf(machinery, 'client'), endpoint ? [endpoint.id] : [])
  const master = endpoint?.role === 'master' ? { master: endpoint.id } : {}
  if (link) return stuck({ type: 'clientCutOff', ...master }, link)
  if (api?.state !== 'silent') return undefined
  if (context.now < Math.max(api.since, machinery.disturbedAt()) + reconnectTime)
    return waiting({ type: 'apiSilent' }, 'boot')
  const verdict = stuck({ type: 'apiSilent', message: api.message }, undefined, api.message)
  return withOrigin(verdict, misplacedServer(context, idsOf(machinery, 'master')))
}
