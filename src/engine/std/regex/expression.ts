import { type Bytes, bytesOf, textOf } from '../bytes'
import { type CompiledPattern, Matcher } from './matcher'
import { PerlParser } from './perl-syntax'
import { type RegexStep, StepCompiler } from './steps'
import {
  BadExpression,
  type Boundary,
  PosixParser,
  type RegexNode,
  type Syntax,
  sequence,
} from './syntax'

export { BadExpression } from './syntax'

export interface ExpressionOptions extends Syntax {
  /** Restricts matches to whole words or whole lines, like `grep -w` and `grep -x`. */
  readonly whole?: 'word' | 'line' | undefined
}

/**
 * The start and end offsets of a match and of its groups, in pairs. Both are -1 for a group that
 * did not participate.
 */
export type Match = readonly number[]

/** A regular expression match and its groups, as strings. */
export interface Captures {
  /** The byte offset at which the match starts. */
  readonly index: number
  /**
   * The text of the whole regex match, then of each capture group. Undefined for a group that did
   * not participate.
   */
  readonly groups: readonly (string | undefined)[]
  readonly named: ReadonlyMap<string, string>
}

/**
 * A user's regular expression, matched against UTF-8 text. The POSIX kinds find the leftmost
 * longest match, the others the leftmost first. A search takes time proportional to the sizes of
 * the text and the expression, and has a step limit. The native `RegExp` has neither bound, so
 * users' patterns must never reach it.
 */
export class Expression {
  readonly #plan: CompiledPattern
  /** The literal text that every match of the regex starts with. Empty if there is none. */
  readonly #prefix: Bytes
  /** Whether a match can start only at the start of the text. */
  readonly #isAnchored: boolean
  /**
   * A literal that every match of the regex must contain, the last if there are several. Empty if
   * there is none.
   */
  readonly #required: Bytes
  readonly groups: number
  readonly names: ReadonlyMap<number, string>

  /** Like the constructor, but returns the error of an invalid pattern. */
  static compile(source: string, options: ExpressionOptions): Expression | BadExpression {
    try {
      return new Expression(source, options)
    } catch (error) {
      if (error instanceof BadExpression) return error
      throw error
    }
  }

  /** Compiles a pattern. Throws `BadExpression` if it is invalid. */
  constructor(source: string, options: ExpressionOptions) {
    const { ignoreCase = false, kind, whole } = options
    const isPosix = kind !== 'perl' && kind !== 're2'
    // `PerlParser` handles the multiline flag itself, because a pattern can change it with `(?m)`.
    const isMultiline = !isPosix || options.isMultiline === true
    const parser = isPosix ? new PosixParser(source, options) : new PerlParser(source, options)
    const part = withBoundaries(parser.parse(), whole)
    const { steps, forks } = new StepCompiler(part, ignoreCase)
    const { groups } = parser
    const isPathDependent = steps.some((step) => ['same', 'look', 'atomic'].includes(step.do))
    this.groups = groups
    this.names = parser instanceof PerlParser ? parser.names : new Map()
    this.#plan = { steps, forks, groups, isMultiline, isLongest: isPosix, isPathDependent }
    this.#prefix = literalPrefixOf(steps)
    this.#required = requiredOf(part)
    const border = steps[0]?.do === 'border' ? steps[0].border : undefined
    this.#isAnchored = border === 'text begin' || (border === 'line begin' && !isMultiline)
  }

  test(text: Bytes): boolean {
    return this.search(text, 0) !== undefined
  }

  /**
   * Returns the first match that starts at byte offset `from` or later. Undefined if there is none.
   */
  search(text: Bytes, from: number): Match | undefined {
    if (this.#isAnchored && from > 0) return undefined
    return this.#search(new Matcher(this.#plan, text, from), text, from)
  }

  /**
   * Like `search`, but gives up after `stepsMax` steps. Also returns the number of steps that it
   * took, which is infinite if the text is too long to search to its end.
   */
  searchWithin(
    text: Bytes,
    from: number,
    stepsMax: number,
  ): { match: Match | undefined; steps: number } {
    if (this.#isAnchored && from > 0) return { match: undefined, steps: 0 }
    const matcher = new Matcher(this.#plan, text, from)
    matcher.stepsMax = Math.min(stepsMax, matcher.stepsMax)
    const match = this.#search(matcher, text, from)
    return { match, steps: !match && matcher.end < text.length ? Infinity : matcher.steps }
  }

  /** The number of instructions in the compiled pattern. */
  get size(): number {
    return this.#plan.steps.length
  }

  /** Returns the regex's first match in a string. Undefined if there is none. */
  exec(text: string): Captures | undefined {
    const bytes = bytesOf(text)
    const match = this.search(bytes, 0)
    return match && this.#captures(bytes, match)
  }

  /** Like `exec`, but fails where PCRE's backtracking would exceed its match limit. */
  execWithMatchLimit(text: string): Captures | 'match limit' | undefined {
    const bytes = bytesOf(text)
    const matcher = new Matcher(this.#plan, bytes, 0, true)
    const match = this.#search(matcher, bytes, 0)
    if (match) return this.#captures(bytes, match)
    // PCRE rejects a string that lacks the pattern's required literal before it starts
    // backtracking, so such a string never reaches the match limit.
    const isAttempted = bytes.toLowerCase().includes(this.#required.toLowerCase())
    return matcher.hasGivenUp && isAttempted ? 'match limit' : undefined
  }

  #captures(text: Bytes, match: Match): Captures {
    const groups = Array.from({ length: this.groups + 1 }, (_, number) => {
      const start = match[number * 2] ?? -1
      return start < 0 ? undefined : textOf(text.slice(start, match[number * 2 + 1]))
    })
    const named = new Map([...this.names].map(([number, name]) => [name, groups[number] ?? '']))
    return { index: match[0] ?? 0, groups, named }
  }

  #search(matcher: Matcher, text: Bytes, from: number): Match | undefined {
    for (let index = from; index <= matcher.end && !matcher.hasGivenUp; index++) {
      if (this.#prefix !== '') {
        index = text.indexOf(this.#prefix, index)
        if (index < 0) return undefined
      }
      const found = matcher.matchAt(index)
      if (found || this.#isAnchored) return found
      // Skip UTF-8 continuation bytes: a match cannot start inside a character.
      while ((text.charCodeAt(index + 1) & 0xc0) === 0x80) index++
    }
    return undefined
  }
}

function withBoundaries(part: RegexNode, whole: ExpressionOptions['whole']): RegexNode {
  if (!whole) return part
  const before: Boundary = whole === 'line' ? 'text begin' : 'no word before'
  const after: Boundary = whole === 'line' ? 'text end' : 'no word after'
  return sequence([{ is: 'border', border: before }, part, { is: 'border', border: after }])
}

function requiredOf(part: RegexNode): Bytes {
  const last = part.is === 'sequence' ? part.parts.findLast(({ is }) => is === 'character') : part
  return last?.is === 'character' && last.code < 0x80 ? String.fromCharCode(last.code) : ''
}

function literalPrefixOf(steps: readonly RegexStep[]): Bytes {
  let prefix = ''
  for (const step of steps) {
    if (step.do === 'save') continue
    if (step.do !== 'character' || step.code !== step.other) break
    prefix += String.fromCodePoint(step.code)
  }
  return bytesOf(prefix)
}
