// Groups etcd's members into the sides of a partition, and counts each side against the majority.

import type { RaftMember } from '../../../../lab/inspections/store-inspection'
import type { MachineState } from '../../../../lab/state'
import { formatCount } from '../../../base/words'
import { slowLinkOf } from '../../../kinds/machine/reach'

export interface PartitionSide {
  readonly members: readonly RaftMember[]
  /** The number of votes or pre-votes during a campaign, and otherwise of connected voters. */
  readonly count: number
  readonly counted: 'vote' | 'pre-vote' | 'member'
  readonly tone: 'green' | 'amber' | 'red'
  readonly verdict: string
}

export function majorityOf(members: readonly RaftMember[]) {
  const voters = members.filter(({ nonVoter }) => !nonVoter).length
  return { voters, needed: Math.floor(voters / 2) + 1 }
}

/** `machines` is the source of the cut links. Without any, all members are on one side. */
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
    const connected = Math.max(0, ...voting.map((a) => voting.filter((b) => isLinked(a, b)).length))
    sides.push({ members, ...tally(all, voting, connected) })
  }
  return sides
}

function tally(
  all: readonly RaftMember[],
  voting: readonly RaftMember[],
  connected: number,
): Omit<PartitionSide, 'members'> {
  const { needed } = majorityOf(all)
  const [leader, candidate, preCandidate] = ['leader', 'candidate', 'pre-candidate'].map(
    (role) =>
      voting
        .filter((member) => member.role === role)
        .sort((a, b) => b.term - a.term || b.grantedBy.length - a.grantedBy.length)[0],
  )
  const campaign = leader ? undefined : (candidate ?? preCandidate)
  const counted = campaign ? (candidate ? 'vote' : 'pre-vote') : 'member'
  const count = campaign?.grantedBy.length ?? connected
  if (connected < needed) return { count, counted, tone: 'red', verdict: 'No quorum' }
  if (!leader)
    return { count, counted, tone: 'amber', verdict: campaign ? 'Election' : 'No leader' }
  return { count, counted, tone: 'green', verdict: 'Quorum' }
}

/** Describes how the leader was elected. Undefined without one, or if its voters have since moved on. */
export function electionText(members: readonly RaftMember[]): string | undefined {
  const [leader] = members
    .filter(({ role, nonVoter }) => role === 'leader' && !nonVoter)
    .sort((a, b) => b.term - a.term)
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
