import { formatCount, formatList, pluralize } from '../../lab/explanations/words'
import { type QuorumFacts, quorumOf, reachableVotes, voters } from '../../lab/quorum'
import type { CauseStep } from '../../sim/causes'
import type { ClusterFacts } from './cluster-facts'
import type { Context } from './context'
import { machineSubjects, type Narrator } from './narrator'

/** A loss of the quorum. */
interface Outage {
  /** The id of its latest caption. */
  readonly caption: number
  readonly captionAt: number
  /** The votes that were left at the latest check. Losing another one gets a new caption. */
  readonly votes: number
}

/** Narrates etcd's quorum and its elections. */
export class EtcdNarrator implements Narrator {
  readonly #context: Context<ClusterFacts>
  /** The machine of the latest leader. Undefined before the first election. */
  #leader: string | undefined
  /** Undefined while there is a quorum. */
  #outage: Outage | undefined

  constructor(context: Context<ClusterFacts>) {
    this.#context = context
    this.#leader = quorumOf(context.facts.etcd()).leader?.machine
  }

  onCommand(): void {
    this.#checkQuorum()
    if (!this.#outage) return
    // After a short outage, the old leader may not have stepped down.
    const { leader } = quorumOf(this.#context.facts.etcd())
    if (leader) this.#endOutage(leader.machine, 'etcd has a quorum again')
  }

  onAction(step: CauseStep): void {
    if (step.actor !== 'etcd') return
    if (step.verb === 'processExit') this.#checkQuorum()
    else if (step.verb === 'stepDown') this.#narrateStepDown(step.machine)
    else if (step.verb === 'elect') this.#narrateElection(step.machine)
  }

  #checkQuorum(): void {
    const context = this.#context
    const { facts, captions, now } = context
    if (context.isMuted) return
    const etcd = facts.etcd()
    const { holds, alive: votes, needed } = quorumOf(etcd)
    if (holds) return
    const isSplit = stoppedMembers(etcd).length === 0
    const left = isSplit ? `at most ${formatCount(votes, 'vote')}` : `${votes} left`
    const lost = voters(etcd).flatMap(({ machine, role }) =>
      role === 'down' || reachableVotes(etcd, machine) <= 1 ? machine : [],
    )
    const cause = isSplit ? 'No side of the network has a majority' : outageCause(facts, etcd)
    const apps = facts.hasUntaintedMasters ? '' : ', but apps keep running'
    const text = `${cause}, so etcd has no quorum (${left}, ${needed} needed). Nothing can be changed${apps}.`
    const words = { text, subjects: machineSubjects(lost) }
    const outage = this.#outage
    const isSameAction = outage !== undefined && now - outage.captionAt < sameAction
    if (isSameAction) captions.revise(outage.caption, words)
    if (outage && (isSameAction || votes >= outage.votes)) {
      this.#outage = { ...outage, votes }
      return
    }
    const caption = context.add({ ...words, tone: 'bad', reason: 'Quorum lost', mark: 'fault' })
    this.#outage = { caption, captionAt: now, votes }
  }

  #endOutage(leader: string, cause: string): void {
    this.#outage = undefined
    const text = `${cause}, so the cluster can be changed again.`
    const subjects = machineSubjects([leader])
    this.#context.add({ tone: 'good', reason: 'Quorum', mark: 'recovery', text, subjects })
  }

  #narrateStepDown(machine: string): void {
    const etcd = this.#context.facts.etcd()
    const { members, needed } = quorumOf(etcd)
    const stopped = stoppedMembers(etcd)
    const votes = reachableVotes(etcd, machine)
    // If the other members are merely off, the caption of the lost quorum explains everything.
    if (stopped.includes(machine) || votes >= needed || votes === members - stopped.length) return
    const text = `${machine} has only ${votes} of ${members} votes on its side, so it stepped down as etcd's leader.`
    const subjects = machineSubjects([machine])
    this.#context.add({ tone: 'warn', reason: 'Stepped down', mark: 'election', text, subjects })
  }

  #narrateElection(leader: string): void {
    const context = this.#context
    const previous = this.#leader
    this.#leader = leader
    if (this.#outage) {
      this.#endOutage(leader, `etcd has a quorum again and elected ${leader} as its leader`)
    } else if (previous !== undefined && previous !== leader) {
      const cause = leaderFault(context.facts, previous)
      const text = `${cause}, so the members held an election. ${leader} now leads etcd.`
      const subjects = machineSubjects([leader, previous])
      context.add({ tone: 'leader', reason: 'New leader', mark: 'election', text, subjects })
    }
  }
}

/** The commands of one action, such as the power cut of a zone, are at most this many µs apart. */
const sameAction = 1000

/** Describes why the members no longer follow their previous leader. */
function leaderFault(facts: ClusterFacts, leader: string): string {
  const power = facts.machine(leader)?.power
  if (power === 'off') return `The leader ${leader} is off`
  if (power === 'booting') return `The leader ${leader} restarted`
  if (power === 'shutting-down') return `The leader ${leader} is shutting down`
  if (!facts.isRunning(leader, 'etcd')) return `etcd stopped on the leader ${leader}`
  const etcd = facts.etcd()
  if (reachableVotes(etcd, leader) < quorumOf(etcd).needed)
    return `The majority can't reach ${leader}`
  return `The heartbeats of the leader ${leader} didn't arrive in time`
}

const stoppedMembers = (etcd: QuorumFacts): readonly string[] =>
  voters(etcd).flatMap(({ machine, role }) => (role === 'down' ? machine : []))

/** Describes why no etcd member can get a majority, while some of them don't run. */
function outageCause(facts: ClusterFacts, etcd: QuorumFacts): string {
  const { members, needed } = quorumOf(etcd)
  const down = stoppedMembers(etcd)
  const stopped = down.filter((machine) => facts.machine(machine)?.power === 'on')
  const offCount = down.length - stopped.length
  const noun = facts.machine(down[0] ?? '')?.role === 'etcd' ? 'etcd machine' : 'master'
  const all = members === 1 ? `The ${noun}` : `All ${formatCount(members, noun)}`
  const off = offCount === members ? all : `${offCount} of ${formatCount(members, noun)}`
  return formatList([
    ...(offCount > 0 ? [`${off} ${pluralize(offCount, 'is')} off`] : []),
    ...(stopped.length > 0 ? [`etcd isn't running on ${formatList(stopped)}`] : []),
    ...(members - down.length >= needed ? ["the others can't all reach each other"] : []),
  ])
}
