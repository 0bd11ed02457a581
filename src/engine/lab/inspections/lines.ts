// What a workshop asks the user's computer: how typed lines ended, and which commands it lacks.
import type { ActionId } from '../../sim/actions'
import type { GapEntry } from '../../sim/gap-record'
import type { Gap } from '../../std/gap'

/** A line that a shell ran on the user's computer or on a machine. Shells in pods report none. */
export interface LineOutcome {
  /** Counts the run's lines from 1. */
  readonly id: number
  readonly line: string
  /** Undefined while it runs. */
  readonly code?: number
  /** The end of its output. */
  readonly output: string
  /** What it reached before it ended, also in pods and on other machines, and with its output hidden. */
  readonly gaps: readonly GapEntry[]
  readonly action?: ActionId | undefined
}

export interface LinesRequest {
  readonly kind: 'lines'
  /** Selects the lines with a greater id. */
  readonly after: number
}

export interface LinesInspection {
  readonly kind: 'lines'
  readonly lastId: number
  readonly lines: readonly LineOutcome[]
}

export interface SupportRequest {
  readonly kind: 'support'
  /** The words of each call of a program, from its name on. */
  readonly calls: readonly (readonly string[])[]
}

export interface SupportInspection {
  readonly kind: 'support'
  /** For each call, the gap that its words alone show. Undefined if they show none. */
  readonly gaps: readonly (Gap | undefined)[]
}
