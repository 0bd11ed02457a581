// Opens and steps the story of the Follow panel, for the editor, the clock and the shortcuts.
import { pageStore } from '../base/stores'
import type { Session } from '../session/session'
import { useStory } from '../session/story-state'

export type StoryMove = 'next' | 'back'

/** The moves that the user has requested and the Follow panel hasn't made yet, oldest first. */
export const useStoryMoves = pageStore<{ readonly queue: readonly StoryMove[] }>(() => ({
  queue: [],
}))

/** Moves the open story by one row. Returns false if no story is open. */
export function stepStory(move: StoryMove): boolean {
  if (!useStory.getState().request) return false
  useStoryMoves.setState(({ queue }) => ({ queue: [...queue, move] }))
  return true
}

/** Pauses the clock, and opens the Follow panel on the user's next input. */
export async function followNextInput({ engine }: Session): Promise<void> {
  const [paused] = await engine.lab.command([{ type: 'speed', speed: 0 }])
  if (paused) useStory.getState().follow({ type: 'input', since: paused.time })
}
