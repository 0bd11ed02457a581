// Places the labels that explain a highlighted Ingress, route or NetworkPolicy rule on their cards and wires. No label
// is left out for lack of room: if no position is free, it takes the one that covers least.

import { inflate, type Point, type Rect } from '../../../base/rect'
import { pointAt } from '../../layout/polyline'
import { type AppLayout, type Polyline, type Size, segmentsOf } from '../layout/map'
import { FAILURE_WIDTH, labelBox, RATE_WIDTH } from '../layout/place-labels'

const LINE_HEIGHT = 14
const BORDER = 2
const WIDTH_MAX = 220
/** Where along a wire to try a label, best first. The middle is best, since wires to one Service meet at their ends. */
const WIRE_STEPS = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8, 0.1, 0.9]
/** The penalty for each pixel of another label that a label covers. A pixel of a card costs 1. */
const LABEL_COST = 4
/** The penalty for each pixel of another labeled wire that a label covers, since it would seem to label that wire. */
const WIRE_COST = 8
/** What a pixel of distance from the card or wire costs. */
const DISTANCE_COST = 12
/** What a pixel of the label's height costs, so that it wraps only if that frees much. */
const HEIGHT_COST = 30

export interface Tag {
  /** The ID of a card or a wire. */
  readonly id: string
  /** The label's width on one line. */
  readonly width: number
}

/** Leaves out the tags whose card or wire isn't drawn. */
export function placeTags(tags: readonly Tag[], layout: AppLayout): ReadonlyMap<string, Rect> {
  const cards = [...layout.cards.values()]
  const counts = tags.flatMap(({ id }) => {
    const { labelAt, failureAt } = layout.wires.get(id) ?? {}
    return [
      labelAt && labelBox(labelAt, RATE_WIDTH),
      failureAt && labelBox(failureAt, FAILURE_WIDTH),
    ]
  })
  const placed = new Map<string, Rect>()
  const cardsFirst = tags.toSorted((a, b) => +layout.cards.has(b.id) - +layout.cards.has(a.id))
  for (const tag of cardsFirst) {
    const [card, wire] = [layout.cards.get(tag.id), layout.wires.get(tag.id)]
    const spots = sizesOf(tag).flatMap((size) =>
      card ? spotsAtCard(card, size) : wire ? spotsAtWire(wire.points, size) : [],
    )
    const otherWires = tags
      .flatMap(({ id }) => (id === tag.id ? [] : segmentsOf(layout.wires.get(id)?.points ?? [])))
      .map((segment) => inflate(segment, 0.5))
    const costOf = ({ rect, distance }: Spot) =>
      covered(rect, cards) +
      covered(
        rect,
        counts.flatMap((one) => one ?? []),
      ) /
        2 +
      LABEL_COST * covered(rect, [...placed.values()]) +
      WIRE_COST * covered(rect, otherWires) +
      DISTANCE_COST * distance +
      HEIGHT_COST * rect.height
    const [best] = spots
      .map((spot) => ({ ...spot, rect: onStage(spot.rect, layout) }))
      .map((spot) => ({ rect: spot.rect, cost: costOf(spot) }))
      .sort((a, b) => a.cost - b.cost)
    if (best) placed.set(tag.id, best.rect)
  }
  return placed
}

interface Spot {
  readonly rect: Rect
  readonly distance: number
}

/** Returns the label's size on as few lines as possible, and on one more. */
function sizesOf({ width }: Tag): readonly Size[] {
  const linesMin = Math.ceil(width / WIDTH_MAX)
  const sizeOn = (lines: number) => ({
    // Words rarely break evenly.
    width: Math.ceil(lines === 1 ? width : width / lines + 24),
    height: lines * LINE_HEIGHT + 2 * BORDER,
  })
  return linesMin === 1 && width < 90 ? [sizeOn(1)] : [sizeOn(linesMin), sizeOn(linesMin + 1)]
}

function spotsAtCard(card: Rect, size: Size): readonly Spot[] {
  const xs = [card.x + 8, card.x + card.width - size.width - 8]
  const ys = [card.y - size.height + 3, card.y + card.height - 3]
  return ys.flatMap((y) => xs.map((x) => ({ rect: { x, y, ...size }, distance: 0 })))
}

function spotsAtWire(points: Polyline, size: Size): readonly Spot[] {
  const [dx, dy] = [size.width / 2, size.height / 2]
  const offsets: readonly Point[] = [0, -dy, dy, -2 * dy, 2 * dy].flatMap((y) =>
    [0, -dx, dx].map((x) => ({ x, y })),
  )
  return WIRE_STEPS.map((step) => pointAt(points, step)).flatMap(({ x, y }) =>
    offsets.map((offset) => ({
      rect: { x: x + offset.x - dx, y: y + offset.y - dy, ...size },
      distance: Math.abs(offset.y) + Math.abs(offset.x) / 8,
    })),
  )
}

const onStage = (rect: Rect, stage: Size): Rect => ({
  ...rect,
  x: Math.max(0, Math.min(rect.x, stage.width - rect.width)),
  y: Math.max(0, rect.y),
})

/** Returns the area of `others` that lies under `rect`. */
function covered(rect: Rect, others: readonly Rect[]): number {
  let area = 0
  for (const { x, y, width, height } of others) {
    const across = Math.min(rect.x + rect.width, x + width) - Math.max(rect.x, x)
    const down = Math.min(rect.y + rect.height, y + height) - Math.max(rect.y, y)
    if (across > 0 && down > 0) area += across * down
  }
  return area
}
