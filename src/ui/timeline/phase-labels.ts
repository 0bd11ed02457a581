import type { Phase } from '../../lab/inspections/history'
import { durationText } from '../base/time'
import { positionInRange, type TimeRange } from './marks'

/** A phase on the timeline. All positions are in pixels. */
export interface PlacedPhase extends Phase {
  readonly text: string
  readonly left: number
  readonly right: number
  /** Undefined if the label has no room. */
  readonly labelLeft: number | undefined
}

/** The mean width of a character of a label, and the gap between two labels. */
const CHARACTER_PX = 6.3
const GAP_PX = 10
/** A label is never further than this from its phase. */
const DISTANCE_MAX_PX = 240

export function phaseText({ label, from, to }: Phase, now: number): string {
  const length = durationText(Math.max(1_000_000, (to ?? now) - from))
  return `${label}${label.startsWith('waiting for') ? ',' : ''} ${length}`
}

/**
 * Centers each label on its phase. Where phases are too narrow, the labels keep their order and move
 * to the left, and the newest get the room first.
 */
export function placePhases(
  phases: readonly Phase[],
  range: TimeRange,
  { width, now }: { readonly width: number; readonly now: number },
): readonly PlacedPhase[] {
  const xOf = (time: number) => Math.min(1, Math.max(0, positionInRange(time, range))) * width
  const shown = phases.filter(({ from, to = now }) => to >= range.from && from <= range.to)
  let limit = width - 4
  return shown.toReversed().map((phase) => {
    const [left, right] = [xOf(phase.from), xOf(phase.to ?? now)]
    const text = phaseText(phase, now)
    const labelWidth = text.length * CHARACTER_PX
    const x = Math.min(Math.max(4, (left + right - labelWidth) / 2), limit - labelWidth)
    const fits = x >= 0 && left - x - labelWidth < DISTANCE_MAX_PX
    // A phase of a moment would only push the others' labels away.
    const isShown = fits && (phase.to ?? now) - phase.from >= 500_000
    if (isShown) limit = x - GAP_PX
    return { ...phase, text, left, right, labelLeft: isShown ? x : undefined }
  })
}
