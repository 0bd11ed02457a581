/** What Apply will do because of one edited field of a manifest. */
export interface ApplyEffect {
  /** The field in the manifest. For a removed field its parent, and for a new object `kind`. */
  readonly path: readonly (string | number)[]
  /** A few lowercase words, such as "adds 2 pods". */
  readonly text: string
  /** A sentence or two, or the API server's message for a refusal. */
  readonly detail?: string
  readonly isRefused?: true
}
