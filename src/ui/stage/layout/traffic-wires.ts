// Routes the wires that carry requests in the Machines view. They run only through gaps: the gutters beside the pods,
// the channel below the workers, and between the cards of the traffic plane (Services, Ingresses and Visitors).
import { centre, type Point, type Rect } from '../../base/rect'
import type { StageEdge } from '../surface/surface-geometry'
import { CELL_GAP } from './cell-grid'
import { edgePortOf, isOutside } from './edge'
import { curveBetween } from './polyline'
import { CARD_PADDING, FOOT_LINE, GAP, MARGIN, SPACING } from './sizes'
import type { StageLayout } from './stage-layout'

/** One end of a wire: a traffic card such as a Service's, a machine's card, or a pod's cell on a machine's card. */
export interface WireEnd {
  readonly rect: Rect
  /** The card of the machine that this end is on, or is. Undefined for a traffic card, such as a Service's. */
  readonly machine?: Rect
  /** True if there are disks below the machine's card. */
  readonly hasDisks?: boolean
  /** The bottom edge of the machine's lowest cell. Undefined unless `rect` is a cell. */
  readonly podsBottom?: number
}

/** Which of `count` parallel tracks a wire takes through a gap. Wires with the same index merge into one line. */
export interface WireTrack {
  readonly index: number
  readonly count: number
}

const GUTTER_TRACKS = 3
const CHANNEL_PITCH_MIN = 4
/** The distance from a card or wire to the middle of the left edge of a caption beside it. */
const CAPTION_OFFSET = 9

const bottomOf = ({ y, height }: Rect) => y + height
const rightOf = ({ x, width }: Rect) => x + width

/** Returns a track's position from 0 to 1 across a gap that has room for `capacity` tracks. */
function across({ index, count }: WireTrack, capacity = GUTTER_TRACKS): number {
  const tracks = Math.max(1, Math.min(count, capacity))
  return ((index % tracks) + 0.5) / tracks
}

/** Routes a wire, and chooses a place near each end where a caption covers no text. */
export function trafficWire(
  layout: StageLayout,
  [from, to]: readonly [from: WireEnd, to: WireEnd],
  track: WireTrack,
): Pick<StageEdge, 'points' | 'captionsAt'> {
  const curved = curvedWire(layout, [from, to], track)
  const channel = layout.trafficTop - layout.channelTop - 2
  const level =
    layout.channelTop + 3 + channel * across(track, Math.floor(channel / CHANNEL_PITCH_MIN))
  const toChannel = (end: WireEnd, side: GutterSide) =>
    end.machine
      ? descend(layout, { ...end, machine: end.machine, side }, { track, level })
      : climbFrom(layout, end.rect, centre(end.rect).x, { track, level })
  const points = curved
    ? curved
    : from.machine || to.machine
      ? [...toChannel(from, 'right'), ...toChannel(to, 'left').reverse()]
      : planeWire(layout, [from.rect, to.rect], track)
  return {
    points,
    captionsAt: { start: captionStart(layout, from), end: captionStart(layout, to) },
  }
}

/** Routes from a Service in the first row to a pod or a worker. Undefined for other wires. */
function curvedWire(
  layout: StageLayout,
  [from, to]: readonly [from: WireEnd, to: WireEnd],
  track: WireTrack,
): readonly Point[] | undefined {
  const { machine } = to
  if (from.machine || from.rect.y !== layout.trafficTop) return undefined
  if (!machine || machine.y < layout.workersTop) return undefined
  const down = descend(
    layout,
    { ...to, machine, side: 'left' },
    { track, level: layout.channelTop },
  )
  const start = { x: centre(from.rect).x, y: from.rect.y }
  return [...curveBetween(start, down.pop()!), ...down.reverse()]
}

/** Returns where a failure's caption begins at a wire's end: below the workers, or right of a traffic card. */
function captionStart(layout: StageLayout, { rect, machine }: WireEnd): Point {
  if (machine)
    return { x: centre(rect).x + CAPTION_OFFSET, y: layout.channelTop + CAPTION_OFFSET + 1 }
  return { x: rightOf(rect) + GAP / 2, y: centre(rect).y }
}

/** Returns the bottom edge of a worker's row, including its disks. */
const rowBottomOf = ({ workerGrid }: StageLayout, machine: Rect) =>
  workerGrid.bottoms.find((bottom) => machine.y < bottom)

/** Requests arrive at the left of a pod, and its own calls leave at the right. */
type GutterSide = 'left' | 'right'

interface WireRun {
  readonly track: WireTrack
  /** The y coordinate at which this part of the wire ends. */
  readonly level: number
}

/** Routes from a cell or machine down to the channel, around the notes, disks and cards below it. */
function descend(
  layout: StageLayout,
  {
    rect,
    machine,
    hasDisks,
    podsBottom = Number.POSITIVE_INFINITY,
    side,
  }: WireEnd & { readonly machine: Rect; readonly side: GutterSide },
  { track, level }: WireRun,
): Point[] {
  const isInLastRow =
    machine.y >= layout.workersTop &&
    rowBottomOf(layout, machine) === layout.workerGrid.bottoms.at(-1)
  const hasTextBelow = hasDisks || layout.workerFoot >= FOOT_LINE || bottomOf(rect) < podsBottom
  if (isInLastRow && !hasTextBelow) {
    const x = centre(rect).x + (side === 'right' ? rect.width / 4 : 0)
    return [bottomOf(rect), level].map((y) => ({ x, y }))
  }
  const [sign, edgeOf] = side === 'left' ? [-1, ({ x }: Rect) => x] : [1, rightOf]
  const shift = across(track) - 0.5
  const gutter = CARD_PADDING
  const trunk = edgeOf(machine) - sign * (gutter / 2 + shift * (gutter - 4))
  const isMaster = machine.y < layout.workersTop
  const points: Point[] = []
  const turn = (y: number, x: number) => points.push({ x: points.at(-1)!.x, y }, { x, y })
  if (rect === machine) points.push({ x: trunk, y: bottomOf(machine) })
  else {
    const { y } = centre(rect)
    const isOuter = Math.abs(edgeOf(rect) - edgeOf(machine)) < 2 * gutter
    const x = isOuter ? trunk : edgeOf(rect) + sign * (CELL_GAP / 2 - shift * (CELL_GAP - 2))
    points.push({ x: edgeOf(rect), y }, { x, y })
    if (!isOuter && !isMaster && (hasDisks || layout.workerFoot >= FOOT_LINE)) {
      turn(bottomOf(machine) - layout.workerFoot + 2 + shift * 4, trunk)
    }
  }
  const { bottoms } = layout.workerGrid
  const rowBottom = rowBottomOf(layout, machine)
  if (isMaster) {
    // A master has the workers below it, so its wires use the stage's margin.
    turn(bottomOf(machine) + 3, layout.width - MARGIN + GAP / 2 + shift * 6)
  } else if (rowBottom !== undefined && rowBottom !== bottoms.at(-1)) {
    turn(rowBottom + GAP / 2 + shift * 8, edgeOf(machine) + sign * (GAP / 2 - shift * 8))
  }
  return [...points, { x: points.at(-1)!.x, y: level }]
}

/** Returns the y coordinate of a track in the gap above (-1) or below (1) a card's row. */
function gapLevel(layout: StageLayout, card: Rect, sign: number, track: WireTrack): number {
  const { y } = centre(card)
  const row = [...layout.trafficCards.values()].filter((other) => Math.abs(centre(other).y - y) < 1)
  const gap = SPACING[layout.density].serviceGap * layout.magnification
  const height = Math.max(...row.map((other) => other.height))
  return y + sign * (height / 2 + gap * (0.2 + 0.6 * across(track)))
}

/** Routes a wire upward from a point among the Service and Ingress cards, through the gaps between them. */
function climb(layout: StageLayout, start: Point, { track, level }: WireRun): Point[] {
  const points = [start]
  let { x } = start
  for (const card of [...layout.trafficCards.values()].reverse()) {
    const isOnTheWay = bottomOf(card) < start.y && card.y > level
    if (!isOnTheWay || x < card.x - 2 || x > rightOf(card) + 2) continue
    const y = gapLevel(layout, card, 1, track)
    const clearance = 2 + (GAP - 4) * across(track)
    points.push({ x, y })
    x = x < centre(card).x ? card.x - clearance : rightOf(card) + clearance
    points.push({ x, y })
  }
  return [...points, { x, y: level }]
}

/** Routes a wire upward from a card's top at `x`. From a card outside the cluster, it enters at an edge port. */
function climbFrom(layout: StageLayout, card: Rect, x: number, run: WireRun): Point[] {
  if (!isOutside(layout, card)) return climb(layout, { x, y: card.y }, run)
  const edgePort = edgePortOf(layout, card)
  return [
    { ...edgePort, y: card.y },
    ...climb(layout, { ...edgePort, y: edgePort.y - SPACING[layout.density].edgePort / 2 }, run),
  ]
}

/** The width at each end of a card where no wire attaches, because of its round corners. */
const CORNER = 20

/** Routes a wire between two traffic cards, such as from an Ingress to a Service. */
function planeWire(
  layout: StageLayout,
  [from, to]: readonly [Rect, Rect],
  track: WireTrack,
): Point[] {
  const [a, b] = [centre(from), centre(to)]
  const isSameRow = Math.abs(a.y - b.y) < 1
  if (isSameRow ? a.x > b.x : a.y < b.y) return planeWire(layout, [to, from], track).reverse()
  if (isSameRow) {
    const cards = [...layout.trafficCards.values()]
    if (cards[cards.indexOf(from) + 1] === to) {
      return [
        { ...a, x: rightOf(from) },
        { ...b, x: to.x },
      ]
    }
    const isBelow = isOutside(layout, from)
    const sideOf = (card: Rect) => (isBelow ? bottomOf(card) : card.y)
    const y = isBelow ? Math.max(sideOf(from), sideOf(to)) + 2 : gapLevel(layout, from, -1, track)
    const [left, right] = [rightOf(from) - CORNER / 2, to.x + CORNER / 2]
    return [
      { x: left, y: sideOf(from) },
      { x: left, y },
      { x: right, y },
      { x: right, y: sideOf(to) },
    ]
  }
  const within = (card: Rect, x: number) =>
    Math.min(rightOf(card) - CORNER, Math.max(card.x + CORNER, x))
  const level = gapLevel(layout, to, 1, track)
  const points = climbFrom(layout, from, within(from, b.x), { track, level })
  const x = within(to, points.at(-1)!.x)
  return [...points, { x, y: level }, { x, y: bottomOf(to) }]
}
