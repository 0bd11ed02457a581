import type { Caption } from './caption'

/** An entry of the activity log. Captions and user actions are saved in IndexedDB in this shape. */
export interface ActivityItem extends Omit<Caption, 'topic'> {
  readonly id: string
  /** The arrival order, which breaks ties between items with the same time. */
  readonly order: number
  /**
   * The item's origin: a narrator's caption (`story`), an API Event (`api`) or a user action
   * (`you`).
   */
  readonly source: 'story' | 'api' | 'you'
  /** The display name of the item's main subject, such as `Pod web-1` or `worker-2`. */
  readonly about: string
  readonly count: number
}
