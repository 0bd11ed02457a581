// What the user did in a step, as the captions record it, and what that caused.
import { useSyncExternalStore } from 'react'
import type { StoryAnchor } from '#engine/lab/explanations/story'
import type { LabChannel } from '#engine/lab/lab'
import { activityOf } from '../kinds/activity/activity-of'
import type { ActivityItem } from '../kinds/activity/item'
import type { OpenLesson } from '../session/teaching/open-lesson'

/** Returns a value that `select` derives from the user's actions in the open step, oldest first. */
export function useStepActions<T extends string | number | undefined>(
  { session, status }: OpenLesson,
  select: (actions: readonly ActivityItem[]) => T,
): T {
  const { beganAt, doneAt = Number.POSITIVE_INFINITY } = status
  const log = activityOf(session)
  const isAction = ({ source, time }: ActivityItem) =>
    source === 'you' && time > beganAt && time <= doneAt
  return useSyncExternalStore(log.subscribe, () => select(log.captions().filter(isAction)))
}

/** How many of a step's actions are compared. Each one costs a search of the cause record. */
const ACTIONS_MAX = 12

/**
 * Returns the action with the longest story, given each action's id in the cause record. Undefined if
 * none caused anything.
 */
export async function findLongestStory(
  lab: Pick<LabChannel, 'story'>,
  actions: readonly number[],
): Promise<StoryAnchor | undefined> {
  let longest: { readonly anchor?: StoryAnchor; readonly rowCount: number } = { rowCount: 1 }
  for (const id of actions.slice(-ACTIONS_MAX)) {
    const anchor = { type: 'step', id } as const
    const rowCount = (await lab.story({ question: 'follow', anchor }))?.rows.length ?? 0
    if (rowCount > longest.rowCount) longest = { anchor, rowCount }
  }
  return longest.anchor
}
