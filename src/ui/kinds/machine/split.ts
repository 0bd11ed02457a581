// Describes a network split: which machines are on each side, and whether etcd can write there.
import type { NetworkGroups } from '#engine/lab/commands/commands'
import { quorumOf, voters } from '#engine/lab/quorum'
import type { EtcdState, LabState, MachineRole, MachineState } from '#engine/lab/state'
import { formatCount, formatList } from '../../base/words'
import { machinesByName } from './lookup'
import { cutLinks } from './reach'

export interface SideVotes {
  /** For example `2 votes, 3 needed: can't write`. */
  readonly text: string
  readonly canWrite: boolean
}

/** Returns whether a split separates two machines. */
export function isAcross(split: NetworkGroups | undefined, a: string, b: string): boolean {
  const [left = [], right = []] = split ?? []
  const separates = (one: string, other: string) => left.includes(one) && right.includes(other)
  return separates(a, b) || separates(b, a)
}

const NAMES_MAX = 3

/** Describes a split: `master-1 can't reach master-2 and master-3`. A large side is only counted. */
export function splitText(split: NetworkGroups): string {
  const [left, right] = split.map((group) =>
    group.length > NAMES_MAX ? formatCount(group.length, 'machine') : formatList(group),
  )
  return `${left} can't reach ${right}`
}

/**
 * Counts the etcd votes on each side of the split. A running member in neither group counts on both
 * sides, but has only one leader. Undefined unless a group has a member.
 */
export function splitVotes(state: LabState): readonly SideVotes[] | undefined {
  const sides = state.split?.map((group) => voters(state).filter((m) => group.includes(m.machine)))
  if (!sides?.some((members) => members.length > 0)) return undefined
  const machines = machinesByName(state.machines)
  const isCut = (from: EtcdState, to: EtcdState) => {
    const machine = machines.get(from.machine)
    return machine?.power !== 'on' || from.role === 'down' || cutLinks(machine).includes(to.machine)
  }
  const connects = (a: EtcdState, b: EtcdState) => !isCut(a, b) && !isCut(b, a)
  const { needed, leader } = quorumOf(state)
  return sides.map((members) => {
    if (members.length === 0) return { text: 'no etcd member', canWrite: false }
    const votes = Math.max(
      ...members.map((a) => voters(state).filter((b) => connects(a, b)).length),
    )
    const canWrite = leader !== undefined && members.some((member) => connects(member, leader))
    const verdict = canWrite ? 'can write' : votes < needed ? "can't write" : 'no leader'
    return { text: `${formatCount(votes, 'vote')}, ${needed} needed: ${verdict}`, canWrite }
  })
}

/**
 * Suggests the groups of a split: the masters in two halves, each with half of an external etcd.
 * With fewer than two masters, it halves the workers, or else all machines that run Kubernetes.
 */
export function defaultGroups(machines: readonly MachineState[]): NetworkGroups {
  const ofRole = (wanted: MachineRole) =>
    machines.flatMap(({ id, role }) => (role === wanted ? id : []))
  const [masters, workers] = [ofRole('master'), ofRole('worker')]
  const others = workers.length > 1 ? workers : [...masters, ...workers]
  const tiers = masters.length > 1 ? [masters, ofRole('etcd')] : [others]
  const half = (tier: readonly string[]) => Math.floor(tier.length / 2)
  return [
    tiers.flatMap((tier) => tier.slice(0, half(tier))),
    tiers.flatMap((tier) => tier.slice(half(tier))),
  ]
}
