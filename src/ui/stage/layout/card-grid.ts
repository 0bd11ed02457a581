/** The minimum size of a card, in stage pixels. */
export interface CardSize {
  readonly width: number
  readonly height: number
}

export interface GridShape {
  readonly columns: number
  readonly rows: number
}

const COLUMNS_MAX = 64
/** A grid shape must improve the scale by more than this to replace a shape with more columns. */
const MIN_SCALE_GAIN = 0.001

/**
 * Tries all useful column counts for master and worker cards, and returns the layout that shows
 * them largest.
 */
export function chooseShape<P extends { readonly scale: number }>(
  masters: number,
  workers: number,
  planOf: (masterColumns: number, workers: GridShape) => P,
): P {
  let best: P | undefined
  const shapes = evenColumns(workers)
  for (const masterColumns of evenColumns(masters)) {
    for (const columns of shapes) {
      const plan = planOf(masterColumns, { columns, rows: Math.ceil(workers / columns) })
      if (!best || plan.scale > best.scale + MIN_SCALE_GAIN) best = plan
    }
  }
  return best!
}

/**
 * Returns the useful column counts for `count` cards, largest first. Skips a count if fewer columns
 * would need the same number of rows.
 */
function evenColumns(count: number): readonly number[] {
  const columns: number[] = []
  for (let c = Math.min(count, COLUMNS_MAX); c >= 1; c -= 1) {
    if (Math.ceil(count / Math.ceil(count / c)) === c) columns.push(c)
  }
  return columns
}
