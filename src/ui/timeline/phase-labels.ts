import type { Phase } from '#engine/lab/inspections/history'
import { durationText } from '../base/time'
import { positionInRange, type TimeRange } from './marks'

/** A phase on the timeline. All positions are in pixels. */
interface PlacedPhase extends Phase {
  readonly text: string
  readonly left: number
  readonly right: number
  /** Undefined if the label has no room. */
  labelLeft?: number | undefined
}

/** The mean width of a character of a label, and the gap between two labels. */
const CHARACTER_PX = 6.3
const GAP_PX = 10
/** A label is never further than this from its phase. */
const DISTANCE_MAX_PX = 50
const LABELS_MAX = 20

/** The place of a time on the timeline. A time outside the range is at its nearer end. */
export const pixelOf = (time: number, range: TimeRange, width: number): number =>
  Math.min(1, Math.max(0, positionInRange(time, range))) * width

function phaseText({ label, isWait, from, to }: Phase, now: number): string {
  const length = durationText(Math.max(1_000_000, (to ?? now) - from))
  return `${label}${isWait ? ',' : ''} ${length}`
}

/**
 * Returns the phases of the incident at a time, or else those of the latest one. An incident is a run
 * of phases without a gap. A plain start or update counts as the latest only while it lasts.
 */
export function incidentAt(phases: readonly Phase[], time: number | undefined): readonly Phase[] {
  const incidents: Phase[][] = []
  let end = Number.NEGATIVE_INFINITY
  for (const phase of phases) {
    if (phase.from > end) incidents.push([])
    incidents.at(-1)!.push(phase)
    end = Math.max(end, phase.to ?? Number.POSITIVE_INFINITY)
  }
  const isPointedAt = ({ from, to = time }: Phase) =>
    time !== undefined && from <= time && time <= to!
  const isNotable = ({ tone, to }: Phase) => tone !== 'busy' || to === undefined
  return (
    incidents.find((incident) => incident.some(isPointedAt)) ??
    incidents.findLast((incident) => incident.some(isNotable)) ??
    []
  )
}

interface Placing {
  readonly width: number
  readonly now: number
  /** The phases that may get a label. The default is all. */
  readonly labeled?: readonly Phase[]
}

/**
 * Centers each label on its phase. Labels that collide move apart and keep their order. If that takes
 * one too far, the shortest phase among them loses its label.
 */
export function placePhases(
  phases: readonly Phase[],
  range: TimeRange,
  { width, now, labeled: wanted = phases }: Placing,
): readonly PlacedPhase[] {
  const lengthOf = ({ from, to = now }: Phase) => to - from
  const placed = phases
    .filter(({ from, to = now }) => to >= range.from && from <= range.to)
    .map(
      (phase): PlacedPhase => ({
        ...phase,
        text: phaseText(phase, now),
        left: pixelOf(phase.from, range, width),
        right: pixelOf(phase.to ?? now, range, width),
      }),
    )
  const labeled = placed
    .filter(({ from, label }) => wanted.some((one) => one.from === from && one.label === label))

    .filter((phase) => !phase.to || lengthOf(phase) >= 500_000)
    .slice(-LABELS_MAX)
  const shiftOf = (phase: PlacedPhase) => Math.abs(phase.labelLeft! - centeredLeft(phase))
  for (;;) {
    spread(labeled, width)
    if (labeled.every((one) => one.labelLeft! >= 0 && shiftOf(one) < DISTANCE_MAX_PX)) return placed
    const isMoved = (one?: PlacedPhase) => one !== undefined && shiftOf(one) > 0
    const moved = labeled.filter((one, index) => isMoved(one) || isMoved(labeled[index + 1]))
    const [shortest = labeled[0]!] = moved.sort((a, b) => lengthOf(a) - lengthOf(b))
    shortest.labelLeft = undefined
    labeled.splice(labeled.indexOf(shortest), 1)
  }
}

const widthOf = ({ text }: PlacedPhase) => text.length * CHARACTER_PX + GAP_PX
const centeredLeft = (phase: PlacedPhase) =>
  (phase.left + phase.right + GAP_PX - widthOf(phase)) / 2

function spread(phases: readonly PlacedPhase[], width: number): void {
  let edge = 4
  for (const phase of phases) {
    phase.labelLeft = Math.max(edge, centeredLeft(phase))
    edge = phase.labelLeft + widthOf(phase)
  }
  edge = width
  for (const phase of phases.toReversed()) {
    edge = Math.min(phase.labelLeft!, edge - widthOf(phase))
    phase.labelLeft = edge
  }
}
