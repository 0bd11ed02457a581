import type { EtcdState, LabState, MachineState } from '../../../lab/state'
import { counted } from '../../base/words'
import type { Mismatch } from '../kind'
import { machinesByName } from './lookup'

export interface QuorumView {
  readonly members: number
  /** The most that run and are connected: a quorum must be among them. */
  readonly alive: number
  readonly needed: number
  readonly leader?: EtcdState
  readonly term: number
}

/** The machines with etcd members: those that hold nothing else, or the masters. */
export function etcdMachines({ machines }: LabState): readonly MachineState[] {
  const own = machines.filter(({ role }) => role === 'etcd')
  return own.length > 0 ? own : machines.filter(({ role }) => role === 'master')
}

/** What several machines of a role are called: `etcd machine`. */
export const roleWord = ({ role }: MachineState): string =>
  role === 'etcd' ? 'etcd machine' : role.replace('-', ' ')

/** How etcd stands, as its members really are. A leader without a quorum does not count. */
export function quorumView(state: LabState): QuorumView {
  const machines = machinesByName(state.machines)
  const running = state.etcd.filter(
    (m) => m.role !== 'down' && machines.get(m.machine)?.power === 'on',
  )
  const isCut = (from: string, to: string) =>
    machines.get(from)?.links.some((link) => link.to === to && link.state === 'cut') === true
  const connected = (one: EtcdState) =>
    running.filter(({ machine: b }) => !isCut(one.machine, b) && !isCut(b, one.machine)).length
  const needed = Math.floor(state.etcd.length / 2) + 1
  const leaders = running
    .filter((m) => m.role === 'leader' && connected(m) >= needed)
    .sort((a, b) => b.term - a.term)
  return {
    members: state.etcd.length,
    alive: Math.max(0, ...running.map(connected)),
    needed,
    leader: leaders[0],
    term: running.reduce((max, m) => Math.max(max, m.term), 0),
  }
}

/** `2 of 3 members are connected`, `1 of 3 members is left`. */
export function connectedText(alive: number, members: number): string {
  if (members === 1) return alive === 1 ? 'its only member is running' : 'its only member is down'
  const some = `${alive} of ${members} members`
  return alive > 1 ? `${some} are connected` : `${some} ${alive === 1 ? 'is' : 'are'} left`
}

/** Whether enough members of etcd are connected for anything to be written. */
export function canWrite(state: LabState): boolean {
  const { alive, needed } = quorumView(state)
  return alive >= needed
}

/** `3 masters, quorum 2, tolerates 1 failure`: what a number of voting members stands for. */
export function quorumText(members: number, word = 'master'): string {
  const quorum = Math.floor(members / 2) + 1
  const spare = members - quorum
  const loss = spare === 0 ? 'no failure' : counted(spare, 'failure')
  return `${counted(members, word)}, quorum ${quorum}, tolerates ${loss}`
}

/** Whether the members that are connected make a quorum, in a sentence. */
export function quorumSentence(members: number, alive: number): string {
  const spare = alive - Math.floor(members / 2) - 1
  const text = connectedText(alive, members)
  const who = text.charAt(0).toUpperCase() + text.slice(1)
  if (spare < 0) return `${who}. Without a quorum, nothing can be written.`
  if (spare === 0) return `${who}. If another one fails, nothing can be written.`
  return `${who}. ${spare} more can fail.`
}

/** A member that acts as the leader while others have a leader of a later term. */
export function etcdMismatch(
  member: EtcdState | undefined,
  members: readonly EtcdState[],
): Mismatch | undefined {
  const newer = members.find((other) => other.role === 'leader' && other.term > (member?.term ?? 0))
  if (member?.role !== 'leader' || !newer) return undefined
  return {
    title: `${member.machine} is out of date`,
    who: 'Other members',
    reported: `${newer.machine} is the leader (term ${newer.term}).`,
    actual: `${member.machine} still acts as the leader (term ${member.term}), but can't commit anything.`,
  }
}
