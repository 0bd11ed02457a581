// Finds the place for a beat's label: near its actor, and over as little text as possible.
import type { Point, Rect } from '../../base/rect'
import type { Obstacle } from './route'

interface Surroundings {
  /** The label stands near one of these. Without any, it stands at the top of the stage. */
  readonly anchors: readonly Rect[]
  /** The items that the beat lights up. */
  readonly lit: readonly Rect[]
  readonly obstacles: readonly Obstacle[]
  readonly bounds: Rect
}

const MARGIN = 6
const STEP = 8
/** How far from its anchor the label may stand, in pixels. */
const REACH = 160
const LIT_COST = 200
/** The cost of one pixel of distance, in covered square pixels at cost 1. */
const DISTANCE_COST = 500

/** Returns the label's top left corner. */
export function placeLabel(
  { width, height }: Pick<Rect, 'width' | 'height'>,
  { anchors, lit, obstacles, bounds }: Surroundings,
): Point {
  const top = { x: bounds.x + bounds.width / 2, y: bounds.y, width: 0, height: 0 }
  const clamp = (value: number, from: number, room: number) =>
    Math.max(from + MARGIN, Math.min(value, from + room - MARGIN))
  const costly = [...obstacles, ...lit.map((rect) => ({ ...rect, cost: LIT_COST }))]
  let best = { x: 0, y: 0, cost: Number.POSITIVE_INFINITY }
  for (const anchor of anchors.length > 0 ? anchors.slice(0, 3) : [top]) {
    const middle = anchor.x + (anchor.width - width) / 2
    const area = { x: middle - width, y: anchor.y - REACH - height, width: 3 * width }
    const near = costly.filter((rect) => overlap(rect, { ...area, height: 3 * (REACH + height) }))
    for (let dy = -REACH - height; dy <= anchor.height + REACH; dy += STEP / 2) {
      for (let dx = -width; dx <= width; dx += 2 * STEP) {
        const x = clamp(middle + dx, bounds.x, bounds.width - width)
        const y = clamp(anchor.y + dy, bounds.y, bounds.height - height)
        const gapX = Math.max(0, anchor.x - x - width, x - anchor.x - anchor.width)
        const gapY = Math.max(0, anchor.y - y - height, y - anchor.y - anchor.height)
        const distance = Math.abs(Math.hypot(gapX, gapY) - MARGIN) + Math.abs(x - middle) / 8
        let cost = distance * DISTANCE_COST
        if (cost >= best.cost) continue
        for (const rect of near) cost += rect.cost * overlap(rect, { x, y, width, height })
        if (cost < best.cost) best = { x, y, cost }
      }
    }
  }
  return { x: best.x, y: best.y }
}

/** Returns the area that two rectangles share. */
function overlap(a: Rect, b: Rect): number {
  const width = Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x)
  const height = Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y)
  return width > 0 && height > 0 ? width * height : 0
}
