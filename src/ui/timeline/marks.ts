// Computes the timeline's visible time range, and the marks in it.

import type { MarkKind } from '#engine/lab/explanations/caption'
import { clockText, SECOND } from '../base/time'
import type { ActivityItem } from '../kinds/activity/item'

/** The range of virtual time that the timeline shows, in microseconds. */
export interface TimeRange {
  readonly from: number
  readonly to: number
}

/**
 * A mark on the timeline: one activity item, or several so close together that they share an icon.
 */
export interface TimelineMark {
  readonly id: string
  /** The mark's position: 0 at the timeline's left end, 1 at its right. */
  readonly at: number
  readonly kind: MarkKind
  /** The activity items that the mark stands for, oldest first. */
  readonly lines: readonly ActivityItem[]
  readonly title: string
}

const MINUTE = 60_000_000
/** The default range's length at first. */
const SPAN_START = 2 * MINUTE
/** The default range grows by this factor at a time, which moves nothing by more than a few pixels. */
const GROWTH = 1.004
export const SPAN_MIN = 10_000_000
export const SPAN_MAX = 1440 * MINUTE
const TITLES_MAX = 6
/** How many marks' widths an action may stand to the right of its time. */
const SHIFTS_MAX = 5

interface RangeChoice {
  readonly span?: number
  readonly end?: number
}

/**
 * Returns the time range to show: the one that the user chose, or else everything from `start`,
 * up to a day. Its last tenth stays free for what comes next.
 */
export function windowOf(now: number, view: RangeChoice = {}, start = 0): TimeRange {
  if (view.span !== undefined && view.end !== undefined) {
    return { from: view.end - view.span, to: view.end }
  }
  const needed = Math.max(SPAN_START, (now - start) / 0.9)
  if (needed > SPAN_MAX) {
    const to = Math.ceil((now + SPAN_MAX / 10) / MINUTE) * MINUTE
    return { from: to - SPAN_MAX, to }
  }
  const steps = Math.ceil(Math.log(needed / SPAN_START) / Math.log(GROWTH))
  const to = start + Math.round(SPAN_START * GROWTH ** steps)
  return { from: start, to }
}

/** Scales the range's length by a factor. The moment at `anchor` (0 to 1) keeps its position. */
export function zoomRange({ from, to }: TimeRange, factor: number, anchor: number): TimeRange {
  const span = Math.min(SPAN_MAX, Math.max(SPAN_MIN, (to - from) * factor))
  const fixed = from + (to - from) * anchor
  const start = Math.max(0, fixed - span * anchor)
  return { from: start, to: start + span }
}

/** The priority of each kind. A merged mark gets the icon of its highest-priority item. */
const PRIORITY: { readonly [kind in MarkKind]: number } = {
  fault: 6,
  failure: 5,
  election: 4,
  you: 3,
  rollout: 2,
  recovery: 1,
}

/**
 * Turns the notable activity items in the range into marks, merging those closer than `gap` (a
 * fraction of the width).
 */
export function marksOf(
  lines: readonly ActivityItem[],
  { from, to }: TimeRange,
  gap: number,
): readonly TimelineMark[] {
  const groups: { at: number; lines: ActivityItem[] }[] = []
  for (const line of lines) {
    if (!line.mark || line.time < from || line.time > to) continue
    const at = (line.time - from) / (to - from)
    const last = groups.at(-1)
    if (!last || at - last.at >= gap) groups.push({ at, lines: [line] })
    else if (isSimultaneousAction(line, last.lines) && last.at - at < (SHIFTS_MAX - 0.5) * gap)
      groups.push({ at: last.at + gap, lines: [line] })
    else last.lines.push(line)
  }
  return groups.map(({ at, lines }) => ({
    id: lines[0]!.id,
    at,
    kind: topPriorityKind(lines),
    lines,
    title: titleOf(lines),
  }))
}

/** No zoom separates the actions on a paused clock, so they stand side by side. */
function isSimultaneousAction({ actionId, time }: ActivityItem, others: readonly ActivityItem[]) {
  const other = others.findLast((one) => one.actionId)
  return !!actionId && !!other && other.actionId !== actionId && time - other.time < SECOND
}

function topPriorityKind(lines: readonly ActivityItem[]): MarkKind {
  const kinds = lines.flatMap(({ mark }) => mark ?? [])
  return kinds.reduce((best, kind) => (PRIORITY[kind] > PRIORITY[best] ? kind : best))
}

function titleOf(lines: readonly ActivityItem[]): string {
  const shown = lines.slice(-TITLES_MAX).map((line) => `${clockText(line.time, 1)} ${line.text}`)
  const earlier = lines.length - shown.length
  return [...(earlier > 0 ? [`${earlier} earlier, then:`] : []), ...shown].join('\n')
}

/** Returns a time's position in the timeline's visible range: 0 at the left end, 1 at the right. */
export function positionInRange(time: number, { from, to }: TimeRange): number {
  return (time - from) / (to - from)
}
