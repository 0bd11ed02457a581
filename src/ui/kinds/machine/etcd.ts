import { quorumOf, voters } from '#engine/lab/quorum'
import type { EtcdState, LabState, MachineState } from '#engine/lab/state'
import { capitalize, formatCount } from '../../base/words'
import type { Spoilers } from '../../session/teaching/spoilers'
import { hidesExplanations } from '../../session/teaching/spoilers'
import type { Mismatch } from '../kind'

/**
 * Returns the machines of etcd's voting members: dedicated etcd machines, or masters if etcd is
 * stacked.
 */
export function etcdMachines({ machines, etcd }: LabState): readonly MachineState[] {
  const dedicated = machines.filter(({ role }) => role === 'etcd')
  const hosts = dedicated.length > 0 ? dedicated : machines.filter(({ role }) => role === 'master')
  return hosts.filter(({ id }) => !etcd.some(({ machine, nonVoter }) => machine === id && nonVoter))
}

/** Returns the display noun for a machine's role, such as `etcd machine` or `load balancer`. */
export const roleWord = ({ role }: MachineState): string =>
  role === 'etcd' ? 'etcd machine' : role.replace('-', ' ')

/**
 * Formats etcd's connectivity, such as `2 of 3 members are connected` or `1 of 3 members is left`.
 */
function connectedText(alive: number, members: number): string {
  if (members === 1) return alive === 1 ? 'its only member is running' : 'its only member is down'
  const some = `${alive} of ${members} members`
  return alive > 1 ? `${some} are connected` : `${some} ${alive === 1 ? 'is' : 'are'} left`
}

/** Describes etcd's members without a machine, and the machines whose etcd isn't a member. */
export function etcdFaults(state: LabState): string[] {
  const { members, needed } = quorumOf(state)
  const withoutMachine = members - voters(state).length
  const strangers = state.etcd.filter((m) => m.nonVoter === 'not a member' && m.role !== 'down')
  return [
    ...(withoutMachine > 0
      ? [
          `etcd counts ${formatCount(withoutMachine, 'member')} that no machine runs (${needed} of ${members} needed).`,
        ]
      : []),
    ...strangers.map(({ machine }) => `etcd on ${machine} isn't a member of the others' cluster.`),
  ]
}

/**
 * Describes the fault tolerance of a number of voting members, such as `3 masters, quorum 2,
 * tolerates 1 failure`. While the page hides explanations, it only counts them.
 */
export function quorumText(spoilers: Spoilers, members: number, word = 'master'): string {
  if (hidesExplanations(spoilers)) return formatCount(members, word)
  const quorum = Math.floor(members / 2) + 1
  const spare = members - quorum
  const loss = spare === 0 ? 'no failure' : formatCount(spare, 'failure')
  return `${formatCount(members, word)}, quorum ${quorum}, tolerates ${loss}`
}

/** Describes whether the connected etcd members form a quorum, and how many more can fail. */
export function quorumSentence(members: number, alive: number): string {
  const spare = alive - Math.floor(members / 2) - 1
  const text = connectedText(alive, members)
  const subject = capitalize(text)
  if (spare < 0) return `${subject}. Without a quorum, nothing can be written.`
  if (spare === 0) return `${subject}. If another one fails, nothing can be written.`
  return `${subject}. ${spare} more can fail.`
}

/**
 * Returns a mismatch if an etcd member acts as the leader while another member leads a later term,
 * and otherwise undefined.
 */
export function etcdMismatch(
  member: EtcdState | undefined,
  members: readonly EtcdState[],
): Mismatch | undefined {
  const newer = members.find(
    (other) => other.role === 'leader' && !other.nonVoter && other.term > (member?.term ?? 0),
  )
  if (member?.role !== 'leader' || member.nonVoter || !newer) return undefined
  return {
    title: `${member.machine} is out of date`,
    reportedBy: 'Other members',
    reported: `${newer.machine} is the leader (term ${newer.term}).`,
    actual: `${member.machine} still acts as the leader (term ${member.term}), but can't commit anything.`,
  }
}

/** Returns whether all etcd members are connected and follow the same leader. */
export function isEtcdSteady(state: LabState | undefined): boolean {
  if (!state) return true
  const { leader, alive, members } = quorumOf(state)
  const follows = (member: EtcdState) => member === leader || member.leader === leader?.machine
  return alive === members && voters(state).every(follows)
}

interface EtcdRoleView {
  readonly word: string
  readonly sentence: string
  /** True if the member has no leader, so that it can't serve writes. */
  readonly isLeaderless: boolean
}

/** Describes the Raft role of a running etcd member. */
export function etcdRoleView(member: EtcdState, isDeposed: boolean): EtcdRoleView {
  const { role, term, leader, nonVoter } = member
  if (nonVoter === 'not a member') {
    const sentence = 'This etcd was removed from the cluster, or belongs to another one.'
    return { word: nonVoter, sentence, isLeaderless: true }
  }
  if (role === 'learner' && leader !== '') {
    const sentence = `This member is a learner. It copies the log from ${leader}, but doesn't vote.`
    return { word: role, sentence, isLeaderless: false }
  }
  if (role === 'leader') {
    const sentence = isDeposed
      ? `This member still acts as the leader of term ${term}, but others are in a later term.`
      : `This member is the leader in term ${term}.`
    return { word: isDeposed ? 'old leader' : 'leader', sentence, isLeaderless: false }
  }
  if (role === 'candidate') {
    const sentence = `This member is a candidate. It asks the others for their votes in term ${term}.`
    return { word: role, sentence, isLeaderless: true }
  }
  if (role === 'pre-candidate') {
    const sentence =
      'This member has no leader. As a pre-candidate, it checks whether a majority would vote for it before it starts an election.'
    return { word: 'no leader', sentence, isLeaderless: true }
  }
  return leader === ''
    ? { word: 'no leader', sentence: 'This member waits for a leader.', isLeaderless: true }
    : {
        word: role,
        sentence: `This member follows ${leader} in term ${term}.`,
        isLeaderless: false,
      }
}
