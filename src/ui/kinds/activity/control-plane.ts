import type { LabState, MachineState } from '../../../lab/state'
import { formatCount, formatList, pluralize } from '../../base/words'
import { canWrite, etcdMachines, quorumView, roleWord } from '../machine/etcd'
import { reachOf } from '../machine/reach'
import type { ActivityContext, TableChanges } from './activity-context'
import type { Caption } from './caption'
import { machineSubject, type Narrator } from './narrator'

const SECOND = 1_000_000
/** Leader changes within this window are reported as one failover. */
const FAILOVER_WINDOW = 60 * SECOND

/**
 * The leader roles that moved away from one machine. `from` is empty if the roles were reassigned
 * after a quorum loss.
 */
interface Failover {
  readonly from: string
  readonly since: number
  /**
   * The fault of the previous leader's machine, such as `is off`. Undefined if the machine has
   * none.
   */
  readonly cause?: string
  readonly roles: Map<string, string>
  time: number
}

interface Outage {
  readonly since: number
  /**
   * The peak number of etcd machines lost in this outage. The caption keeps describing that peak
   * while machines recover.
   */
  readonly lost: number
  readonly caption: Caption
}

const ROLES: { readonly [lease: string]: string } = {
  'kube-controller-manager': 'controllers',
  'kube-scheduler': 'scheduler',
}

/**
 * Narrates the control plane: etcd quorum, component crashes, and leader changes of etcd,
 * kube-controller-manager and kube-scheduler.
 */
export class ControlPlaneNarrator implements Narrator {
  #failover: Failover | undefined
  #outage: Outage | undefined
  /** The last known leader machine, keyed by role: `etcd` or a lease name. */
  readonly #holders = new Map<string, string>()

  narrate(_: TableChanges, context: ActivityContext): readonly Caption[] {
    const { lab } = context
    if (context.labBefore === lab) return []
    const captions = [
      ...this.#quorumCaptions(lab),
      ...crashCaptions(context.labBefore, lab, this.#holders),
    ]
    for (const [role, machine] of holdersOf(lab)) {
      const before = this.#holders.get(role)
      this.#holders.set(role, machine)
      if (before !== undefined && before !== machine)
        this.#recordLeaderChange(role, [before, machine], context)
    }
    if (!this.#failover?.roles.size || this.#outage) return captions
    return [...captions, failoverCaption(this.#failover)]
  }

  #quorumCaptions(lab: LabState): readonly Caption[] {
    if (lab.etcd.length === 0) return []
    const hasQuorum = canWrite(lab)
    if (!hasQuorum) this.#outage = outageOf(lab, this.#outage)
    const outage = this.#outage
    if (!outage) return []
    if (!hasQuorum) return [outage.caption]
    const { leader } = quorumView(lab)
    if (!leader) return []
    this.#outage = undefined
    this.#holders.set('etcd', leader.machine)
    // After a quorum loss, every leader is elected again. Report these elections as one failover,
    // whichever machines led before.
    this.#failover = { from: '', since: lab.time, time: lab.time, roles: new Map() }
    const text = `etcd has a quorum again and elected ${leader.machine} as its leader, so the cluster can be changed again.`
    return [
      {
        topic: `quorum ${outage.since}`,
        time: lab.time,
        tone: 'good',
        reason: 'Quorum',
        mark: 'recovery',
        text,
        subjects: [machineSubject(leader.machine)],
      },
    ]
  }

  #recordLeaderChange(
    role: string,
    [from, to]: readonly [string, string],
    { lab, lastSyncTime }: ActivityContext,
  ): void {
    const lost = lab.machines.find(({ id }) => id === from)
    // Timestamp the failover just after its cause, so that it sorts before any effects that arrived
    // in the same sync.
    const time = Math.max(lastSyncTime, lost?.since ?? 0) + 1
    const current = this.#failover
    const isRecent = current !== undefined && lab.time - current.since < FAILOVER_WINDOW
    const hasSameCause =
      current?.from === '' || current?.from === from || current?.roles.get(role) === from
    if (isRecent && hasSameCause) {
      current.roles.set(role, to)
      current.time = time
      return
    }
    const cause = faultOf(from, lab)
    this.#failover = { from, since: lab.time, cause, roles: new Map([[role, to]]), time }
  }
}

/** Returns `[role, machine]` for each role that has a known, reachable leader. */
function holdersOf(lab: LabState): readonly (readonly [string, string])[] {
  const { leader } = quorumView(lab)
  const leases = lab.leases
    .filter(({ name, machine }) => ROLES[name] && machine !== '' && !isCutOff(machine, lab))
    .map(({ name, machine }) => [name, machine] as const)
  return leader ? [['etcd', leader.machine] as const, ...leases] : leases
}

function isCutOff(id: string, { machines }: LabState): boolean {
  const machine = machines.find((state) => state.id === id)
  if (machine?.power !== 'on') return true
  const { kind } = reachOf(machine, machines)
  return kind === 'nobody' || kind === 'no-master'
}

function faultOf(id: string, { machines }: LabState): string | undefined {
  const machine = machines.find((state) => state.id === id)
  if (!machine) return 'is gone'
  if (machine.power === 'off') return 'is off'
  if (machine.power === 'booting') return 'restarted'
  if (machine.power === 'shutting-down') return 'is shutting down'
  const { kind } = reachOf(machine, machines)
  return kind === 'nobody' || kind === 'no-master' ? 'is cut off' : undefined
}

function failoverCaption({ from, since, cause, roles, time }: Failover): Caption {
  const byMachine = new Map<string, string[]>()
  for (const [role, machine] of roles) {
    byMachine.set(machine, [...(byMachine.get(machine) ?? []), role])
  }
  const clauses = [...byMachine].map(([machine, held]) => {
    const others = held.flatMap((role) => ROLES[role] ?? [])
    const leads = held.includes('etcd') ? ['leads etcd'] : []
    const runs = others.length > 0 ? [`runs the active ${formatList(others.sort())}`] : []
    return `${machine} now ${formatList([...leads, ...runs])}`
  })
  const text = `${cause ? `${from} ${cause}, so ` : ''}${clauses.join(', and ')}.`
  return {
    topic: `lead ${since}`,
    time,
    tone: 'leader',
    reason: 'New leader',
    mark: 'election',
    text,
    subjects: [...byMachine.keys(), ...(from ? [from] : [])].map(machineSubject),
  }
}

function outageOf(lab: LabState, previous: Outage | undefined): Outage {
  const since = previous?.since ?? lab.time
  const { members, needed } = quorumView(lab)
  const hosts = etcdMachines(lab)
  const off = hosts.filter(({ power }) => power !== 'on')
  const cut = hosts.filter((machine) => machine.power === 'on' && isCutOff(machine.id, lab))
  const lost = off.length + cut.length
  if (previous && previous.lost >= lost) return previous
  const causes = [
    ...(off.length > 0 ? [`${machinesPhrase(off, hosts)} off`] : []),
    ...(cut.length > 0 ? [`${machinesPhrase(cut, hosts)} cut off`] : []),
  ]
  const cause =
    causes.length > 0
      ? formatList(causes)
      : `Fewer than ${needed} of ${members} etcd members work together`
  const caption: Caption = {
    topic: `no quorum ${since}`,
    time: since,
    tone: 'bad',
    reason: 'Quorum lost',
    mark: 'fault',
    text: `${cause}, so etcd has no quorum. Nothing in the cluster can be changed, but apps keep running.`,
    subjects: [...off, ...cut].map(({ id }) => machineSubject(id)),
  }
  return { since, lost, caption }
}

function machinesPhrase(some: readonly MachineState[], all: readonly MachineState[]): string {
  const be = pluralize(some.length, 'is')
  const word = some[0] ? roleWord(some[0]) : ''
  return some.length === all.length
    ? `${all.length === 1 ? `The ${word}` : `All ${formatCount(all.length, word)}`} ${be}`
    : `${some.length} of ${formatCount(all.length, word)} ${be}`
}

/**
 * Returns captions for processes that crashed since the last sync. A leader exits by design when it
 * can't renew its lease, so its exit is reported as a lost lease.
 */
function crashCaptions(
  before: LabState,
  now: LabState,
  holders: ReadonlyMap<string, string>,
): readonly Caption[] {
  const { machines } = now
  const { time } = before
  if (before.machines === machines || !canWrite(now)) return []
  const previousById = new Map(before.machines.map((machine) => [machine.id, machine]))
  return machines.flatMap(({ id, power, processes, since }): Caption[] => {
    const old = previousById.get(id)
    if (!old || old.processes === processes || power !== 'on' || old.since !== since) return []
    const ran = new Set(old.processes.filter(({ state }) => state === 'running').map((p) => p.name))
    const crashed = processes
      .filter(({ name, state }) => state === 'crashed' && ran.has(name))
      .map(({ name }) => name.split('/').at(-1)!)
    const base = { time, subjects: [machineSubject(id)], mark: 'fault' } as const
    const deposed = crashed.filter((program) => holders.get(program) === id)
    const others = crashed.filter((program) => !deposed.includes(program))
    const captions: Caption[] = others.map((program) => ({
      ...base,
      topic: `crash ${id} ${program} ${time}`,
      tone: 'bad',
      reason: 'Crashed',
      text: `${program} on ${id} crashed and is being restarted.`,
    }))
    if (deposed.length === 0) return captions
    const [lost, restarts] =
      deposed.length === 1
        ? ['its leader lease', 'it restarts']
        : ['their leader leases', 'they restart']
    const text = `${formatList(deposed.sort())} on ${id} lost ${lost}, so ${restarts}.`
    return [
      ...captions,
      { ...base, topic: `lease ${id} ${time}`, tone: 'warn', reason: 'Lease lost', text },
    ]
  })
}
