// Whether etcd has a quorum, from the real state of its members and their links.

import type { EtcdState, LabState } from './state'

export type QuorumFacts = Pick<LabState, 'machines' | 'etcd' | 'etcdVoterCount'>

export interface Quorum {
  readonly members: number
  /** The most running members that one member is connected to, counting itself. */
  readonly alive: number
  readonly needed: number
  readonly holds: boolean
  /** Undefined if there is no leader that a majority can reach. */
  readonly leader: EtcdState | undefined
  readonly term: number
}

/** Returns the etcd members that count for the quorum. */
export const voters = ({ etcd }: Pick<LabState, 'etcd'>): readonly EtcdState[] =>
  etcd.filter(({ nonVoter }) => !nonVoter)

/** Whether the link between two machines is cut in either direction. */
export function isCutBetween(
  { machines }: Pick<LabState, 'machines'>,
  a: string,
  b: string,
): boolean {
  const isCut = (from: string, to: string) =>
    machines
      .find(({ id }) => id === from)
      ?.links.some((link) => link.to === to && link.state === 'cut') === true
  return isCut(a, b) || isCut(b, a)
}

const runningVoters = (state: QuorumFacts) => voters(state).filter(({ role }) => role !== 'down')

/** Counts the running voters that are connected to a machine in both directions, with its own. */
export function reachableVotes(state: QuorumFacts, id: string): number {
  return runningVoters(state).filter(({ machine }) => !isCutBetween(state, id, machine)).length
}

export function quorumOf(state: QuorumFacts): Quorum {
  const members = state.etcdVoterCount ?? state.etcd.length
  const needed = Math.floor(members / 2) + 1
  const running = runningVoters(state)
  const votesOf = ({ machine }: EtcdState) => reachableVotes(state, machine)
  const alive = Math.max(0, ...running.map(votesOf))
  const [leader] = running
    .filter((member) => member.role === 'leader' && votesOf(member) >= needed)
    .sort((a, b) => b.term - a.term)
  const term = Math.max(0, ...running.map((member) => member.term))
  return { members, alive, needed, holds: alive >= needed, leader, term }
}
