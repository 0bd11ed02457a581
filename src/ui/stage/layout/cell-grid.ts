// Divides a card into the cells of its pods. The fewer pods it has, the larger their cells.

import type { Rect } from '../../base/rect'
import { centre } from '../../base/rect'
import type { FineGrid } from './fine-grid'
import { fineGrid, roundUpToStep } from './fine-grid'
import { CARD_PADDING, clamp, heightOfLines, MASTER_LINE, POD_ROW_GAP } from './sizes'
import type { StageLayout } from './stage-layout'

/**
 * - `tile`: the cube above the name and the status.
 * - `card`: the cube beside the name and the status.
 * - `line`: all three in one line.
 * - `cube`: only the cube.
 * - `tall`: a stack that fills its share of the card with a small cube per pod.
 */
export type CellSize = 'tall' | 'tile' | 'card' | 'line' | 'cube'
type PodSize = Exclude<CellSize, 'tall'>

/** A grid of equally sized pod cells, filled row by row from the top left corner. */
export interface CellGrid extends Rect {
  readonly size: CellSize
  readonly columns: number
  readonly rows: number
  /** The factor by which the content of each cell, and the gaps, are enlarged. */
  readonly scale: number
  /**
   * The grid inside a tall cell, with one square per stacked pod. Squares have the same size on all
   * cards. Undefined for other cell sizes.
   */
  readonly squares?: FineGrid
}

type Size = Pick<Rect, 'width' | 'height'>

const SIZES: { readonly [size in PodSize]: { readonly min: Size; readonly max: Size } } = {
  tile: { min: { width: 72, height: 72 }, max: { width: 114, height: 108 } },
  card: { min: { width: 100, height: 34 }, max: { width: 240, height: 44 } },
  line: { min: { width: 80, height: 22 }, max: { width: 240, height: 26 } },
  cube: { min: { width: 20, height: 20 }, max: { width: 34, height: 34 } },
}
/** The minimum size of a tall cell: one line of text and one row of cubes. */
const TALL: Size = { width: 124, height: 62 }

/** The minimum width of a one-line cell that shows the pod's cube icon and the random suffix of its name. */
const NAMED_WIDTH_MIN = 74

export const CELL_GAP = 6

/** Returns the form of a pod's cell that suits a given width and height, for cells that aren't part of a grid. */
export function cellSizeOf({ width, height }: Size): PodSize {
  if (width < NAMED_WIDTH_MIN) return 'cube'
  return height >= SIZES.card.min.height && width >= SIZES.card.min.width ? 'card' : 'line'
}

/** Returns the part of a worker card that holds its pods. */
export function workerBody(layout: StageLayout, id: string): Rect {
  const card = layout.machines.get(id)!
  return {
    x: card.x + CARD_PADDING,
    y: card.y + layout.workerHead,
    width: card.width - 2 * CARD_PADDING,
    height: card.height - layout.workerHead - layout.workerFoot,
  }
}

export const gridCapacity = ({ columns, rows }: CellGrid): number => columns * rows

export function cellRect({ x, y, columns, width, height, scale }: CellGrid, slot: number): Rect {
  return {
    x: x + (slot % columns) * (width + CELL_GAP * scale),
    y: y + Math.floor(slot / columns) * (height + POD_ROW_GAP * scale),
    width,
    height,
  }
}

const countIn = (length: number, cell: number, gap: number) =>
  Math.floor((length + gap) / (cell + gap) + 0.001)
const shareOf = (length: number, count: number, gap: number) => (length + gap) / count - gap

/** Returns the grid of cells of one size that fills an area. */
function gridOf(area: Rect, size: CellSize, { width, height }: Size): CellGrid {
  const columns = Math.max(1, countIn(area.width, width, CELL_GAP))
  const rows = Math.max(1, countIn(area.height, height, POD_ROW_GAP))
  return { x: area.x, y: area.y, width, height, size, columns, rows, scale: 1 }
}

/** Returns the grid with the largest cells that holds `pods` pods. Undefined if they don't fit. */
function fittingGrid(body: Rect, size: PodSize, pods: number): CellGrid | undefined {
  const { min, max } = SIZES[size]
  const cells = Array.from({ length: countIn(body.width, min.width, CELL_GAP) }, (_, index) => ({
    width: Math.min(max.width, shareOf(body.width, index + 1, CELL_GAP)),
    height: Math.min(max.height, shareOf(body.height, Math.ceil(pods / (index + 1)), POD_ROW_GAP)),
  }))
  const [largest] = cells
    .filter(({ height }) => height >= min.height)
    .sort((a, b) => b.width * b.height - a.width * a.height)
  return largest && gridOf(body, size, largest)
}

/** Returns the grid with as many one-line pod cells as fit on a card. Further pods are shown as a count. */
export function densestLines(body: Rect): CellGrid {
  const { min } = SIZES.line
  const columns = Math.max(1, countIn(body.width, min.width, CELL_GAP))
  return gridOf(body, 'line', { ...min, width: shareOf(body.width, columns, CELL_GAP) })
}

export interface CellNeeds {
  /** The most pods that a worker has. */
  readonly present: number
  /** The number of pods that should fit on a worker without its cells having to shrink. */
  readonly reserved: number
  /** False if pods that have no room for their names are shown as a count, and not as bare cube icons. */
  readonly allowsCubes: boolean
}

const FEW_PODS_MAX = 4

/** Chooses the largest cells with which a worker has room for the pods that it may get. */
export function workerGrid(body: Rect, { present, reserved, allowsCubes }: CellNeeds): CellGrid {
  // With few pods, large cells matter more than spare room, so they may shrink when a failed worker's pods arrive.
  const counts =
    reserved > FEW_PODS_MAX
      ? [reserved]
      : [Math.max(present, reserved - 1, 2), Math.max(present, 2)]
  const choices: (readonly [PodSize, number])[] = [
    ...counts.map((pods) => ['tile', pods] as const),
    ['card', counts[0]!],
    ['line', counts[0]!],
    ['line', Math.max(1, present)],
    ...(allowsCubes ? [['cube', Math.max(present, reserved)] as const] : []),
  ]
  for (const [size, pods] of choices) {
    const grid = fittingGrid(body, size, pods)
    if (grid) return grid
  }
  return densestLines(body)
}

/** Returns the grid for a worker whose pods are stacked (shown as counts). Each cell needs a name and a count. */
export const stackGrid = (body: Rect, cells: number): CellGrid =>
  fittingGrid(body, 'card', cells) ?? fittingGrid(body, 'line', cells) ?? densestLines(body)

/** The padding of a tall cell and the height of its header line, in pixels. */
export const TALL_SIDE = 8
export const TALL_HEAD = 28
/** The maximum size of a pod's square in a tall cell, in pixels. Applies to stacks with few pods. */
const SQUARE_MAX = 44

/**
 * Returns a grid of `cells` tall cells that fills a worker card in as few columns as possible, each
 * with squares for `pods` pods. Undefined if the cells don't fit.
 */
export function tallGrid(
  body: Rect,
  { cells, pods }: { readonly cells: number; readonly pods: number },
): CellGrid | undefined {
  const columns = Math.ceil(cells / countIn(body.height, TALL.height, POD_ROW_GAP))
  if (columns > countIn(body.width, TALL.width, CELL_GAP)) return undefined
  const height = shareOf(body.height, Math.ceil(cells / columns), POD_ROW_GAP)
  const grid = gridOf(body, 'tall', { width: shareOf(body.width, columns, CELL_GAP), height })
  const width = grid.width - 2 * TALL_SIDE
  const fitting = fineGrid(width, height - TALL_HEAD - TALL_SIDE, roundUpToStep(pods))
  const across = Math.max(fitting.columns, Math.ceil(width / SQUARE_MAX))
  return { ...grid, squares: { columns: across, pitch: width / across } }
}

/** Returns a grid of one-line pod cells on a card that is `m` times magnified. */
function magnifiedLines(
  area: Rect,
  m: number,
  { columns, rows }: Record<'columns' | 'rows', number>,
) {
  const width = shareOf(area.width, columns, CELL_GAP * m)
  return {
    ...area,
    width,
    height: heightOfLines(1) * m,
    size: 'line',
    columns,
    rows,
    scale: m,
  } as const
}

/** Returns the grid of pod cells below a master's components, which may have no rows. */
export function masterGrid(
  card: Rect,
  { masterHead, magnification: m }: StageLayout,
  columnsMax = Number.POSITIVE_INFINITY,
): CellGrid {
  const width = card.width - 2 * CARD_PADDING * m
  const area = { ...card, x: card.x + CARD_PADDING * m, y: card.y + masterHead * m, width }
  const columns = clamp(countIn(width / m, SIZES.line.min.width, CELL_GAP), {
    min: 1,
    max: columnsMax,
  })
  const rows = Math.round((card.height / m - masterHead) / MASTER_LINE)
  return magnifiedLines(area, m, { columns, rows })
}

/** From this width, the waiting area shows Pending pods beside the reason why they wait, and otherwise above it. */
const WAITING_LINE_WIDTH = 260
const WAITING_CELL_WIDTH = 150
const WAITING_ROWS_MAX = 3
/** The height that a narrow waiting area reserves for three lines on why a pod can't be scheduled. */
const REASON_HEIGHT = 48

export const isWaitingLine = ({ waiting, magnification }: StageLayout): boolean =>
  waiting.width / magnification >= WAITING_LINE_WIDTH

/** Returns the grid of the pods that have no node. It leaves room for the reason why they can't be scheduled. */
export function waitingGrid(layout: StageLayout): CellGrid {
  const { waiting, magnification: m, hasWaitingReason } = layout
  if (!isWaitingLine(layout)) {
    const height = waiting.height / m - (hasWaitingReason ? REASON_HEIGHT : 0)
    const rows = clamp(countIn(height, heightOfLines(1), POD_ROW_GAP), {
      min: 1,
      max: WAITING_ROWS_MAX,
    })
    return magnifiedLines(waiting, m, { columns: 1, rows })
  }
  const room = (waiting.width / m) * (hasWaitingReason ? 0.5 : 1)
  const columns = Math.max(1, countIn(room, WAITING_CELL_WIDTH, CELL_GAP))
  const width = Math.min(room, columns * (WAITING_CELL_WIDTH + CELL_GAP) - CELL_GAP) * m
  const y = centre(waiting).y - (heightOfLines(1) * m) / 2
  return magnifiedLines({ ...waiting, y, width }, m, { columns, rows: 1 })
}
