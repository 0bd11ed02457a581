// Groups etcd's members into the sides of a partition, and counts each side against the majority.

import type { RaftMember } from '#engine/lab/inspections/store-inspection'
import type { MachineState } from '#engine/lab/state'
import { formatCount } from '../../../base/words'
import { slowLinkOf } from '../../../kinds/machine/reach'

export interface PartitionSide {
  readonly members: readonly RaftMember[]
  /** The largest number of running voters that any member of this side can reach, including itself. */
  readonly connected: number
  readonly tone: 'green' | 'amber' | 'red'
  /** Whether the side has a quorum, and what that means for writes. */
  readonly verdict: string
  /** The leader, or the state of the election. */
  readonly leadership: string
  /** Whether this side has a leader that is connected to a majority. */
  readonly hasLeader?: boolean
  /** The votes or pre-votes of the best candidate. Undefined unless an election can succeed. */
  readonly votes?: number
}

export function majorityOf(members: readonly RaftMember[]) {
  const voters = members.filter(({ nonVoter }) => !nonVoter).length
  return { voters, needed: Math.floor(voters / 2) + 1 }
}

/** Splits the members into the sides of a network partition, by the cut links of `machines`. Without any, into one. */
export function sidesOf(
  all: readonly RaftMember[],
  machines: readonly MachineState[],
): PartitionSide[] {
  const isCut = (from: RaftMember, { machine }: RaftMember) =>
    machines
      .find(({ id }) => id === from.machine)
      ?.links.some(({ to, state }) => to === machine && state === 'cut')
  const isLinked = (a: RaftMember, b: RaftMember) => !isCut(a, b) && !isCut(b, a)
  const sides: PartitionSide[] = []
  for (const first of all) {
    if (sides.some(({ members }) => members.includes(first))) continue
    const reached = new Set([first])
    for (const member of reached) {
      // A member that is down doesn't join two sides.
      const next = all.filter(
        (other) => isLinked(member, other) && !sides.some(({ members }) => members.includes(other)),
      )
      const running = next.find(({ role }) => role !== 'down')
      if (member.role !== 'down' || !running) for (const other of next) reached.add(other)
      else if (member === first) reached.add(running)
    }
    const members = all.filter((member) => reached.has(member))
    const voting = members.filter(({ role, nonVoter }) => role !== 'down' && !nonVoter)
    const reachOf = (a: RaftMember) => voting.filter((b) => isLinked(a, b)).length
    const connected = Math.max(0, ...voting.map(reachOf))
    const { needed } = majorityOf(all)
    const electable = voting.filter((member) => reachOf(member) >= needed)
    sides.push({ members, connected, ...tally(voting, electable) })
  }
  return sides
}

/** Of the voters with this role, returns the one with the highest term. The number of votes breaks a tie. */
function foremost(members: readonly RaftMember[], role: RaftMember['role']) {
  return members
    .filter((member) => member.role === role && !member.nonVoter)
    .sort((a, b) => b.term - a.term || b.grantedBy.length - a.grantedBy.length)[0]
}

/** `electable` are the members of `voting` that are connected to a majority. */
function tally(
  voting: readonly RaftMember[],
  electable: readonly RaftMember[],
): Omit<PartitionSide, 'members' | 'connected'> {
  if (electable.length === 0) {
    const stale = foremost(voting, 'leader')
    const leadership = stale
      ? `${stale.machine} leads, but can't commit`
      : 'No leader can be elected'
    return { tone: 'red', verdict: 'No quorum: writes fail', leadership }
  }
  const leader = foremost(electable, 'leader')
  if (leader) {
    const leading = { leadership: `${leader.machine} leads`, hasLeader: true }
    return leader.isOutOfSpace
      ? { ...leading, tone: 'red', verdict: 'Quorum, but etcd is full' }
      : { ...leading, tone: 'green', verdict: 'Quorum: writes work' }
  }
  const candidate = foremost(electable, 'candidate') ?? foremost(electable, 'pre-candidate')
  if (!candidate)
    return { tone: 'amber', verdict: 'Quorum, but writes wait', leadership: 'An election is due' }
  const votes = candidate.grantedBy.length
  const count = formatCount(votes, candidate.role === 'candidate' ? 'vote' : 'trial vote')
  const leadership = `${candidate.machine} has ${count}`
  return { tone: 'amber', verdict: 'Election: writes wait', leadership, votes }
}

/** Describes how the leader was elected. Undefined without a leader, or if its voters are now in a later term. */
export function electionText(members: readonly RaftMember[]): string | undefined {
  const leader = foremost(members, 'leader')
  if (!leader) return undefined
  const { length } = members.filter(
    ({ term, votedFor }) => term === leader.term && votedFor === leader.machine,
  )
  if (length < majorityOf(members).needed) return undefined
  return `${leader.machine} won term ${leader.term} with ${formatCount(length, 'vote')}`
}

/** Describes what delays a member's confirmations. Undefined if nothing does. */
export function delayText(
  machine: MachineState,
  machines: readonly MachineState[],
): string | undefined {
  if (machine.diskLatencyMicros) return 'slow disk'
  return slowLinkOf(machine, machines) && 'slow links'
}
