import type { Rect } from '../../base/rect'

/** A grid of small squares, one per pod, used where pods are too many for labeled cells. */
export interface FineGrid {
  readonly columns: number
  /** The distance from one pod's square to the next, in pixels. */
  readonly pitch: number
}

/**
 * The capacity of a fine grid grows by this factor, so that a small change in the pod count doesn't
 * resize the squares.
 */
const GROWTH = 1.25
const GAP_FRACTION = 0.14

/** Rounds a pod count up to the next capacity step of a fine grid. */
export function roundUpToStep(count: number): number {
  return Math.ceil(GROWTH ** Math.ceil(Math.log(count) / Math.log(GROWTH)))
}

/** Returns the grid with the fewest columns that fits `count` squares in the given area. */
export function fineGrid(width: number, height: number, count: number): FineGrid {
  const tall = Math.max(1, height)
  let columns = Math.max(1, Math.floor(Math.sqrt((count * width) / tall)))
  const rowsOf = (n: number) => Math.floor(tall / (width / n) + GAP_FRACTION)
  while (columns * rowsOf(columns) < count) columns += 1
  return { columns, pitch: width / columns }
}

/**
 * Returns the rectangle of the pod square with index `slot`, relative to the grid's top left
 * corner.
 */
export function squareAt({ columns, pitch }: FineGrid, slot: number): Rect {
  const side = pitch * (1 - GAP_FRACTION)
  const row = Math.floor(slot / columns)
  return { x: (slot % columns) * pitch, y: row * pitch, width: side, height: side }
}
