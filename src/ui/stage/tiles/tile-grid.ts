import type { Rect } from '../../base/rect'
import type { FrameSize } from '../surface/surface-geometry'

/** The grid of tiles in an overview, in screen pixels from its top left corner. */
export interface TileGrid {
  readonly columns: number
  readonly width: number
  readonly height: number
  /** True if tiles have a single line, because two-line tiles would not all fit in the viewport. */
  readonly isDense: boolean
  /** The total height of the grid: all rows, the summary line above them and the space below. */
  readonly length: number
}

const MARGIN = 14
const GAP = 8
/** The height of the summary line above the tiles. */
const HEAD = 34
/**
 * The space below the last row of tiles, which keeps it clear of the buttons in the stage's corner.
 */
const FOOT = 64
const ROOMY = { width: 196, height: 60 }
const DENSE = { width: 156, height: 32 }
const WIDTH_MAX = 300

/**
 * Returns a grid of large tiles if they all fit in the viewport, and otherwise a grid of the
 * smallest readable tiles.
 */
export function tileGrid(count: number, { width, height, typeScale }: FrameSize): TileGrid {
  const roomy = gridOf(count, width, { ...ROOMY, typeScale })
  if (roomy.length <= height) return { ...roomy, isDense: false }
  return { ...gridOf(count, width, { ...DENSE, typeScale }), isDense: true }
}

function gridOf(
  count: number,
  frameWidth: number,
  minSize: { readonly width: number; readonly height: number; readonly typeScale: number },
): Omit<TileGrid, 'isDense'> {
  const { typeScale } = minSize
  const inner = frameWidth - 2 * MARGIN
  const columns = Math.max(1, Math.floor((inner + GAP) / (minSize.width * typeScale + GAP)))
  const width = Math.min(WIDTH_MAX * typeScale, (inner + GAP) / columns - GAP)
  const height = minSize.height * typeScale
  const rows = Math.ceil(count / columns)
  return { columns, width, height, length: HEAD * typeScale + rows * (height + GAP) + FOOT }
}

export function tileRect(
  { columns, width, height }: TileGrid,
  index: number,
  typeScale: number,
): Rect {
  return {
    x: MARGIN + (index % columns) * (width + GAP),
    y: HEAD * typeScale + Math.floor(index / columns) * (height + GAP),
    width,
    height,
  }
}
