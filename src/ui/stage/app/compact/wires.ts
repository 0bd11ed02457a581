// Draws the wires of a compact map. They curve between columns, and cross a column straight, in a gap between cards.
import { groupBy } from '#engine/std/group-by'
import { centre, overlaps, type Point, type Rect } from '../../../base/rect'
import { pointAt } from '../../layout/polyline'
import { sum } from '../layout/columns'
import { headingTexts } from '../layout/frames'
import type { MapLink, MapWire, Placement, Polyline } from '../layout/map'
import { FAILURE_WIDTH, labelBox, NOTE_CHARACTER_WIDTH, spotsOnCall } from '../layout/place-labels'
import { curve, orthogonal } from '../layout/route-wires'
import type { Untangled } from './untangle'

/** The straight end of a wire, which has the arrowhead. */
const TIP = 8
/** How far a wire within a column may swing out. */
const REACH_MAX = 38
const PORT_PITCH = 7
/** The least distance between a wire's end and the corner of its card. */
const PORT_INSET = 11
/** A vertical wire is near the left end of its cards, because a badge may be on the right. */
const VERTICAL_INSET = 34

type Route = readonly string[]
type CardSide = 1 | -1

interface Stops extends Untangled {
  /** The rectangles of the cards, and of the gaps (lanes) in which wires cross a column. A lane has no height. */
  readonly stops: ReadonlyMap<string, Rect>
}

const edgeOf = ({ x, width }: Rect, side: CardSide) => (side > 0 ? x + width : x)

export function drawWires(
  placement: Placement,
  links: readonly MapLink[],
  stops: Stops,
): ReadonlyMap<string, MapWire> {
  const paths = pathsOf(placement, stops)
  const pathOf = ({ from, to }: MapLink) => paths.get([from, to].join())!
  const cards = [...placement.cards.values()]
  const occupied = [...cards, ...headingTexts(placement.frames)]
  return new Map(
    links.map((link) => {
      const points = pathOf(link)
      const { x, y } = pointAt(points, 0.5)
      const labelAt = { x, y }
      const failureAt = failureSpot(placement.cards.get(link.to)!, points.at(-1)!, cards)
      const noteWidth = (link.note?.length ?? 0) * NOTE_CHARACTER_WIDTH
      const noteAt = link.note
        ? firstFree(noteSpots(link, points, noteWidth), noteWidth, occupied)
        : undefined
      if (noteAt) occupied.push(labelBox(noteAt, noteWidth))
      return [link.id, { points, labelAt, failureAt, noteAt }]
    }),
  )
}

/** Returns each wire's path, by the key `from,to`. */
function pathsOf({ cards, columns, width }: Placement, { routes, stops }: Stops) {
  const at = (id: string) => stops.get(id)!
  const byColumn = groupBy(cards.values(), ({ x }) => x)
  const cardsBetween = (a: Rect, b: Rect) =>
    byColumn.get(a.x)!.filter(({ y }) => (y - a.y) * (y - b.y) < 0).length
  const isVertical = (route: Route) => {
    const [a, b] = [at(route[0]!), at(route[1]!)]
    return a.x === b.x && cardsBetween(a, b) === 0
  }
  // A wire within a column loops out on the right, away from the Service icons. In the first column it loops left.
  const sideOf = (id: string, other: string): CardSide =>
    (Math.sign(at(other).x - at(id).x) as CardSide) || (at(id).x === columns[0]!.x ? -1 : 1)
  const portOf = portsOf(
    routes.filter((route) => !isVertical(route)),
    at,
    sideOf,
  )
  const joined = new Set(routes.map((route) => route.join()))
  const pathOf = (route: Route): Polyline => {
    const [a, b] = [at(route[0]!), at(route.at(-1)!)]
    if (isVertical(route)) {
      const down = b.y > a.y ? 1 : -1
      const x =
        a.x + VERTICAL_INSET + (joined.has(route.toReversed().join()) ? down * PORT_PITCH : 0)
      const [from, to] = down > 0 ? [a.y + a.height, b.y] : [a.y, b.y + b.height]
      return orthogonal({ x, y: from }, x, to)
    }
    const side = sideOf(route[0]!, route[1]!)
    const [start, end] = [portOf(route, 'start'), portOf(route, 'end')]
    if (a.x === b.x) {
      const next = columns.find(({ x }) => x > a.x)?.x ?? width
      const room = side < 0 ? a.x : next - start.x
      const reach = Math.min(room - 2, TIP + 6 * cardsBetween(a, b), REACH_MAX)
      return orthogonal(start, start.x + side * reach, end.y, end.x)
    }
    const lanes = route.slice(1, -1).map(at)
    const exits = [start, ...lanes.map((lane) => ({ x: edgeOf(lane, side), y: lane.y }))]
    const entries = [
      ...lanes.map((lane) => ({ x: edgeOf(lane, -side as CardSide), y: lane.y })),
      { x: end.x - side * TIP, y: end.y },
    ]
    // The outer wires of a fan turn first, so that they stay apart.
    const bend = Math.max(0.15, 0.55 - Math.abs(start.y - centre(a).y) / 32)
    return [...exits.flatMap((exit, i) => curve(exit, entries[i]!, i === 0 ? bend : 0.5)), end]
  }
  return new Map(routes.map((route) => [[route[0], route.at(-1)].join(), pathOf(route)]))
}

/**
 * Spreads the ends of the routes along the sides of their cards, in an order that avoids crossings.
 * The wires that arrive at one side share a port.
 */
function portsOf(
  routes: readonly Route[],
  at: (id: string) => Rect,
  sideOf: (id: string, other: string) => CardSide,
): (route: Route, end: 'start' | 'end') => Point {
  const ends = routes.flatMap((route) => [
    { route, end: 'start', card: route[0]!, next: route[1]! },
    { route, end: 'end', card: route.at(-1)!, next: route.at(-2)! },
  ])
  const points = new Map<string, Point>()
  for (const all of groupBy(ends, ({ card, next }) => `${card} ${sideOf(card, next)}`).values()) {
    const { card, next } = all[0]!
    const ports = [...groupBy(all, ({ route, end }) => (end === 'end' ? end : route)).values()]
    const slopeTo = (id: string) => {
      const dy = centre(at(id)).y - centre(at(card)).y
      // Within one column, shorter wires run closer to the cards.
      return at(id).x === at(card).x ? 1e6 / dy : dy
    }
    const meanY = (port: typeof all) => sum(port.map(({ next }) => slopeTo(next))) / port.length
    const pitch = Math.min(PORT_PITCH, (at(card).height - 2 * PORT_INSET) / (ports.length - 1))
    for (const [rank, port] of ports.sort((a, b) => meanY(a) - meanY(b)).entries()) {
      const y = centre(at(card)).y + (rank - (ports.length - 1) / 2) * pitch
      const point = { x: edgeOf(at(card), sideOf(card, next)), y }
      for (const { route, end } of port) points.set(`${end} ${route}`, point)
    }
  }
  return (route, end) => points.get(`${end} ${route}`)!
}

function firstFree(spots: readonly Point[], width: number, cards: readonly Rect[]) {
  return spots.find((spot) => !cards.some((card) => overlaps(card, labelBox(spot, width))))
}

/** Returns candidate positions for a wire's note: on a call's wire, beside a vertical wire, or near a wire's end. */
function noteSpots(link: MapLink, points: Polyline, width: number): readonly Point[] {
  const onWire = spotsOnCall(link, points)
  const [start, end] = [points[0]!, points.at(-1)!]
  if (start.x === end.x) {
    const y = (start.y + end.y) / 2
    return [{ x: start.x + 6 + width / 2, y }, ...onWire]
  }
  const away = Math.sign(end.y - start.y) || -1
  const spots = [away, -away].map((side) => ({ x: end.x - 3 - width / 2, y: end.y + side * 13 }))
  return [...onWire, ...spots]
}

/** Returns where to label a wire's failing requests: near the wire's end, or else on the target's lower edge. */
function failureSpot(target: Rect, end: Point, cards: readonly Rect[]): Point {
  const x = end.x + (end.x > target.x ? 1 : -1) * (FAILURE_WIDTH / 2)
  const spots = [17, -17].map((dy) => ({ x, y: end.y + dy }))
  const below = { x: target.x + FAILURE_WIDTH / 2 - 12, y: target.y + target.height + 4 }
  return firstFree(spots, FAILURE_WIDTH, cards) ?? below
}
