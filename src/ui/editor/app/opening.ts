// The state of the dialog that shows the progress of opening files, and asks for a candidate.
import type { AppCandidate } from '#engine/import-export/app/candidates'
import { pageStore } from '../../session/owners/stores'

export interface AppChoice {
  /** The directory to which the candidates' paths are shown as relative. */
  readonly root: string
  readonly candidates: readonly AppCandidate[]
  /** Undefined unless the files may also be a workshop. */
  readonly openInstructions?: (() => void) | undefined
  choose(candidate: AppCandidate): void
}

export interface OpeningStatus {
  readonly text: string
  /** From 0 to 1. Undefined if the total is unknown. */
  readonly share?: number | undefined
  readonly choice?: AppChoice
  cancel(): void
}

export const openingStore = pageStore<{ readonly opening?: OpeningStatus | undefined }>(() => ({}))

export interface OpeningProgress {
  readonly signal: AbortSignal
  begin(text: string): void
  /** Lets the page draw and handle input now and then. Throws once the user has canceled. */
  report(share?: number): Promise<void>
  /** Throws if the user cancels. */
  ask(choice: Omit<AppChoice, 'choose'>): Promise<AppCandidate>
}
