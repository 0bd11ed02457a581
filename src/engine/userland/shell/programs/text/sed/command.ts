// The parsed form of a sed script.
import type { Expression } from '../../../../../std/regex/expression'

export type SedAddress =
  | { readonly is: 'line'; readonly line: number }
  | { readonly is: 'last' }
  /**
   * A `/regex/` address. An undefined `expression` is the empty regex, which reuses the last regex
   * used.
   */
  | { readonly is: 'match'; readonly expression: Expression | undefined }
  /** A `first~step` address. As a second address, `~step` is stored with `first` set to -1. */
  | { readonly is: 'step'; readonly first: number; readonly step: number }
  | { readonly is: 'lines after'; readonly lines: number }

/**
 * One piece of an `s` command's replacement: a literal string, a capture group number, or a case
 * conversion.
 */
export type ReplacementPiece = string | number | { readonly to: 'U' | 'L' | 'u' | 'l' | 'E' }

export interface Substitution {
  readonly expression: Expression | undefined
  readonly pieces: readonly ReplacementPiece[]
  /**
   * The numeric flag of sed's `s` command, as in `s/a/b/2`: the first match to replace, counted
   * from 1.
   */
  readonly number: number
  readonly isGlobal: boolean
  readonly isPrinted: boolean
  readonly file: string | undefined
}

export interface SedCommand {
  readonly first: SedAddress | undefined
  readonly second: SedAddress | undefined
  readonly isNegated: boolean
  readonly name: string
  /**
   * The command's argument: the text of `a`, `c` and `i`, the file of `r`, `R`, `w` and `W`, a
   * label, or the number of `q`, `Q` and `l`.
   */
  readonly text: string
  readonly substitution?: Substitution | undefined
  /** For the `y` command, the replacement of each character. */
  readonly map?: ReadonlyMap<string, string> | undefined
  /**
   * The index of the command to jump to: for `b`, `t` and `T`, and for `{` when its address does
   * not match.
   */
  target: number
}
