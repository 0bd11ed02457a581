/** What a step did, in the forms that a row needs when more steps fold into it. */
export interface Clause {
  /** Steps of one actor can share a row if their topics are equal. */
  readonly topic: string
  /** The kind of the things that the row counts: `Pod`. */
  readonly kind: string
  /** The names of those things in this step. */
  readonly subjects: readonly string[]
  /** The clause for this step alone, in the past tense: `created pod web…x2x9k`. */
  readonly text: string
  /** The actor's machine, if the sentence names it. */
  readonly machine?: string | undefined
  /** What follows `text` and its plural: `, which became Terminating`. */
  readonly effect?: string | undefined
  /** Returns the clause for several subjects, given `3 pods`. Undefined if `text` must stay. */
  readonly plural?: ((counted: string) => string) | undefined
  /** Returns the sentence that adds further subjects, given `2 more pods`. */
  readonly addition?: ((counted: string) => string) | undefined
  /** True if the step's decision would only repeat the clause. */
  readonly omitsDecision?: boolean | undefined
  /** For an EndpointSlice: whether the subjects became ready endpoints. */
  readonly isAdded?: boolean | undefined
  /** True if a row counts the steps that repeat this one, whatever their `kind`. */
  readonly isRetried?: boolean | undefined
  /** Returns the clause for some of the `total` subjects that the decision accounts for. */
  readonly partial?: ((done: number, total: number) => string) | undefined
  /**
   * - `routine`: bookkeeping, such as a status counter. It gets a row only if the user asks about it.
   * - `minor`: it gets a row, but a long answer to Why leaves it out.
   */
  readonly weight?: 'routine' | 'minor' | undefined
}

/** Returns all that follows the actor in a sentence. `action` replaces the clause's `text`. */
export function predicateOf({ machine, text, effect = '' }: Clause, action = text): string {
  return `${machine === undefined ? '' : `on ${machine} `}${action}${effect}`
}

/** The part of a clause that depends on the write. The subject defaults to the written object. */
export type WriteClause = Omit<Clause, 'kind' | 'subjects'> & Partial<Clause>
