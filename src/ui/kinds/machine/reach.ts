import { peerFilter } from '#engine/lab/machine-roles'
import type { LinkState, MachineState } from '#engine/lab/state'
import { machinesByName } from './lookup'

/** Classifies which other machines a machine can reach over the network. */
export type Reach =
  | { readonly kind: 'all' }
  /** The machine is isolated from all other machines. */
  | { readonly kind: 'nobody' }
  /** The machine is a master that is isolated from all other masters. */
  | { readonly kind: 'no-master' }
  /** The machine has individual cut links, to machines that aren't isolated themselves. */
  | { readonly kind: 'some'; readonly cutTo: readonly string[] }

export function cutLinks(machine: MachineState): readonly string[] {
  return machine.links.filter((link) => link.state === 'cut').map((link) => link.to)
}

const ALL: Reach = { kind: 'all' }

type Isolation = 'nobody' | 'no-master'

/**
 * Caches the isolated machines, keyed weakly by the array of machines. Without this cache, calling
 * `reachOf` for each machine is quadratic: 20 ms instead of 0.4 ms for as many machines as
 * `bench:page nodes-500` has.
 */
const isolationCache = new WeakMap<
  readonly MachineState[],
  ReadonlyMap<string, Isolation> | 'no cuts'
>()

/** Returns the isolated machines, or `no cuts` in the common case that no link is cut. */
function isolatedMachines(
  machines: readonly MachineState[],
): ReadonlyMap<string, Isolation> | 'no cuts' {
  let found = isolationCache.get(machines)
  if (!found) {
    const hasCuts = machines.some((machine) => cutLinks(machine).length > 0)
    found = hasCuts ? findIsolated(machines) : 'no cuts'
    isolationCache.set(machines, found)
  }
  return found
}

/**
 * Returns a machine's connectivity. A cut link is attributed to the end that lost all its links,
 * and isn't reported for the other end. Losing all inbound or all outbound links counts as
 * isolation.
 */
export function reachOf(machine: MachineState, machines: readonly MachineState[]): Reach {
  const isolated = isolatedMachines(machines)
  if (isolated === 'no cuts') return ALL
  const kind = isolated.get(machine.id)
  if (kind) return { kind }
  const byName = machinesByName(machines)
  const cutTo = cutLinks(machine).filter((id) => {
    const other = byName.get(id)
    return other !== undefined && other.role !== 'client' && !isolated.has(id)
  })
  return cutTo.length > 0 ? { kind: 'some', cutTo } : ALL
}

/** The number of a machine's cut links, outbound and inbound, in total and to or from masters. */
interface CutCounts {
  to: number
  toMasters: number
  from: number
  fromMasters: number
}

/**
 * Finds the machines whose links to, or from, all other machines are cut, and the masters whose
 * links to, or from, all other masters are cut.
 */
function findIsolated(machines: readonly MachineState[]): ReadonlyMap<string, Isolation> {
  const byName = machinesByName(machines)
  const isPeer = peerFilter(machines)
  const tallies = new Map<string, CutCounts>()
  const tallyOf = (id: string): CutCounts => {
    const tally = tallies.get(id) ?? { to: 0, toMasters: 0, from: 0, fromMasters: 0 }
    tallies.set(id, tally)
    return tally
  }
  for (const machine of machines) {
    for (const id of new Set(cutLinks(machine))) {
      const other = byName.get(id)
      if (!other || other === machine) continue
      const [source, target] = [tallyOf(machine.id), tallyOf(id)]
      if (isPeer(other)) source.to += 1
      if (other.role === 'master') source.toMasters += 1
      if (isPeer(machine)) target.from += 1
      if (machine.role === 'master') target.fromMasters += 1
    }
  }
  const all = machines.filter(isPeer).length
  const masters = machines.filter(({ role }) => role === 'master').length
  const isolated = new Map<string, Isolation>()
  for (const [id, { to, toMasters, from, fromMasters }] of tallies) {
    const role = byName.get(id)?.role
    const others = isPeer({ role }) ? all - 1 : all
    if (others > 0 && (to === others || from === others)) isolated.set(id, 'nobody')
    else if (role === 'master' && masters > 2 && [toMasters, fromMasters].includes(masters - 1)) {
      isolated.set(id, 'no-master')
    }
  }
  return isolated
}

/**
 * Returns one slow link of a machine whose network is slow, to read the added latency from. Undefined
 * unless its links to most machines are slow, so that the peers of slow machines don't count as slow.
 */
export function slowLinkOf(
  { links }: MachineState,
  machines: readonly MachineState[],
): LinkState | undefined {
  const slow = links.filter((link) => link.state === 'slow')
  return slow.length * 2 > machines.length ? slow[0] : undefined
}
