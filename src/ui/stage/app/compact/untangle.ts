// Orders each column so that few wires cross: the middle step of Sugiyama's layered layout.
import { sum } from '../layout/columns'
import { neighborsIn, type Pair } from '../layout/order'
import { type Columns, columnIndexes } from './layers'

const SWEEPS = 6
/** The most pairs of wire segments that the search compares. It then keeps the best order so far. */
const COMPARISONS_MAX = 1_500_000

export interface Untangled {
  /** The ids in each column, from top to bottom: cards, and a placeholder (a lane) for each wire that crosses it. */
  readonly columns: Columns
  /** Each wire's stops: its first card, its lane in each column that it passes, and its last card. */
  readonly routes: readonly (readonly string[])[]
}

export const stepsOf = (route: readonly string[]): readonly Pair[] =>
  route.slice(1).map((stop, index) => [route[index]!, stop])

/** `first` is a card that should be at the top of its column. */
export function untangle(cards: Columns, pairs: readonly Pair[], first = ''): Untangled {
  const cardIndexes = columnIndexes(cards)
  const columns = cards.map((column) => [...column])
  const routes = pairs.map(([from, to], wire) => {
    const [start, end] = [cardIndexes.get(from)!, cardIndexes.get(to)!]
    const lanes = Array.from({ length: Math.abs(end - start) - 1 }, (_, passed) => {
      const lane = `lane ${wire} ${passed}`
      columns[start + (passed + 1) * Math.sign(end - start)]!.push(lane)
      return lane
    })
    return [from, ...lanes, to]
  })
  return { columns: new Search(columns, routes.flatMap(stepsOf), first).run(), routes }
}

class Search {
  readonly #columns: (readonly string[])[]
  readonly #indexes: ReadonlyMap<string, number>
  readonly #neighbors: (id: string) => readonly string[]
  readonly #ranks = new Map<string, number>()
  /** The wire segments between each column and the next, whichever way their requests go. */
  readonly #across: readonly (readonly Pair[])[]
  /** The wires within each column. */
  readonly #within: readonly (readonly Pair[])[]
  readonly #first: string
  #comparisons = 0

  constructor(columns: Columns, steps: readonly Pair[], first: string) {
    this.#columns = [...columns]
    this.#first = first
    this.#indexes = columnIndexes(columns)
    this.#neighbors = neighborsIn(steps)
    const between = (all: readonly Pair[], left: number, right: number) =>
      all.filter(([a, b]) => this.#indexes.get(a) === left && this.#indexes.get(b) === right)
    const bothWays = [...steps, ...steps.map(([a, b]): Pair => [b, a])]
    this.#across = columns.map((_, index) => between(bothWays, index, index + 1))
    this.#within = columns.map((_, index) => between(steps, index, index))
    for (const [index, column] of columns.entries()) this.#setOrder(index, column)
  }

  run(): Columns {
    const indexes = [...this.#columns.keys()]
    let best = { cost: Number.POSITIVE_INFINITY, columns: this.#columns }
    for (let sweep = 0; sweep < SWEEPS && this.#comparisons < COMPARISONS_MAX; sweep += 1) {
      const side = sweep % 2 === 0 ? -1 : 1
      const order = side < 0 ? indexes : indexes.toReversed()
      for (const index of order) this.#sortByNeighbors(index, side)
      for (const index of order) this.#sift(index)
      const cost = sum(indexes.map((index) => this.#crossings(index) + this.#detours(index)))
      if (cost < best.cost) best = { cost, columns: [...this.#columns] }
    }
    return best.columns
  }

  #setOrder(index: number, order: readonly string[]): void {
    this.#columns[index] = order
    for (const [rank, id] of order.entries()) this.#ranks.set(id, rank)
  }

  /** Sorts by the mean rank of the neighbors on one side. An item without any keeps its rank. */
  #sortByNeighbors(index: number, side: number): void {
    const column = this.#columns[index]!
    const means = new Map<string, number>()
    for (const id of column) {
      const others = this.#neighbors(id).filter((one) => this.#indexes.get(one) === index + side)
      if (others.length === 0) continue
      means.set(id, sum(others.map((other) => this.#ranks.get(other)!)) / others.length)
    }
    const sorted = [...means.keys()].sort((a, b) => means.get(a)! - means.get(b)!)
    const order = column.map((id) => (means.has(id) ? sorted.shift()! : id))
    this.#setOrder(index, order)
  }

  /** Moves each item of a column to the rank at which the cost is least. */
  #sift(index: number): void {
    const costOf = (order: readonly string[]) => {
      this.#setOrder(index, order)
      this.#comparisons += order.length
      return this.#crossings(index - 1) + this.#crossings(index) + this.#detours(index)
    }
    let best = { order: this.#columns[index]!, cost: costOf(this.#columns[index]!) }
    for (const id of best.order) {
      const others = best.order.filter((other) => other !== id)
      for (let rank = 0; rank <= others.length; rank += 1) {
        if (best.cost === 0 || this.#comparisons >= COMPARISONS_MAX) break
        const order = others.toSpliced(rank, 0, id)
        const cost = costOf(order)
        if (cost < best.cost) best = { order, cost }
      }
    }
    this.#setOrder(index, best.order)
  }

  #ranksOf(steps: readonly Pair[] = []) {
    return steps.map(([a, b]) => [this.#ranks.get(a)!, this.#ranks.get(b)!] as const)
  }

  /** Counts the crossings between a column and the next one. */
  #crossings(index: number): number {
    const steps = this.#ranksOf(this.#across[index])
    this.#comparisons += steps.length ** 2
    let count = 0
    for (const a of steps) for (const b of steps) if (a[0] < b[0] && a[1] > b[1]) count += 1
    return count
  }

  /** Returns a penalty for the wires within a column, which is least if each leads to the card directly below. */
  #detours(index: number): number {
    const wires = this.#ranksOf(this.#within[index])
    const costs = wires.map(([from, to]) => 2 * (Math.abs(to - from) - 1) + (to < from ? 0.5 : 0))
    return sum(costs) + (this.#columns[index]!.indexOf(this.#first) > 0 ? 1.5 : 0)
  }
}
