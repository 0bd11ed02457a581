import type { NextRowResult, Story, StoryRequest, StoryRow } from '#engine/lab/explanations/story'
import type { StoryMove } from '../commands/story'
import type { Session } from '../session/owners/session'
import { pageStore } from '../session/owners/stores'

/** Loads one story, performs the user's moves in it, and publishes its `Playback`. */
export interface StoryControls {
  open(): Promise<void>
  /** Called when the shown session or its lab state changes. */
  sync(session: Session): void
  close(): void
}

/** What the story's player publishes for the Explain panel. It outlives a session, like the story. */
export interface Playback {
  /** The player's request. It lags behind `useStory`'s by a render. Undefined before the first story. */
  readonly request?: StoryRequest
  /** Undefined until the story is loaded, and if the engine has no record of its anchor. */
  readonly story?: Story | undefined
  readonly isLoaded: boolean
  /** The index of the current row. The number of rows stands for the present, after the last row. */
  readonly position: number
  /**
   * The rows as far as they had happened at the moment of the rewind on the stage. They may fold fewer steps
   * than those of `story`. Undefined while the stage shows the present.
   */
  readonly earlierRows?: readonly StoryRow[] | undefined
  /** The number of rows that the panel lists. A followed input hides those that are still ahead. */
  readonly listedCount: number
  /**
   * Why the last wait for a row ended without one, or `live` if rows appear without a wait. Undefined
   * if the story may go on.
   */
  readonly end?: Exclude<NextRowResult['status'], 'row'> | 'live' | undefined
  /** The virtual time at which the current wait for a row began. Undefined if there is none. */
  readonly waitingSince?: number | undefined
  /** Whether the player is moving the cluster to the current row's moment. */
  readonly isMoving: boolean
  /** Whether the player steps through the remaining rows by itself. */
  readonly isPlaying: boolean
  /** The session that has recorded all rows, and so can return their details. */
  readonly source?: Session | undefined
  /** Cancels the current move, and stops playing. Undefined while no story is open. */
  stop?(): void
}

export const playbackStore = pageStore<Playback>(() => ({
  isLoaded: false,
  position: 0,
  listedCount: 0,
  isMoving: false,
  isPlaying: false,
}))

/** Whether Next can't lead beyond the known rows. */
export function hasLastRow(end: Playback['end']): boolean {
  return end === 'settled' || end === 'full' || end === 'live'
}

export function targetOf(move: StoryMove, position: number): number {
  if (move === 'next') return position + 1
  return move === 'back' ? position - 1 : move
}
