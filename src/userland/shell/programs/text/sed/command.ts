import type { Expression } from '../../../../regex/expression'

export type Address =
  | { readonly is: 'line'; readonly line: number }
  | { readonly is: 'last' }
  /** Missing: the one that was used last. */
  | { readonly is: 'match'; readonly expression: Expression | undefined }
  /** `first~step`, and as the second address `~step`. */
  | { readonly is: 'step'; readonly first: number; readonly step: number }
  | { readonly is: 'lines after'; readonly lines: number }

/** What a replacement is put together from: a text, a group, or a change of case. */
export type Piece = string | number | { readonly to: 'U' | 'L' | 'u' | 'l' | 'E' }

export interface Substitution {
  readonly expression: Expression | undefined
  readonly pieces: readonly Piece[]
  /** From which match on. */
  readonly number: number
  readonly isGlobal: boolean
  readonly isPrinted: boolean
  readonly file: string | undefined
}

export interface Command {
  readonly first: Address | undefined
  readonly second: Address | undefined
  readonly isNegated: boolean
  readonly name: string
  /** Text of `a`, `c`, `i`; file of `r`, `R`, `w`, `W`; label; number of `q`, `Q`, `l`. */
  readonly text: string
  readonly substitution?: Substitution | undefined
  /** What `y` puts in the place of each character. */
  readonly map?: ReadonlyMap<string, string> | undefined
  /** Where `{` goes when its address does not fit, and `b`, `t`, `T` go. */
  target: number
}
