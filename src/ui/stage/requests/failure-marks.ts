// Places the crosses and captions of failed requests.
import { overlaps, type Point, type Rect } from '../../base/rect'
import { widthOf } from '../../base/text-width'
import type { Subject } from '../../session/subject'
import { sameSubject } from '../../session/subject'
import { DEFAULT_TEXT_SIZE } from '../layout/sizes'
import type { StageEdge } from '../surface/surface-geometry'
import { type Flows, failurePlace, isBroken, perSecondText, UNANSWERED } from './flows'

export interface FailureMark {
  readonly edge: string
  readonly word: string
  /** True if other requests pass the edge. */
  readonly isPartial: boolean

  readonly cross: Rect
  readonly text: string
  /** The rectangle of `text`. Undefined if it would cover another caption, or add clutter. */
  readonly caption?: Rect
}

interface Surroundings {
  readonly stageWidth: number
  readonly selection: Subject | undefined
  /** The cards that no caption may cover. */
  readonly cards?: readonly Rect[] | undefined
}

const CROSS_SIZE = 15
const CROSS_OFFSET = 3
const LINE_HEIGHT = 16
const CAPTION_PADDING = 6

/** Returns a point just before a wire's end, where a cross covers none of the card's text. */
function beforeEnd(points: readonly Point[]): Point {
  const [from, end] = [points.at(-2)!, points.at(-1)!]
  const angle = Math.atan2(end.y - from.y, end.x - from.x)
  return { x: end.x - CROSS_OFFSET * Math.cos(angle), y: end.y - CROSS_OFFSET * Math.sin(angle) }
}

export function placeFailureMarks(
  flows: Flows,
  edges: ReadonlyMap<string, StageEdge> | undefined,
  { stageWidth, selection, cards = [] }: Surroundings,
): readonly FailureMark[] {
  const marks: FailureMark[] = []
  for (const id of Object.keys(flows).sort()) {
    const [flow, edge] = [flows[id]!, edges?.get(id)]
    if (!flow.failure || !edge) continue
    const { word, phrase = word, outcome } = flow.failure
    const at = failurePlace(flow.failure, edge)
    const end = beforeEnd(edge.points)
    const point = { start: edge.points[0]!, fence: edge.deniedAt ?? end, end }[at]
    const isPartial = !isBroken(flow)
    const rate = isPartial ? `${perSecondText(flow.failedHerePerSecond)} ` : ''
    const room = edge.captionsAt?.[at === 'start' ? 'start' : 'end']
    const text = rate + (room ? phrase : word)
    const width = widthOf(text, 600) * DEFAULT_TEXT_SIZE + 2 * CAPTION_PADDING
    const center = (edge.crowded && at === 'start' ? edge.labelAt : edge.failureAt) ??
      edge.labelAt ?? { ...point, x: point.x - (width + CROSS_SIZE) / 2 }
    const { x, y } = room ?? { ...center, x: center.x - width / 2 }
    const left = Math.max(0, Math.min(x, stageWidth - width))
    const rect = { x: left, y: y - LINE_HEIGHT / 2, width, height: LINE_HEIGHT }
    const taken = [...cards, ...marks.flatMap(({ caption }) => caption ?? [])]
    const isCovering = taken.some((other) => overlaps(other, rect))
    const corner = { x: point.x - CROSS_SIZE / 2, y: point.y - CROSS_SIZE / 2 }
    const cross = { ...corner, width: CROSS_SIZE, height: CROSS_SIZE }
    // Among many wires, omit "timed out" and the like unless an end is selected: the target's card shows the outage.
    const isQuiet = edge.crowded?.ends.every((end) => !sameSubject(selection, end)) ?? false
    const isHidden = isCovering || (isQuiet && (isPartial || UNANSWERED.includes(outcome)))
    if (isQuiet && isPartial && marks.some((mark) => overlaps(mark.cross, cross))) continue
    marks.push({
      edge: id,
      word,
      isPartial,
      cross,
      text,
      caption: isHidden ? undefined : rect,
    })
  }
  return marks
}
