// Draws the wires of a compact map. They curve in the gutters, and pass columns in their lanes.
import { groupBy } from '../../../../std/group-by'
import { centre, overlaps, type Point, type Rect } from '../../../base/rect'
import { MARGIN, sum } from '../layout/columns'
import type { MapLink, MapWire, Path, Placement } from '../layout/map'
import { FAILURE_WIDTH, labelBox, placeLabels } from '../layout/place-labels'
import { curve, orthogonal } from '../layout/route-wires'
import type { Untangled } from './untangle'

/** The straight end of a wire, which has the arrowhead. */
const TIP = 8
const PORT_PITCH = 7
/** The space between the outermost port and the corner of its card. */
const PORT_INSET = 11

type Route = readonly string[]
type Side = 1 | -1

interface Stops extends Untangled {
  /** The rectangles of the cards and lanes. A lane has no height. */
  readonly stops: ReadonlyMap<string, Rect>
}

const edgeOf = ({ x, width }: Rect, side: Side) => (side > 0 ? x + width : x)

export function drawWires(
  placement: Placement,
  links: readonly MapLink[],
  stops: Stops,
): ReadonlyMap<string, MapWire> {
  const paths = pathsOf(placement, stops)
  const pathOf = ({ from, to }: MapLink) => paths.get([from, to].join())!
  const noted = links.filter(({ note }) => note).map((link) => [link, pathOf(link)] as const)
  const notes = placeLabels(placement, new Map(noted))
  const cards = [...placement.cards.values()]
  return new Map(
    links.map((link) => {
      const points = pathOf(link)
      const [before, after] = [(points.length - 1) >> 1, points.length >> 1]
      const labelAt = {
        x: (points[before]!.x + points[after]!.x) / 2,
        y: (points[before]!.y + points[after]!.y) / 2,
      }
      const failureAt = failureSpot(placement.cards.get(link.to)!, points.at(-1)!, cards)
      return [link.id, { points, labelAt, failureAt, noteAt: notes.get(link.id)?.noteAt }]
    }),
  )
}

/** Returns each route's path, by its joined ends. */
function pathsOf({ cards, columns }: Placement, { routes, stops }: Stops) {
  const at = (id: string) => stops.get(id)!
  const byColumn = groupBy(cards.values(), ({ x }) => x)
  const cardsBetween = (a: Rect, b: Rect) =>
    byColumn.get(a.x)!.filter(({ y }) => (y - a.y) * (y - b.y) < 0).length
  const isVertical = (route: Route) => {
    const [a, b] = [at(route[0]!), at(route[1]!)]
    return a.x === b.x && cardsBetween(a, b) === 0
  }
  // A wire within a column goes around on the right, where no Service is, unless the left is free.
  const sideOf = (id: string, other: string): Side =>
    (Math.sign(at(other).x - at(id).x) as Side) || (at(id).x === columns[0]!.x ? -1 : 1)
  const portOf = portsOf(
    routes.filter((route) => !isVertical(route)),
    at,
    sideOf,
  )
  const joined = new Set(routes.map((route) => route.join()))
  const pathOf = (route: Route): Path => {
    const [a, b] = [at(route[0]!), at(route.at(-1)!)]
    if (isVertical(route)) {
      const down = b.y > a.y ? 1 : -1
      const x = centre(a).x + (joined.has(route.toReversed().join()) ? down * PORT_PITCH : 0)
      const [from, to] = down > 0 ? [a.y + a.height, b.y] : [a.y, b.y + b.height]
      return orthogonal({ x, y: from }, x, to)
    }
    const side = sideOf(route[0]!, route[1]!)
    const [start, end] = [portOf(route, 'start'), portOf(route, 'end')]
    if (a.x === b.x) {
      const reach = Math.min(MARGIN - 1, TIP + 3 * cardsBetween(a, b))
      return orthogonal(start, start.x + side * reach, end.y, end.x)
    }
    const lanes = route.slice(1, -1).map(at)
    const exits = [start, ...lanes.map((lane) => ({ x: edgeOf(lane, side), y: lane.y }))]
    const entries = [
      ...lanes.map((lane) => ({ x: edgeOf(lane, -side as Side), y: lane.y })),
      { x: end.x - side * TIP, y: end.y },
    ]
    return [...exits.flatMap((exit, index) => curve(exit, entries[index]!)), end]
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
  sideOf: (id: string, other: string) => Side,
): (route: Route, end: 'start' | 'end') => Point {
  const ends = routes.flatMap((route) => [
    { route, end: 'start', card: route[0]!, next: route[1]! },
    { route, end: 'end', card: route.at(-1)!, next: route.at(-2)! },
  ])
  const points = new Map<string, Point>()
  for (const all of groupBy(ends, ({ card, next }) => `${card} ${sideOf(card, next)}`).values()) {
    const { card, next } = all[0]!
    const ports = [...groupBy(all, ({ route, end }) => (end === 'end' ? end : route)).values()]
    const meanY = (port: typeof all) => sum(port.map((one) => centre(at(one.next)).y)) / port.length
    const pitch = Math.min(PORT_PITCH, (at(card).height - 2 * PORT_INSET) / (ports.length - 1))
    for (const [rank, port] of ports.sort((a, b) => meanY(a) - meanY(b)).entries()) {
      const y = centre(at(card)).y + (rank - (ports.length - 1) / 2) * pitch
      const point = { x: edgeOf(at(card), sideOf(card, next)), y }
      for (const { route, end } of port) points.set(`${end} ${route}`, point)
    }
  }
  return (route, end) => points.get(`${end} ${route}`)!
}

/** Returns a place for a failure's word near a wire's end, or else on the target's lower edge. */
function failureSpot(target: Rect, end: Point, cards: readonly Rect[]): Point {
  const x = end.x + (end.x > target.x ? 1 : -1) * (FAILURE_WIDTH / 2)
  const below = { x: target.x + FAILURE_WIDTH / 2 - 12, y: target.y + target.height + 4 }
  const isFree = (spot: Point) =>
    !cards.some((card) => overlaps(card, labelBox(spot, FAILURE_WIDTH)))
  return [17, -17].map((dy) => ({ x, y: end.y + dy })).find(isFree) ?? below
}
