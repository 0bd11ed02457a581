import type { Caption } from '#engine/lab/explanations/caption'
import { kindTitle, pathOfReference, subjectOfPath } from '../../session/objects/object-path'
import type { Subject } from '../../session/subject'

/** An entry of the activity log: a caption or an API Event. */
export interface ActivityItem extends Omit<Caption, 'id' | 'step' | 'subjects' | 'isInput'> {
  readonly id: string
  /** The arrival order, which breaks ties between items with the same time. */
  readonly order: number
  /** The item's origin: an API Event (`api`), a user action (`you`) or any other caption (`story`). */
  readonly source: 'story' | 'api' | 'you'
  /** The step of the cause record. Undefined for an Event, and for a caption that was stored. */
  readonly step?: number
  readonly subjects: readonly Subject[]
  /** The display name of the item's main subject, such as `Pod web-1` or `worker-2`. */
  readonly about: string
  readonly count: number
}

export function itemOfCaption({ id, isInput, ...caption }: Caption): ActivityItem {
  const subjects = caption.subjects.map((subject) => subjectOfPath(pathOfReference(subject)))
  return {
    ...caption,
    id: `caption ${id}`,
    order: id,
    source: isInput ? 'you' : 'story',
    subjects,
    about: subjects[0] ? kindTitle(subjects[0]) : '',
    count: 1,
  }
}
