// Routes the wires. Each link has a sequence of candidate paths, from the simplest to a detour
// through the gutters, and gets the first one that is clear of cards and of other wires.
import { centre, inflate, overlaps, type Point, type Rect } from '../../../base/rect'
import { clamp, MARGIN } from './columns'
import {
  type AppLayout,
  carriesRequests,
  type MapLink,
  type Placement,
  type Polyline,
  segmentsOf,
} from './map'
import { THREE_LINES } from './place-cards'
import { placeLabels } from './place-labels'

const LANE_PITCH = 5
/** The distance between a column and the nearest vertical wire, which leaves room for a NetworkPolicy's outline. */
const LANE_INSET = 9
/** A wire ends at least this far from the corners of a card. */
const PORT_INSET = 13
/** Steeper curves would be hard to tell apart, so such wires are drawn with right angles. */
const CURVE_SLOPE_MAX = 6
const CURVE_SEGMENTS = 16
const CORRIDORS_MAX = 4
/** After this many candidates that run along other wires, a link takes the first of them. */
const ATTEMPTS_MAX = 60

/** Whether two horizontal or two vertical segments would look like one line. */
export function runsAlong(a: Rect, b: Rect): boolean {
  const x = Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x)
  const y = Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y)
  return (
    (a.width + b.width === 0 && x > -3 && y > 8) || (a.height + b.height === 0 && y > -3 && x > 8)
  )
}

/** Routes every link except NetworkPolicies that are shown as text. Wires with the same start or end may merge. */
export function routeWires(placement: Placement, links: readonly MapLink[]): AppLayout {
  const cards = [...placement.cards.values()]
  const fences = [...placement.fences]
  const taken: { link: MapLink; segment: Rect }[] = []
  const choose = (link: MapLink): Polyline => {
    const isBlocked = (segment: Rect) =>
      cards.some((card) => overlaps(card, segment)) ||
      fences.some(([id, fence]) => id !== link.from && id !== link.to && overlaps(fence, segment))
    const mayMerge = ({ from, to, type }: MapLink) =>
      to === link.to || (from === link.from && type === link.type)
    const isTaken = (segment: Rect) =>
      taken.some((other) => runsAlong(other.segment, segment) && !mayMerge(other.link))
    const crowded: Polyline[] = []
    for (const path of candidates(placement, link)) {
      const segments = segmentsOf(path)
      if (segments.some(isBlocked)) continue
      if (!segments.some(isTaken)) return path
      if (crowded.push(path) === ATTEMPTS_MAX) break
    }
    return crowded[0]!
  }
  const paths = new Map<MapLink, Polyline>()
  // Calls come and go, so they are routed last, where they can't displace another wire.
  const isCall = (link: MapLink) => Number(link.type === 'call')
  for (const link of links.toSorted((a, b) => isCall(a) - isCall(b))) {
    if (placement.signs.includes(link)) continue
    const path = choose(link)
    paths.set(link, path)
    for (const segment of segmentsOf(path)) {
      if (segment.width === 0 || segment.height === 0) taken.push({ link, segment })
    }
  }
  return { ...placement, wires: placeLabels(placement, paths) }
}

/** Builds a path from a start and alternating coordinates: an x, a y, an x and so on. */
export function orthogonal(start: Point, ...turns: readonly number[]): Polyline {
  const path = [start]
  for (const [index, value] of turns.entries()) {
    const axis = index % 2 === 0 ? 'x' : 'y'
    if (path.at(-1)![axis] !== value) path.push({ ...path.at(-1)!, [axis]: value })
  }
  return path
}

/** Samples an S-shaped cubic Bézier curve that starts and ends horizontally. It turns at `bend` of its width. */
export function curve(from: Point, to: Point, bend = 0.5): Polyline {
  if (from.y === to.y) return [from, to]
  return Array.from({ length: CURVE_SEGMENTS + 1 }, (_, index) => {
    const t = index / CURVE_SEGMENTS
    const across = 3 * t * (1 - t) * (bend + 0.1 - 0.2 * t) + t ** 3
    return {
      x: from.x + (to.x - from.x) * across,
      y: from.y + (to.y - from.y) * t * t * (3 - 2 * t),
    }
  })
}

/** Returns the height at which a wire from `other` meets the side of a card. */
function portY(card: Rect, other: Rect): number {
  if (card.height <= THREE_LINES) return centre(card).y
  return clamp(centre(other).y, card.y + PORT_INSET, card.y + card.height - PORT_INSET)
}

const sideToward = (card: Rect, x: number) => (x < card.x ? card.x : card.x + card.width)

/** Returns the x positions for vertical wires in the gap to the left of a column, from the middle outward. */
function lanesOf({ columns, width }: Placement, index: number): readonly number[] {
  const [before, after] = [columns[index - 1], columns[index]]
  const left = before ? before.x + before.width + LANE_INSET : Math.max(2, after!.x - 2 * MARGIN)
  const right = after ? after.x - LANE_INSET : Math.min(width - 2, left + 2 * MARGIN)
  const count = Math.max(1, Math.floor((right - left) / LANE_PITCH) + 1)
  const offCenter = (x: number) => Math.abs(2 * x - left - right - 1)
  return Array.from({ length: count }, (_, lane) => left + lane * LANE_PITCH).sort(
    (a, b) => offCenter(a) - offCenter(b),
  )
}

/** Yields paths from the best to the worst. At least one of them crosses no card. */
function* candidates(placement: Placement, link: MapLink): Generator<Polyline> {
  const [a, b] = [placement.cards.get(link.from)!, placement.cards.get(link.to)!]
  const columnOf = (card: Rect) => placement.columns.findIndex(({ x }) => x === card.x)
  const [from, to] = [columnOf(a), columnOf(b)]
  const down = centre(b).y > centre(a).y ? 1 : -1
  // A wire ends below a workload's NetworkPolicy outline, so that it doesn't cross the text inside the outline.
  const bottomOf = (id: string) => {
    const { y, height } = placement.fences.get(id) ?? placement.cards.get(id)!
    return y + height
  }
  const [exitY, entryY] = down > 0 ? [bottomOf(link.from), b.y] : [a.y, bottomOf(link.to)]
  const [startY, endY] = [portY(a, b), portY(b, a)]
  const middle = centre(b).x
  const side = (x: number, y: number) => ({ x: sideToward(a, x), y })
  const lanes = lanesOf(placement, to > from ? from + 1 : from)
  const isAdjacent = Math.abs(from - to) === 1

  if (from === to) yield orthogonal({ x: middle, y: exitY }, middle, entryY)
  else if (link.type === 'call') {
    // A call enters its Service from above or below, because the Service's own wire is at its side.
    const start = { x: a.x + 48, y: exitY }
    for (const offset of [13, 9, 5]) {
      yield orthogonal(start, start.x, exitY + down * offset, middle, entryY)
    }
    for (const offset of [14, 8]) {
      for (const x of lanes) {
        const y = entryY - down * offset
        yield orthogonal(
          side(x, centre(a).y + down * (a.height / 2 - 9)),
          x,
          y,
          middle + offset,
          entryY,
        )
      }
    }
  } else if (isAdjacent) {
    const [start, end] = [side(b.x, startY), { x: sideToward(b, a.x), y: endY }]
    const slope = Math.abs((end.y - start.y) / (end.x - start.x))
    if (slope <= CURVE_SLOPE_MAX) yield curve(start, end)
  }

  const ports = [0, 6, -6].flatMap((i) => [0, -6, 6].map((j) => [startY + i, endY + j] as const))
  if (from === to || isAdjacent) {
    const right = from === to ? lanesOf(placement, from + 1) : []
    for (const x of carriesRequests(link) ? [...lanes, ...right] : [...right, ...lanes]) {
      for (const [y1, y2] of ports) yield orthogonal(side(x, y1), x, y2, sideToward(b, x))
    }
    return
  }
  const farLanes = lanesOf(placement, to > from ? to : to + 1)
  const corridors = corridorsBetween(placement, side(b.x, startY), { x: farLanes[0]!, y: endY })
  for (const [y1, y2] of ports) {
    for (const [index, x] of lanes.entries()) {
      const farX = farLanes[index % farLanes.length]!
      for (const y of corridors) yield orthogonal(side(x, y1), x, y, farX, y2, sideToward(b, farX))
    }
  }
}

/** Returns the nearest heights at which a wire can cross the columns between two points. */
function corridorsBetween({ cards, fences }: Placement, a: Point, b: Point): readonly number[] {
  const [left, right] = [Math.min(a.x, b.x), Math.max(a.x, b.x)]
  const between = [...cards.values(), ...fences.values()]
    .filter(({ x, width }) => x + LANE_INSET < right && x + width - LANE_INSET > left)
    .map((rect) => inflate(rect, 2))
  const detour = (y: number) => Math.abs(y - a.y) + Math.abs(y - b.y)
  return [a.y, b.y, 0, ...between.flatMap(({ y, height }) => [y - 5, y + height + 5])]
    .filter((y) => y >= 0 && !between.some((rect) => y > rect.y && y < rect.y + rect.height))
    .sort((y1, y2) => detour(y1) - detour(y2))
    .slice(0, CORRIDORS_MAX)
}
