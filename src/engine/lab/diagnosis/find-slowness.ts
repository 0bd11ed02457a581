// Which machines are slow, from the real state of their links and disks.

import { isCutBetween, type QuorumFacts, quorumOf, voters } from '../quorum'
import type { EtcdState, MachineState } from '../state'
import { hasGrade, type Slowness } from './slowness'

type ByMachine = ReadonlyMap<string, Slowness>

const slowLinksOf = ({ links }: MachineState) =>
  links.filter((link) => link.extraLatencyMicros || link.lossPermille)

/** Returns the slow machines that are on. A link counts for the end that has more slow links. */
export function slownessOf(machines: readonly MachineState[]): ByMachine {
  const counts = new Map(machines.map((one) => [one.id, slowLinksOf(one).length]))
  const countOf = (id: string) => counts.get(id) ?? Number.MAX_SAFE_INTEGER
  const found = new Map<string, Slowness>()
  for (const machine of machines) {
    const { id, power, diskLatencyMicros } = machine
    const [link] = slowLinksOf(machine)
      .filter(({ to }) => countOf(to) <= countOf(id))
      .sort((a, b) => countOf(a.to) - countOf(b.to))
    const { extraLatencyMicros, lossPermille } = link ?? {}
    if (power === 'on' && (link || diskLatencyMicros))
      found.set(id, { extraLatencyMicros, lossPermille, diskLatencyMicros })
  }
  return found
}

/** Keeps what can make requests time out. Only etcd waits for its disk. */
export function severeParts(all: ByMachine, etcd: readonly EtcdState[]): ByMachine {
  const found = new Map<string, Slowness>()
  for (const [id, { diskLatencyMicros, ...network }] of all) {
    const disk = etcd.some(({ machine }) => machine === id) ? { diskLatencyMicros } : {}
    const severe = [network, disk].filter((part) => hasGrade(part, 'severe'))
    if (severe[0]) found.set(id, { ...severe[0], ...severe[1] })
  }
  return found
}

/** Returns the machines that are too slow for the control plane, and that it can't do without. */
export function controlPlaneBlockers(state: QuorumFacts, severe: ByMachine): readonly string[] {
  const isTooSlow = (id: string) => hasGrade(severe.get(id), 'disabling')
  const { leader, needed } = quorumOf(state)
  const members = voters(state).flatMap(({ machine, role }) => (role === 'down' ? [] : machine))
  const fast = members.filter((id) => !isTooSlow(id))
  const votesOf = (id: string) => fast.filter((other) => !isCutBetween(state, id, other)).length
  const tiers = ['master', 'load-balancer'].map((role) =>
    state.machines.filter((one) => one.role === role && one.power === 'on').map(({ id }) => id),
  )
  return [
    ...(fast.some((id) => votesOf(id) >= needed) ? [leader?.machine ?? ''] : members),
    ...tiers.filter((ids) => ids.every(isTooSlow)).flat(),
  ].filter(isTooSlow)
}
