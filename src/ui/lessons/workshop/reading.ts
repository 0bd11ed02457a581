import { createContext, useContext } from 'react'
import type { LineOutcome } from '#engine/lab/inspections/lines'
import type { ParsedPage } from '#teaching/workshops/format/parse-page'
import type { Workshop, WorkshopCommand } from '#teaching/workshops/format/workshop'
import type { Run } from '../../session/owners/run'
import type { Session } from '../../session/owners/session'
import { runStore } from '../../session/owners/stores'
import { returnToPresent } from '../lesson-actions'

/** What the parts of a page's text share. */
export interface Reading {
  readonly run: Run
  readonly workshop: Workshop
  readonly path: string
  readonly parsed: ParsedPage
  goTo(page: number, anchor?: string): void
}

export const ReadingContext = createContext<Reading | undefined>(undefined)

export const useReading = (): Reading => useContext(ReadingContext)!

interface ReadingState {
  readonly lines: readonly LineOutcome[]
  /** Why each of the page's commands won't work, if that is known. */
  readonly gaps: ReadonlyMap<WorkshopCommand, string>
  /** The sites from which the user has allowed pictures. */
  readonly pictureHosts: readonly string[]
}

export const readingStore = runStore<ReadingState>(() => ({
  lines: [],
  gaps: new Map(),
  pictureHosts: [],
}))

/** Ends a rewind, because the workshop's buttons act on the present. */
export function presentOf(run: Run): Session {
  if (run.isRewind) void returnToPresent(run.page)
  return run.present
}
