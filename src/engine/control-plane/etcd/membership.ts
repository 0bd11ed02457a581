// The members of an etcd cluster and the rules for changing them: etcd's `membership.RaftCluster`.
import { type ConfChangeSingle, type ConfState, EMPTY_CONF_STATE } from '../raft'
import type { EtcdError, Member } from './rpc'

/** The default of `--max-learners`. */
const learnersMax = 1
/** Raft's node IDs are the last 28 bits of member IDs, so that they are small integers. */
const nodeIdDigits = 7

/** The replicated list of members. */
export interface Membership {
  readonly members: readonly Member[]
  /** The IDs of former members, which can never return. */
  readonly removed: readonly string[]
}

/** A change of the membership, which is replicated as a Raft configuration change. */
export type MemberChange =
  | { readonly type: 'add'; readonly member: Member }
  | { readonly type: 'promote' | 'remove'; readonly id: string }
  | { readonly type: 'update'; readonly id: string; readonly peerUrls: readonly string[] }

export const nodeIdOf = (memberId: string): number =>
  Number.parseInt(memberId.slice(-nodeIdDigits), 16)

export const votersOf = ({ members }: Membership): readonly Member[] =>
  members.filter(({ isLearner }) => !isLearner)

export const quorumOf = (voterCount: number): number => Math.floor(voterCount / 2) + 1

/** Returns the `host:port` of a URL such as `https://192.168.0.11:2380`. */
export const addressOf = (url: string): string => url.replace(/^\w+:\/\//, '')

export const hostOf = (url: string): string => addressOf(url).replace(/:\d+$/, '')

export function confStateOf({ members }: Membership): ConfState {
  const nodeIds = (isLearner: boolean) =>
    members
      .filter((member) => member.isLearner === isLearner)
      .map(({ id }) => nodeIdOf(id))
      .sort((a, b) => a - b)
  return { ...EMPTY_CONF_STATE, voters: nodeIds(false), learners: nodeIds(true) }
}

export function toConfChange(change: MemberChange): ConfChangeSingle {
  if (change.type !== 'add') {
    const types = {
      promote: 'ConfChangeAddNode',
      remove: 'ConfChangeRemoveNode',
      update: 'ConfChangeUpdateNode',
    } as const
    return { type: types[change.type], nodeId: nodeIdOf(change.id) }
  }
  const { id, isLearner } = change.member
  return {
    type: isLearner ? 'ConfChangeAddLearnerNode' : 'ConfChangeAddNode',
    nodeId: nodeIdOf(id),
  }
}

/**
 * Returns the membership after a committed change, or the error with which every member rejects it:
 * etcd's `ValidateConfigurationChange`.
 */
export function applyMemberChange(
  membership: Membership,
  change: MemberChange,
): Membership | EtcdError {
  if (change.type === 'add') return addMember(membership, change.member)
  const { members, removed } = membership
  const member = members.find(({ id }) => id === change.id)
  if (!member) return 'member not found'
  const others = members.filter((other) => other !== member)
  const replace = (fields: Partial<Member>) => ({
    removed,
    members: members.map((other) => (other === member ? { ...member, ...fields } : other)),
  })
  if (change.type === 'update') {
    const { peerUrls } = change
    return usesAnyUrl(others, peerUrls) ? 'peer url exists' : replace({ peerUrls })
  }
  if (change.type === 'promote') {
    return member.isLearner ? replace({ isLearner: false }) : 'member not learner'
  }
  const remaining = { members: others, removed: [...removed, member.id] }
  return votersOf(remaining).length > 0 ? remaining : 'not enough started members'
}

function addMember({ members, removed }: Membership, member: Member): Membership | EtcdError {
  const nodeId = nodeIdOf(member.id)
  const takenIds = ['0', ...removed, ...members.map(({ id }) => id)]
  if (usesAnyUrl(members, member.peerUrls)) return 'peer url exists'
  if (takenIds.some((id) => nodeIdOf(id) === nodeId)) return 'member exists'
  const learnerCount = members.filter(({ isLearner }) => isLearner).length
  if (member.isLearner && learnerCount >= learnersMax) return 'too many learners'
  return { members: [...members, member], removed }
}

function usesAnyUrl(members: readonly Member[], urls: readonly string[]): boolean {
  return members.some(({ peerUrls }) => peerUrls.some((url) => urls.includes(url)))
}

/**
 * Checks that a change leaves the cluster with a working quorum, as `--strict-reconfig-check` does.
 * `connectedFor` holds the IDs of the members that respond, each with whether it has been connected
 * for long enough. Undefined if the change may be proposed.
 */
export function checkReconfiguration(
  membership: Membership,
  change: MemberChange,
  connectedFor: ReadonlyMap<string, 'briefly' | 'steadily'>,
): EtcdError | undefined {
  const voters = votersOf(membership)
  const countStarted = (members: readonly Member[]) => members.filter(({ name }) => name).length
  const healthyCount = voters.filter(({ id }) => connectedFor.get(id) === 'steadily').length
  const largerQuorum = quorumOf(voters.length + 1)
  if (change.type === 'add') {
    const isReady =
      change.member.isLearner || voters.length === 1 || countStarted(voters) >= largerQuorum
    if (!isReady) return 'not enough started members'
    return healthyCount < voters.length ? 'unhealthy' : undefined
  }
  if (change.type === 'promote') {
    return countStarted(voters) + 1 < largerQuorum ? 'not enough started members' : undefined
  }
  const others = voters.filter(({ id }) => id !== change.id)
  if (change.type === 'update' || others.length === voters.length) return undefined
  if (countStarted(others) < quorumOf(others.length)) return 'not enough started members'
  if (!connectedFor.has(change.id)) return undefined
  return healthyCount - 1 < quorumOf(others.length) ? 'unhealthy' : undefined
}
