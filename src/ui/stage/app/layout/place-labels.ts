import { boundsOf, centre, overlaps, type Point, type Rect } from '../../../base/rect'
import { pointAt } from '../../layout/polyline'
import { headingTexts } from './frames'
import {
  carriesRequests,
  type MapLink,
  type MapWire,
  type Placement,
  type Polyline,
  segmentsOf,
} from './map'

export const RATE_WIDTH = 36
export const FAILURE_WIDTH = 88
export const NOTE_CHARACTER_WIDTH = 6.6
const HEIGHT = 16
/** The distance between a label and its wire, which leaves room for the moving dots that show requests. */
const CLEARANCE = 4
/** The shares of a call's length at which its note may stand on the wire, the best first. */
const NOTE_STEPS = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8]

export function labelBox({ x, y }: Point, width: number): Rect {
  return { x: x - width / 2, y: y - HEIGHT / 2, width, height: HEIGHT }
}

/** Returns the places for a label on both sides of a curve, or of each segment, the widest first. */
function spotsBeside(path: Polyline, width: number): readonly Point[] {
  const segments = segmentsOf(path).toSorted((a, b) => b.width - a.width)
  const isCurve = segments.some((segment) => segment.width > 0 && segment.height > 0)
  return (isCurve ? [boundsOf(path)] : segments).flatMap((bounds) => {
    const { x, y } = centre(bounds)
    const [dx, dy] = [width / 2 + CLEARANCE, (bounds.height + HEIGHT) / 2 + CLEARANCE]
    return [1, -1, 1.3, -1.3].map((side) =>
      bounds.height > bounds.width ? { x: x + side * dx, y } : { x, y: y - side * dy },
    )
  })
}

/**
 * Returns positions along a call's wire for its note. Several calls can end at one card, where a note could belong to
 * any of them. Empty for other wires.
 */
export function spotsOnCall({ type }: MapLink, path: Polyline): readonly Point[] {
  const steps = type === 'call' ? NOTE_STEPS : []
  return steps.map((step) => pointAt(path, step)).map(({ x, y }) => ({ x, y }))
}

/** Finds room for the wires' texts, clear of cards, of each other and of the wires with requests. */
export function placeLabels(
  { cards, frames, width: stageWidth }: Placement,
  paths: ReadonlyMap<MapLink, Polyline>,
): ReadonlyMap<string, MapWire> {
  const flows = new Map(
    [...paths].map(([link, path]) => [link, carriesRequests(link) ? segmentsOf(path) : []]),
  )
  const occupied = [...cards.values(), ...headingTexts(frames), ...[...flows.values()].flat()]
  const findFree = (spots: readonly Point[], width: number, own: readonly Rect[] = []) =>
    spots.find((spot) => {
      const box = labelBox(spot, width)
      const isOnStage = box.x >= 0 && box.y >= 0 && box.x + width <= stageWidth
      return isOnStage && !occupied.some((other) => overlaps(box, other) && !own.includes(other))
    })
  const reserve = (spots: readonly Point[], width: number, own?: readonly Rect[]) => {
    const spot = findFree(spots, width, own)
    if (spot) occupied.push(labelBox(spot, width))
    return spot
  }
  const placeNote = (link: MapLink, path: Polyline) => {
    const [target, end] = [cards.get(link.to)!, path.at(-1)!]
    const width = link.note!.length * NOTE_CHARACTER_WIDTH
    const beforeEnd = [-12, 12].map((dy) => ({ x: end.x - CLEARANCE - width / 2, y: end.y + dy }))
    const rows = [target.y - HEIGHT / 2 - 1, target.y + target.height + HEIGHT / 2 + 1]
    const atTarget = rows.map((y) => ({ x: target.x + 12 + width / 2, y }))
    return (
      reserve(spotsOnCall(link, path), width, flows.get(link)) ??
      reserve([...beforeEnd, ...atTarget], width)
    )
  }
  const placeCounts = (path: Polyline) => {
    // The label for failures is wider than the gap between columns, so it may also go below or above the Service.
    const end = path.at(-1)!
    const nearEnd = [32, -32].map((dy) => ({ x: end.x - FAILURE_WIDTH / 2, y: end.y + dy }))
    const failureAt = findFree([...spotsBeside(path, FAILURE_WIDTH), ...nearEnd], FAILURE_WIDTH)
    return { failureAt, labelAt: reserve(spotsBeside(path, RATE_WIDTH), RATE_WIDTH) }
  }
  return new Map(
    [...paths].map(([link, points]) => {
      const noteAt = link.note ? placeNote(link, points) : undefined
      return [link.id, { points, noteAt, ...(carriesRequests(link) && placeCounts(points)) }]
    }),
  )
}
