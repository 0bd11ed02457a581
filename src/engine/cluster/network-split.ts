import type { NetworkGroups } from '../lab/commands/commands'
import type { Machine } from '../sim/machine'
import type { Simulation } from '../sim/simulation'

/**
 * A network partition between two groups of machines. The partition consists of ordinary cut links,
 * in both directions. This class also records the groups, for as long as the links match them.
 */
export class NetworkSplit {
  readonly #sim: Simulation
  #groups: readonly [readonly Machine[], readonly Machine[]] = [[], []]

  constructor(sim: Simulation) {
    this.#sim = sim
  }

  /** The names in each group, without removed machines. Undefined if the network isn't split. */
  get groups(): NetworkGroups | undefined {
    const [first = [], second = []] = this.#existing().map((group) => group.map(({ id }) => id))
    return first.length > 0 && second.length > 0 ? [first, second] : undefined
  }

  /** Replaces the present split, if there is one. Returns an error message on failure. */
  split(first: readonly Machine[], second: readonly Machine[]): string | undefined {
    const shared = first.find((machine) => second.includes(machine))
    if (shared) {
      return `"${shared.id}" is in both groups: put it in one, or in neither to let it reach both`
    }
    for (const [from, to] of this.#linksAcross()) this.#repair(from, to)
    this.#groups = [[...new Set(first)], [...new Set(second)]]
    const { links } = this.#sim
    for (const [from, to] of this.#linksAcross()) {
      links.setFault(from, to, { ...links.fault(from, to), cut: true })
    }
    return undefined
  }

  /** Repairs every cut link, whichever command cut it. Added latency and packet loss remain. */
  heal(): void {
    const { links, everyMachine } = this.#sim
    for (const { from, to } of [...links.faults()]) {
      this.#repair(everyMachine[from - 1] as Machine, everyMachine[to - 1] as Machine)
    }
    this.#groups = [[], []]
  }

  /** Takes a reconnected machine out of its group, because it now reaches both. */
  onReconnected(machine: Machine): void {
    const without = (group: readonly Machine[]) => group.filter((other) => other !== machine)
    this.#groups = [without(this.#groups[0]), without(this.#groups[1])]
  }

  /** Forgets the groups if the repaired link connects them. Their other links stay cut. */
  onLinkHealed(from: Machine, to: Machine): void {
    const isEnd = (machine: Machine) => machine === from || machine === to
    if (this.#groups.every((group) => group.some(isEnd))) this.#groups = [[], []]
  }

  #existing(): readonly (readonly Machine[])[] {
    return this.#groups.map((group) => group.filter(({ id }) => this.#sim.machine(id)))
  }

  *#linksAcross(): Iterable<readonly [Machine, Machine]> {
    const [first = [], second = []] = this.#existing()
    for (const one of first) {
      for (const other of second) {
        yield [one, other]
        yield [other, one]
      }
    }
  }

  #repair(from: Machine, to: Machine): void {
    const { links } = this.#sim
    const { cut, ...slowness } = links.fault(from, to) ?? {}
    if (cut) links.setFault(from, to, Object.keys(slowness).length > 0 ? slowness : undefined)
  }
}
