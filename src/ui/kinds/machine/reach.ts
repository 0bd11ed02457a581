import type { LinkState, MachineState } from '../../../lab/state'
import { machinesByName } from './lookup'

/** Whom a machine can still talk to. */
export type Reach =
  | { readonly kind: 'all' }
  /** Nobody at all. */
  | { readonly kind: 'nobody' }
  /** A master that no other master hears. */
  | { readonly kind: 'no-master' }
  /** Single wires to machines that are not themselves cut off. */
  | { readonly kind: 'some'; readonly cutTo: readonly string[] }

export function cutLinks(machine: MachineState): readonly string[] {
  return machine.links.filter((link) => link.state === 'cut').map((link) => link.to)
}

const ALL: Reach = { kind: 'all' }

type Alone = 'nobody' | 'no-master'

const known = new WeakMap<readonly MachineState[], ReadonlyMap<string, Alone> | 'no cuts'>()

/** Who is cut off, found once for all machines: thousands ask, and most of the time no wire is cut. */
function aloneAmong(machines: readonly MachineState[]): ReadonlyMap<string, Alone> | 'no cuts' {
  let found = known.get(machines)
  if (!found) {
    const hasCuts = machines.some((machine) => cutLinks(machine).length > 0)
    found = hasCuts ? findAlone(machines) : 'no cuts'
    known.set(machines, found)
  }
  return found
}

/**
 * A cut wire has two ends, and the one to blame is the machine that lost all of its wires: the
 * others are not marked for it. Who hears nobody is as alone as who is heard by nobody.
 */
export function reachOf(machine: MachineState, machines: readonly MachineState[]): Reach {
  const alone = aloneAmong(machines)
  if (alone === 'no cuts') return ALL
  const kind = alone.get(machine.id)
  if (kind) return { kind }
  const byName = machinesByName(machines)
  const cutTo = cutLinks(machine).filter((id) => {
    const other = byName.get(id)
    return other !== undefined && other.role !== 'client' && !alone.has(id)
  })
  return cutTo.length > 0 ? { kind: 'some', cutTo } : ALL
}

/** Cut wires of one machine: to others and from them, and of these how many are masters'. */
interface Tally {
  to: number
  toMasters: number
  from: number
  fromMasters: number
}

/** Alone is who gets nothing to any other machine, or from any; or of masters, to or from the others. */
function findAlone(machines: readonly MachineState[]): ReadonlyMap<string, Alone> {
  const byName = machinesByName(machines)
  const tallies = new Map<string, Tally>()
  const tallyOf = (id: string): Tally => {
    const tally = tallies.get(id) ?? { to: 0, toMasters: 0, from: 0, fromMasters: 0 }
    tallies.set(id, tally)
    return tally
  }
  for (const machine of machines) {
    for (const id of new Set(cutLinks(machine))) {
      const other = byName.get(id)
      if (!other || other === machine) continue
      const [own, its] = [tallyOf(machine.id), tallyOf(id)]
      if (other.role !== 'client') own.to += 1
      if (other.role === 'master') own.toMasters += 1
      if (machine.role !== 'client') its.from += 1
      if (machine.role === 'master') its.fromMasters += 1
    }
  }
  const all = machines.filter(({ role }) => role !== 'client').length
  const masters = machines.filter(({ role }) => role === 'master').length
  const alone = new Map<string, Alone>()
  for (const [id, { to, toMasters, from, fromMasters }] of tallies) {
    const role = byName.get(id)?.role
    const others = role === 'client' ? all : all - 1
    if (others > 0 && (to === others || from === others)) alone.set(id, 'nobody')
    else if (role === 'master' && masters > 2 && [toMasters, fromMasters].includes(masters - 1)) {
      alone.set(id, 'no-master')
    }
  }
  return alone
}

/** A machine is slow when most of its own wires are: the others' ends are not blamed. */
export function hasSlowWires(machine: MachineState): boolean {
  return slownessOf(machine) !== undefined
}

/** One of the wires of a slow machine, for how slow they are. */
export function slownessOf({ links }: MachineState): LinkState | undefined {
  const slow = links.filter((link) => link.state === 'slow')
  return slow.length > 1 ? slow[0] : undefined
}

const balancers = new WeakMap<readonly MachineState[], readonly MachineState[]>()

function balancersAmong(machines: readonly MachineState[]): readonly MachineState[] {
  const found = balancers.get(machines) ?? machines.filter((m) => m.role === 'load-balancer')
  balancers.set(machines, found)
  return found
}

/**
 * Whether the kubelet of a machine gets word to the API servers and back: all of them are behind
 * the load balancer.
 */
export function reachesApi(machine: MachineState, machines: readonly MachineState[]): boolean {
  const all = balancersAmong(machines)
  const isOpen = (balancer: MachineState) =>
    balancer.power === 'on' &&
    !cutLinks(machine).includes(balancer.id) &&
    !cutLinks(balancer).includes(machine.id)
  return all.length === 0 || all.some(isOpen)
}
