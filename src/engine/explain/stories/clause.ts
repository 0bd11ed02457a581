/** The wording of what a step did, with the variants that a row of Explain needs when it merges several steps. */
export interface Clause {
  /** Steps of one actor can share a row if their topics are equal. */
  readonly topic: string
  /** The kind of the objects that the step acted on, such as `Pod`. A row counts them, as in "3 pods". */
  readonly kind: string
  /** The names of the objects that this step acted on. */
  readonly subjects: readonly string[]
  /** The clause for this step alone, in the past tense: `created pod web…x2x9k`. */
  readonly text: string
  /** The actor's machine, if the sentence names it. */
  readonly machine?: string | undefined
  /** What follows `text` and its plural: `, which became Terminating`. */
  readonly effect?: string | undefined
  /** Returns the clause for several objects, given a count such as `3 pods`. Undefined if `text` has no plural form. */
  readonly plural?: ((counted: string) => string) | undefined
  /** Returns a further sentence about the row's other objects, given a count such as `2 more pods`. */
  readonly addition?: ((counted: string) => string) | undefined
  /** True if the sentence leaves out what the actor observed ("saw …, so it"), because `text` already includes that. */
  readonly omitsDecision?: boolean | undefined
  /** For an EndpointSlice: whether the subjects became ready endpoints. */
  readonly isAdded?: boolean | undefined
  /** True if the actor retries this step, so that the row counts the repeats. Repeats for a pod are always counted. */
  readonly isRetried?: boolean | undefined
  /** Returns the clause for an actor that has handled only some objects: `created 2 of the 3 that were missing`. */
  readonly partial?: ((done: number, total: number) => string) | undefined
  /**
   * - `routine`: bookkeeping, such as a status counter. It gets a row only if the user asks about it.
   * - `minor`: it gets a row, but is the first to be left out when a chain of causes is too long.
   */
  readonly weight?: 'routine' | 'minor' | undefined
}

/** Returns all that follows the actor in a sentence. `action` replaces the clause's `text`. */
export function predicateOf({ machine, text, effect = '' }: Clause, action = text): string {
  return `${machine === undefined ? '' : `on ${machine} `}${action}${effect}`
}

/** The part of a clause that depends on the write. The subject defaults to the written object. */
export type WriteClause = Omit<Clause, 'kind' | 'subjects'> & Partial<Clause>
