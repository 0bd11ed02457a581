// The Explain panel's own sentences. Those of the rows come from the engine.
import type { Story, StoryRequest } from '#engine/lab/explanations/story'
import { durationText } from '../base/time'
import type { Playback } from './playback-state'

/** The question above a story's title. The title is the first cause, so this names the subject. */
export function questionText({ question, anchor }: StoryRequest): string {
  if (question === 'follow') return 'What does this cause?'
  const subject = 'object' in anchor ? `${anchor.object.kind} ${anchor.object.name}` : 'this'
  return `What led to ${subject}, and what came of it?`
}

/** Formats the virtual microseconds between two rows: `+3 ms`, `+1.2 s`, `+5 min`. */
export function gapText(micros: number): string {
  const ms = Math.max(0, micros) / 1000
  if (ms > 0 && ms < 0.5) return '<1 ms'
  if (ms < 999.5) return `+${Math.round(ms)} ms`
  if (ms < 9950) return `+${Number((ms / 1000).toFixed(1))} s`
  return `+${durationText(micros)}`
}

/** Formats the gap between two inferred rows, whose times have whole seconds. */
export function coarseGapText(micros: number): string {
  return `+${durationText(micros)}`
}

/** The text of the entry after the last row. */
export function endText(end: Playback['end']): string {
  switch (end) {
    case 'settled':
      return 'Nothing more follows for now.'
    case 'live':
      return 'Now. Further steps appear as they happen.'
    case 'timedOut':
      return 'Nothing followed for 10 min. Step forward waits again.'
    case 'full':
      return "The story goes on, but Explain can't list more steps."
    default:
      return 'What happens next?'
  }
}

/** The note above a story whose first cause is missing. Undefined if the first cause is known. */
export function originText(origin: Story['origin']): string | undefined {
  if (origin === 'unknown') return "What came before the first step wasn't recorded."
  if (origin === 'forgotten')
    return 'What came before the first step is too old, and no longer recorded.'
  return undefined
}

/** The note in place of a story whose anchor is unknown. `hasRecord` is false for a real cluster. */
export function missingText(hasRecord: boolean): string {
  if (!hasRecord) return "This page doesn't have the object, so it can't infer a story."
  return "There's no record of a change to this. Older changes aren't kept."
}
