// What the text editor needs in order to show the lines that must agree.

export interface Position {
  readonly line: number
  readonly column: number
}

/** A part of a line. Columns are 1-based, and the end is exclusive. */
export interface Word {
  readonly line: number
  readonly start: number
  readonly end: number
}

/** Returns the word at a position, followed by its matching fields. Empty if it has none. */
export type MatchingFieldsAt = (position: Position) => readonly Word[]

export interface CompletionValue {
  /** As it is written in YAML. A key without a value ends with a space. */
  readonly text: string
  /** Where it comes from, such as `ConfigMap settings`. */
  readonly detail: string
}

/** Returns the values that can replace the word at a position. Undefined if it is in no field. */
export type Complete = (
  text: string,
  position: Position,
) => Promise<{ readonly word: Word; readonly values: readonly CompletionValue[] } | undefined>

/** Each method returns the function that stops it. */
export interface MatchSurface {
  /** Highlights the matching fields of the word at the cursor, while the editor has `text`. */
  highlight(text: string, matchingFieldsAt: MatchingFieldsAt): () => void
  complete(complete: Complete): () => void
}
