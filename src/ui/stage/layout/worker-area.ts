// Lays out the workers' cards, in one grid or in one lane per zone.
import type { Rect } from '../../base/rect'
import type { Span } from './sizes'
import { CARD_WIDTH_MAX, GAP, middleOf, type RowGeometry, rowWidth } from './sizes'

/** The edges of the rows and columns of worker cards, used to route wires between them. */
export interface WorkerGrid {
  /** The left edge of each column of worker cards. */
  readonly lefts: readonly number[]
  /** The bottom edge of each row of worker cards and their disks, from top to bottom. */
  readonly bottoms: readonly number[]
}

export interface Lane {
  readonly zone: string
  readonly rect: Rect
}

/** The workers of each lane, and the shape of a lane's grid. A single lane is drawn without a frame. */
export interface WorkerShape {
  readonly columns: number
  readonly rows: number
  readonly lanes: readonly (readonly [zone: string, workers: readonly string[]])[]
  /** True if the cluster has a single worker and no API load balancer. That worker's card may be twice as wide. */
  readonly isWide?: boolean
}

export const LANE_HEAD = 28
const LANE_PADDING = 6
const LANES_MAX = 6
const WIDE_CARD_WIDTH_MAX = 2 * CARD_WIDTH_MAX

/** Groups workers by zone. Undefined if there are too many zones, or none with several workers. */
export function zoneLanes(
  workers: readonly string[],
  zones: ReadonlyMap<string, string>,
): WorkerShape['lanes'] | undefined {
  const zoneOf = (id: string) => zones.get(id) ?? ''
  const names = [...new Set(workers.map(zoneOf))].sort()
  if (names.length < 2 || names.length > LANES_MAX || names.length === workers.length)
    return undefined
  return names.map((zone) => [zone, workers.filter((id) => zoneOf(id) === zone)])
}

const paddingOf = ({ lanes }: WorkerShape): number => (lanes.length > 1 ? LANE_PADDING : 0)

/** Returns the width of a worker's card when the grid of workers has the range from `left` to `right`. */
export function workerWidthAt(shape: WorkerShape, { left, right }: Span): number {
  const gaps = rowWidth(shape.lanes.length, rowWidth(shape.columns, 0) + 2 * paddingOf(shape))
  const widthMax = shape.isWide ? WIDE_CARD_WIDTH_MAX : CARD_WIDTH_MAX
  return Math.min(widthMax, (right - left - gaps) / (shape.lanes.length * shape.columns))
}

/** Returns the height of the workers' area without the cards and their disks. */
export function workerGaps(shape: WorkerShape, m: number): number {
  return (shape.rows - 1) * GAP + (shape.lanes.length > 1 ? LANE_HEAD * m + LANE_PADDING : 0)
}

export function placeWorkers(
  shape: WorkerShape,
  area: RowGeometry,
  { height, diskRow }: { readonly height: number; readonly diskRow: number },
) {
  const { y, m } = area
  const { columns, rows } = shape
  const padding = paddingOf(shape)
  const width = workerWidthAt(shape, area)
  const laneWidth = rowWidth(columns, width) + 2 * padding
  const laneHeight = workerGaps(shape, m) + rows * (height + diskRow)
  const left = middleOf(area) - rowWidth(shape.lanes.length, laneWidth) / 2
  const topOf = (row: number) => y + (padding && LANE_HEAD * m) + row * (height + diskRow + GAP)
  const machines = new Map<string, Rect>()
  const lefts: number[] = []
  const lanes: Lane[] = []
  shape.lanes.forEach(([zone, workers], lane) => {
    const x = left + lane * (laneWidth + GAP)
    const leftOf = (column: number) => x + padding + column * (width + GAP)
    for (let column = 0; column < columns; column += 1) lefts.push(leftOf(column))
    workers.forEach((id, i) => {
      machines.set(id, { x: leftOf(i % columns), y: topOf(Math.floor(i / columns)), width, height })
    })
    if (padding > 0) lanes.push({ zone, rect: { x, y, width: laneWidth, height: laneHeight } })
  })
  const length = machines.size > 0 ? rows : 0
  const bottoms = Array.from({ length }, (_, row) => topOf(row + 1) - GAP)
  return { machines, lanes, grid: { lefts, bottoms }, bottom: y + laneHeight }
}
