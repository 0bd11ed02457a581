// Positions an auto-pause's label near the acting component: in a reserved strip, or over as little text as possible.
import type { Point, Rect } from '../../base/rect'
import { centre } from '../../base/rect'
import { TEXT_COST } from './measure'
import type { ArrowObstacle } from './route'

interface LabelConstraints {
  /** The label stands near one of these. Without any, it stands at the top of the stage. */
  readonly anchors: readonly Rect[]
  readonly obstacles: readonly ArrowObstacle[]
  readonly bounds: Rect
  /** Where the label stands now. It stays there unless another place is clearly better. */
  readonly previous?: Point | undefined
  /** The middle of a lane that is kept free for a label of one line. */
  readonly laneY?: number | undefined
}

const MARGIN = 6
const LANE_HEIGHT = 24
const STEP_X = 12
const STEP_Y = 4
/** The cost of one pixel of distance, in covered square pixels at cost 1. */
const DISTANCE_COST = 60
/** An arrow avoids cards and items too. A label may lie on them, rather than far from its actor. */
const weightOf = ({ cost }: ArrowObstacle) => (cost >= TEXT_COST ? cost : cost / 16)
/** Moving the label costs as much as this distance. */
const MOVE_DISTANCE = 80

/** Returns the label's top left corner. */
export function placeLabel(
  { width, height }: Pick<Rect, 'width' | 'height'>,
  { anchors, obstacles, bounds, previous, laneY }: LabelConstraints,
): Point {
  const top = { x: bounds.x + bounds.width / 2, y: bounds.y, width: 0, height: 0 }
  const distanceOf = (x: number, y: number) =>
    Math.min(
      ...(anchors.length > 0 ? anchors : [top]).map((anchor) => {
        const gapX = Math.max(0, anchor.x - x - width, x - anchor.x - anchor.width)
        const gapY = Math.max(0, anchor.y - y - height, y - anchor.y - anchor.height)
        const offCenter = Math.abs(x + width / 2 - anchor.x - anchor.width / 2)
        return Math.abs(Math.hypot(gapX, gapY) - MARGIN) + offCenter / 8
      }),
    )
  const [left, right] = [bounds.x + MARGIN, bounds.x + bounds.width - MARGIN - width]
  const isLaneInView =
    laneY && laneY - height > bounds.y && laneY + height < bounds.y + bounds.height
  if (isLaneInView && height <= LANE_HEIGHT) {
    const x = centre(anchors[0] ?? top).x - width / 2
    return { x: Math.max(left, Math.min(right, x)), y: laneY - height / 2 }
  }
  const places = previous ? [{ ...previous, distance: -MOVE_DISTANCE }] : []
  for (let y = bounds.y + MARGIN; y + height <= bounds.y + bounds.height - MARGIN; y += STEP_Y) {
    for (let x = Math.max(left, right); x >= left; x -= STEP_X) {
      places.push({ x, y, distance: distanceOf(x, y) })
    }
  }
  let best = { x: left, y: bounds.y, cost: Number.POSITIVE_INFINITY }
  for (const { x, y, distance } of places.sort((a, b) => a.distance - b.distance)) {
    let cost = distance * DISTANCE_COST
    if (cost >= best.cost) break
    const label = { x, y, width, height }
    for (const obstacle of obstacles) cost += weightOf(obstacle) * sharedArea(obstacle, label)
    if (cost < best.cost) best = { x, y, cost }
  }
  return { x: best.x, y: best.y }
}

function sharedArea(a: Rect, b: Rect): number {
  const width = Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x)
  const height = Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y)
  return width > 0 && height > 0 ? width * height : 0
}
