// The state of the dialog that shows the progress of opening files, and asks for a candidate.
import type { Candidate } from '#engine/import-export/app/candidates'
import { pageStore } from '../../session/owners/stores'

export interface Choice {
  /** The directory to which the candidates' paths are shown as relative. */
  readonly root: string
  readonly candidates: readonly Candidate[]
  /** Undefined unless the files may also be a workshop. */
  readonly openInstructions?: (() => void) | undefined
  choose(candidate: Candidate): void
}

export interface Opening {
  readonly text: string
  /** From 0 to 1. Undefined if the total is unknown. */
  readonly share?: number | undefined
  readonly choice?: Choice
  cancel(): void
}

export const openingStore = pageStore<{ readonly opening?: Opening | undefined }>(() => ({}))

export interface Progress {
  readonly signal: AbortSignal
  begin(text: string): void
  /** Lets the page draw and handle input now and then. Throws once the user has canceled. */
  report(share?: number): Promise<void>
  /** Throws if the user cancels. */
  ask(choice: Omit<Choice, 'choose'>): Promise<Candidate>
}
