import type { Moment } from '#engine/lab/runs/moment'
import type { Lesson } from './format/lesson'

/** A built-in story as the build stores it, so that its first step needs no parser and no engine. */
export interface RecordedStory {
  readonly source: { readonly id: string; readonly text: string }
  readonly lesson: Lesson
  /** The cluster at the end of the story's `Start`. */
  readonly firstMoment: Moment
}
