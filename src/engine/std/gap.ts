// A gap is a place where the simulation refuses, ignores or guesses. Code that reaches one describes
// it as a `Gap`, and the program or component that reports it adds it to the run's `GapRecord`.

export type GapKind = 'program' | 'option' | 'operand' | 'image' | 'package' | 'download' | 'field'

export interface Gap {
  /**
   * - `refused`: the simulation reported an error in place of doing it.
   * - `ignored`: it went on as if it hadn't been asked.
   * - `guessed`: it made up a likely outcome.
   */
  readonly handling: 'refused' | 'ignored' | 'guessed'
  /** A subcommand counts as a program, and a setting or an annotation as a field. */
  readonly kind: GapKind
  /** What isn't simulated, as the user wrote it: `--post-renderer`, `docker run`, `shop:1`. */
  readonly name: string
  /** The sentence for the user. Print the result of `recordGap`, which also records it. */
  readonly notice: string
  /** Whether the real thing changes nothing and only shows something, as a dashboard does. */
  readonly isDisplayOnly?: boolean
  /** The work that counts as a success without having run, such as `pg_dump` or `some SQL`. */
  readonly skippedWork?: string | undefined
}

/** With this variable, a typed command succeeds even if its program isn't simulated. */
export const guessVariable = 'KUBARIUM_GUESS'

export function refusedGap(
  kind: GapKind,
  name: string,
  notice = `Kubarium doesn't simulate ${name}`,
): Gap {
  return { handling: 'refused', kind, name, notice }
}

export function ignoredGap(
  kind: GapKind,
  name: string,
  notice = `Kubarium doesn't simulate ${name}, so it has no effect`,
): Gap {
  return { handling: 'ignored', kind, name, notice }
}

export function guessedGap(kind: GapKind, name: string, notice: string): Gap {
  return { handling: 'guessed', kind, name, notice }
}

/** An error that ends a program. It carries its gap, if it has one, to the code that prints it. */
export class ProgramError extends Error {
  readonly gap: Gap | undefined

  constructor(reason: string | Gap) {
    super(typeof reason === 'string' ? reason : reason.notice)
    this.gap = typeof reason === 'string' ? undefined : reason
  }
}

export interface GapRecorder {
  /** Adds a gap to the run's record, and returns its notice. */
  recordGap(gap: Gap): string
}

/** Returns an error's text to print. If the error is or has a gap, that is recorded. */
export function recordError(recorder: GapRecorder, error: string | Gap | ProgramError): string {
  if (typeof error === 'string') return error
  if (!(error instanceof Error)) return recorder.recordGap(error)
  if (error.gap) recorder.recordGap(error.gap)
  return error.message
}
