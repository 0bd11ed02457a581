// Assigns the cards of a compact map to columns, so that requests go from left to right.
import { groupBy } from '#engine/std/group-by'
import { sum } from '../layout/columns'
import { type Pair, successorsIn, traverse } from '../layout/order'

/** The ids of the cards in each column, from left to right. */
export type Columns = readonly (readonly string[])[]

/** The least gap between two cards of a column. */
export const GAP_MIN = 8
/** The least gap between two cards that a vertical wire connects. */
export const WIRED_GAP = 24
/** The height that a wire takes in a column that it only passes. */
export const LANE_HEIGHT = 7

/** Puts each card to the right of its callers, except for the wire that closes a circle. */
export function layersOf(ids: readonly string[], pairs: readonly Pair[]): Columns {
  const targets = new Set(pairs.map(([, to]) => to))
  const roots = ids.toSorted((a, b) => Number(targets.has(a)) - Number(targets.has(b)))
  const trees = traverse(roots, successorsIn(pairs))
  const sorted = trees.toReversed().flat()
  const position = new Map(sorted.map((id, index) => [id, index]))
  const forward = pairs.filter(([from, to]) => position.get(from)! < position.get(to)!)
  const after = successorsIn(forward)
  const before = successorsIn(forward.map(([from, to]) => [to, from]))
  const depths = new Map<string, number>()
  const depthsOf = (cards: readonly string[]) => cards.map((id) => depths.get(id)!)
  for (const id of sorted) depths.set(id, Math.max(-1, ...depthsOf(before(id))) + 1)
  // A card with more wires out than in moves toward its targets, which shortens the wires.
  for (const id of sorted.toReversed()) {
    if (after(id).length > before(id).length) depths.set(id, Math.min(...depthsOf(after(id))) - 1)
  }
  return [...groupBy(trees.flat(), (id) => depths.get(id)!)]
    .sort(([a], [b]) => a - b)
    .map(([, layer]) => layer)
}

/**
 * Returns two ways to get exactly `count` columns, by adding empty ones or by merging neighbors:
 * those with the fewest cards, or those with the fewest wires between them.
 */
export function mergeLayers(layers: Columns, count: number, pairs: readonly Pair[]): Columns[] {
  const next = successorsIn(pairs)
  const cards = (a: readonly string[], b: readonly string[]) => a.length + b.length
  const wires = (a: readonly string[], b: readonly string[]) =>
    a.flatMap(next).filter((id) => b.includes(id)).length + cards(a, b) / 10
  return (layers.length > count ? [cards, wires] : [cards]).map((costOf) => {
    const columns = [...layers]
    while (columns.length > count) {
      const costs = columns.slice(1).map((column, index) => costOf(columns[index]!, column))
      const index = costs.indexOf(Math.min(...costs))
      columns.splice(index, 2, [...columns[index]!, ...columns[index + 1]!])
    }
    return Array.from({ length: count }, (_, index) => columns[index] ?? [])
  })
}

export function columnIndexes(columns: Columns): ReadonlyMap<string, number> {
  return new Map(columns.flatMap((column, index) => column.map((id) => [id, index] as const)))
}

export interface Stacking {
  readonly pairs: readonly Pair[]
  heightOf(id: string): number
}

/** Returns the height that each column needs at most, with the least gaps. */
export function columnHeights(columns: Columns, { pairs, heightOf }: Stacking): readonly number[] {
  const indexes = columnIndexes(columns)
  const spans = pairs.map(([from, to]) => [indexes.get(from)!, indexes.get(to)!] as const)
  return columns.map((column, index) => {
    const lanes = spans.filter(([a, b]) => (a - index) * (b - index) < 0).length
    const inner = spans.filter(([a, b]) => a === index && b === index).length
    const wiredGaps = Math.min(inner, Math.max(0, column.length - 1)) * (WIRED_GAP - GAP_MIN)
    return sum(column.map((id) => heightOf(id) + GAP_MIN)) + lanes * LANE_HEIGHT + wiredGaps
  })
}

/**
 * Moves cards out of the columns that are higher than `room`: to the right, and then from the last
 * column to the left. Cards with few wires go first.
 */
export function spill(start: Columns, stacking: Stacking, room: number): Columns {
  const columns = start.map((column) => [...column])
  const next = successorsIn(stacking.pairs)
  const previous = successorsIn(stacking.pairs.map(([from, to]) => [to, from]))
  const cost = (id: string) => 3 * next(id).length + previous(id).length
  const relieve = (from: number, to: number) => {
    let excess = columnHeights(columns, stacking)[from]! - room
    for (const id of columns[from]!.toSorted((a, b) => cost(b) - cost(a)).reverse()) {
      if (excess <= 0 || columns[from]!.length === 1) return
      columns[from] = columns[from]!.filter((other) => other !== id)
      columns[to]!.push(id)
      excess -= stacking.heightOf(id) + GAP_MIN - previous(id).length * LANE_HEIGHT
    }
  }
  for (let index = 0; index < columns.length - 1; index += 1) relieve(index, index + 1)
  for (let index = columns.length - 1; index > 0; index -= 1) relieve(index, index - 1)
  return columns
}

/** Adds each of the cards, which have no wires, to the column that is lowest by then. */
export function fillUp(start: Columns, ids: readonly string[], stacking: Stacking): Columns {
  const columns = start.map((column) => [...column])
  const heights = [...columnHeights(start, stacking)]
  for (const id of ids) {
    const index = heights.indexOf(Math.min(...heights))
    columns[index]!.push(id)
    heights[index]! += stacking.heightOf(id) + GAP_MIN
  }
  return columns
}
