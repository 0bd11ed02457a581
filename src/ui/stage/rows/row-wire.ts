import { centre, type Point, type Rect } from '../../base/rect'
import { GAP } from '../layout/sizes'
import type { StageLayout } from '../layout/stage-layout'
import type { WireEnd } from '../layout/traffic-wires'

/** The distance from a cell's edge to the middle of its cube. */
const PORT = 15
/** The offset of the wires for a pod's outgoing calls, so that they run beside the Services' wires. */
const CALL_SHIFT = 5
/** Cards that are at most this far apart get a straight wire. */
const NEIGHBOR_GAP_MAX = 24
const FIRST_ROW_GAP_MAX = 12
const ABOVE_ROWS = 3

/**
 * Routes a wire in the row layout. It runs below a row's pods, and changes rows beside the Services. Between two
 * traffic cards, such as an Ingress and a Service, it runs along their right side.
 */
export function rowWire(layout: StageLayout, from: WireEnd, to: WireEnd): readonly Point[] {
  if (!from.machine && !to.machine) return sideWire(layout, from.rect, to.rect)
  const { rows, workersTop, workerHead } = layout
  const trunk = rows!.trunk - (from.machine ? CALL_SHIFT : 0)
  const toTrunk = ({ rect, machine }: WireEnd, isCaller: boolean): Point[] => {
    if (isAtTop(layout, rect)) {
      const y = layout.trafficTop - ABOVE_ROWS
      return [...fromTop(layout, rect), { x: trunk, y }]
    }
    const side = trunk < rect.x ? rect.x : rect.x + rect.width
    if (!machine && Math.abs(side - trunk) < 2 * PORT)
      return [side, trunk].map((x) => ({ x, y: centre(rect).y }))
    const x = isCaller ? rect.x + rect.width - PORT : rect.x + PORT
    const edge =
      rect === machine ? workersTop + workerHead - 1 - rows!.wireDrop : rect.y + rect.height
    const y = Math.min(edge + rows!.wireDrop, layout.height - 1)
    return [
      { x, y: edge },
      { x, y },
      { x: trunk, y },
    ]
  }
  return [...toTrunk(from, !!from.machine), ...toTrunk(to, false).reverse()]
}

const isAtTop = ({ edge }: StageLayout, card: Rect): boolean => card.y < edge!.y

/** Routes a wire from the Visitors card or its load balancer across the cluster's outline, to just above the rows. */
function fromTop({ rows, trafficTop }: StageLayout, card: Rect): Point[] {
  return [card.y + card.height, trafficTop - ABOVE_ROWS].map((y) => ({ x: rows!.entryX, y }))
}

function sideWire(layout: StageLayout, from: Rect, to: Rect): readonly Point[] {
  if (isAtTop(layout, to) && to.y < from.y) return sideWire(layout, to, from).toReversed()
  const { entryX, serviceColumn } = layout.rows!
  const margin = serviceColumn.right + GAP / 2
  const toMargin = (card: Rect) =>
    [card.x + card.width, margin].map((x) => ({ x, y: centre(card).y }))
  if (isAtTop(layout, from)) {
    const [start, corner] = fromTop(layout, from) as [Point, Point]
    if (isAtTop(layout, to)) return [start, { x: entryX, y: to.y }]
    const isFirst = to.y - corner.y <= FIRST_ROW_GAP_MAX && entryX < to.x + to.width - PORT
    if (isFirst) return [start, { x: entryX, y: to.y }]
    return [start, corner, { ...corner, x: margin }, ...toMargin(to).reverse()]
  }
  const { x } = centre(to)
  const gap = to.y - from.y - from.height
  const isBelow = gap > 0 && gap <= NEIGHBOR_GAP_MAX && x > from.x && x < from.x + from.width
  if (isBelow) return [from.y + from.height, to.y].map((y) => ({ x, y }))
  return [...toMargin(from), ...toMargin(to).reverse()]
}
