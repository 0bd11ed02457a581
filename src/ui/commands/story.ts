// Opens and steps the story of the Explain panel, for the editor, the clock and the shortcuts.
import type { ClockSpeed } from '../session/engine/clock-mode'
import type { Page } from '../session/owners/page'
import type { Session } from '../session/owners/session'
import { pageStore } from '../session/owners/stores'
import { storyStore } from '../session/teaching/story-state'
import { stopClock } from './clock'

/** A move by one row, or to the row with an index. */
export type StoryMove = 'next' | 'back' | number

interface StoryControlState {
  /** The moves that the user has requested and the story's player hasn't made yet, oldest first. */
  readonly moves: readonly StoryMove[]
  /** The speed to resume when the story closes. Undefined unless the story paused the clock. */
  readonly resumeSpeed?: ClockSpeed | undefined
}

export const storyControlStore = pageStore<StoryControlState>(() => ({ moves: [] }))

/** Moves to another row of the open story. Returns false if no story is open. */
export function stepStory(page: Page, move: StoryMove): boolean {
  if (!storyStore(page).getState().request) return false
  storyControlStore(page).setState(({ moves }) => ({ moves: [...moves, move] }))
  return true
}

/** Pauses the clock until the story closes. Returns the exact virtual time of the pause. */
export async function pauseForStory(session: Session): Promise<number> {
  const speed = session.lab.get()?.speed ?? 0
  if (speed !== 0) storyControlStore(session.page).setState({ resumeSpeed: speed })
  await stopClock(session)
  return (await session.engine.lab.state()).time
}

/** Pauses the clock, and opens the Explain panel on the user's next input. */
export async function explainNextInput(session: Session): Promise<void> {
  // The engine performs an input in the next microsecond.
  const since = (await pauseForStory(session)) + 1
  storyStore(session.page).getState().follow({ type: 'input', since })
}
