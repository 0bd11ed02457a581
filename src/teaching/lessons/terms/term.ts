export interface Term {
  /** A kind is spelled as in the API. */
  readonly name: string
  /** Short names, spellings with spaces and everyday names, without plurals. */
  readonly otherNames: readonly string[]
  /** The stage's word for it, if that isn't its name. It may be another term's name in a search. */
  readonly stageNoun?: string
  /** Two sentences of plain text. The first stands alone, as a tooltip. */
  readonly definition: string
  /** The id of the example that introduces it. Undefined if no example shows it. */
  readonly example?: string
}
