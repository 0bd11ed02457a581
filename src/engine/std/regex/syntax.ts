import { type CharacterSet, isSpace, parseBracket } from './bracket'
import { isWordCode } from './characters'

/** A zero-width assertion about the position between two characters. */
export type Boundary =
  | 'line begin'
  | 'line end'
  | 'text begin'
  | 'text end'
  /** PCRE's `$`: the end of the text, or before a newline that ends it. */
  | 'last line end'
  | 'word begin'
  | 'word end'
  | 'word border'
  | 'no border'
  | 'no word before'
  | 'no word after'

/**
 * A node of a regular expression's syntax tree. `same` is a back reference, and `look` is a
 * lookahead or lookbehind.
 */
export type RegexNode =
  | { readonly is: 'character'; readonly code: number; readonly ignoreCase?: boolean }
  | { readonly is: 'any' }
  | { readonly is: 'set'; readonly set: CharacterSet }
  | { readonly is: 'border'; readonly border: Boundary }
  | { readonly is: 'group'; readonly part: RegexNode; readonly number: number }
  | { readonly is: 'same'; readonly number: number }
  | { readonly is: 'sequence'; readonly parts: readonly RegexNode[] }
  | { readonly is: 'choice'; readonly parts: readonly RegexNode[] }
  | {
      readonly is: 'repeat'
      readonly part: RegexNode
      readonly min: number
      readonly max: number
      /** Whether the repetition matches as few times as possible. */
      readonly isLazy?: boolean
    }
  | {
      readonly is: 'look'
      readonly part: RegexNode
      readonly isBehind: boolean
      readonly isNegated: boolean
    }
  /** An atomic group, `(?>…)`: the matcher doesn't backtrack into it once it has matched. */
  | { readonly is: 'atomic'; readonly part: RegexNode }
  /** PCRE's `\K`, which resets the start of the match to the current position. */
  | { readonly is: 'keep' }

export interface Syntax {
  /**
   * The dialect: `basic` and `extended` are POSIX, `fixed` is a literal string, `perl` is PCRE, and
   * `re2` is Go's `regexp`.
   */
  readonly kind: 'basic' | 'extended' | 'fixed' | 'perl' | 're2'
  readonly ignoreCase?: boolean
  /** `^` and `$` match at each line of the text. */
  readonly isMultiline?: boolean
  /**
   * Whether `.` matches a newline in the `perl` and `re2` dialects. In POSIX expressions it always
   * does.
   */
  readonly dotAll?: boolean
  /** Additional backslash escapes for single characters, such as `{ n: '\n' }`. */
  readonly escapes?: Readonly<Record<string, string>>
  /**
   * Whether to parse as awk does: escapes also apply inside brackets, and there are no back
   * references.
   */
  readonly isAwk?: boolean
}

/** The error for an invalid regular expression. Its message is the text that programs print. */
export class BadExpression extends Error {
  /** The offset in the regex at which parsing failed. Undefined if the error has no position. */
  readonly offset: number | undefined

  constructor(message: string, offset?: number) {
    super(message)
    this.offset = offset
  }
}

/** PCRE2's default limit for nested parentheses. It keeps the parsers within the stack. */
export const nestingMax = 250

const repeatsMax = 32_767
const borders: { readonly [letter: string]: Boundary } = {
  '<': 'word begin',
  '>': 'word end',
  b: 'word border',
  B: 'no border',
  '`': 'text begin',
  "'": 'text end',
}
const word: CharacterSet = { isNegated: false, ranges: [], classes: [isWordCode] }
const space: CharacterSet = { isNegated: false, ranges: [], classes: [isSpace] }
const shorthandSets: { readonly [letter: string]: CharacterSet } = {
  w: word,
  W: { ...word, isNegated: true },
  s: space,
  S: { ...space, isNegated: true },
}

/** Parses POSIX basic and extended expressions, with GNU's extensions: glibc's `regcomp`. */
export class PosixParser {
  readonly #source: readonly string[]
  readonly #syntax: Syntax
  readonly #isExtended: boolean
  #at = 0
  #depth = 0
  groups = 0
  /** The numbers of the groups closed so far. A back reference may refer only to those. */
  readonly #closed = new Set<number>()

  constructor(source: string, syntax: Syntax) {
    this.#source = [...source]
    this.#syntax = syntax
    this.#isExtended = syntax.kind === 'extended'
  }

  parse(): RegexNode {
    if (this.#syntax.kind === 'fixed') return sequence(this.#source.map(character))
    const part = this.#choice()
    if (this.#at < this.#source.length) throw new BadExpression('Unmatched ) or \\)')
    return part
  }

  #choice(): RegexNode {
    const parts = [this.#sequence()]
    while (this.#isAt('|')) {
      this.#consume('|')
      parts.push(this.#sequence())
    }
    return parts.length === 1 ? (parts[0] as RegexNode) : { is: 'choice', parts }
  }

  #sequence(): RegexNode {
    const parts: RegexNode[] = []
    for (;;) {
      const isFirst = parts.length === 0
      if (this.#at >= this.#source.length || this.#isAt('|')) break
      if (this.#isAt(')') && (this.#depth > 0 || !this.#isExtended)) break
      parts.push(this.#applyQuantifiers(this.#atom(isFirst), isFirst))
    }
    return sequence(parts)
  }

  /**
   * Whether the given regex operator is at the parser's position. POSIX basic expressions write
   * operators with a backslash, and extended ones without.
   */
  #isAt(operator: string): boolean {
    const current = this.#source[this.#at]
    if (this.#isExtended) return current === operator
    return current === '\\' && this.#source[this.#at + 1] === operator
  }

  #consume(operator: string): boolean {
    if (!this.#isAt(operator)) return false
    this.#at += this.#isExtended ? 1 : 2
    return true
  }

  #applyQuantifiers(atom: RegexNode, isFirst: boolean): RegexNode {
    let part = atom
    for (let count = 0; ; count++) {
      if (count > nestingMax) throw new BadExpression('Regular expression too big')
      if (part.is === 'border' && !this.#isExtended && isFirst) return part
      const range = this.#quantifier()
      if (!range) return part
      const [min, max] = range
      part = { is: 'repeat', part, min, max }
    }
  }

  /**
   * Parses a quantifier into its minimum and maximum counts. Undefined if no quantifier follows.
   */
  #quantifier(): readonly [number, number] | undefined {
    if (this.#source[this.#at] === '*') {
      this.#at++
      return [0, Number.POSITIVE_INFINITY]
    }
    if (this.#consume('+')) return [1, Number.POSITIVE_INFINITY]
    if (this.#consume('?')) return [0, 1]
    return this.#isAt('{') ? this.#interval() : undefined
  }

  /** Parses an interval quantifier: `{2}`, `{2,}`, `{,5}` or `{2,5}`. */
  #interval(): readonly [number, number] | undefined {
    const rest = this.#source.slice(this.#at, this.#at + 20).join('')
    const found = (this.#isExtended ? /^\{(\d*)(,?)(\d*)\}/ : /^\\\{(\d*)(,?)(\d*)\\\}/).exec(rest)
    const [all = '', least = '', comma, most = ''] = found ?? []
    if (!found || (least === '' && !comma)) {
      if (this.#isExtended) return undefined
      const isOpen = !this.#source.join('').includes('\\}', this.#at)
      throw new BadExpression(isOpen ? 'Unmatched \\{' : 'Invalid content of \\{\\}')
    }
    this.#at += all.length
    const min = Number(least)
    const max = !comma ? min : most === '' ? Number.POSITIVE_INFINITY : Number(most)
    if (max < min) throw new BadExpression('Invalid content of \\{\\}')
    if (min > repeatsMax || (max > repeatsMax && most !== '')) {
      throw new BadExpression('Regular expression too big')
    }
    return [min, max]
  }

  #atom(isFirst: boolean): RegexNode {
    const current = this.#source[this.#at] as string
    if (this.#consume('(')) return this.#group()
    this.#at++
    switch (current) {
      case '\\':
        return this.#escape()
      case '[':
        return this.#bracket()
      case '.':
        return { is: 'any' }
      case '^':
        if (this.#isExtended || isFirst) return { is: 'border', border: 'line begin' }
        return character(current)
      case '$':
        if (this.#isExtended || this.#isLast()) return { is: 'border', border: 'line end' }
        return character(current)
      case '*':
      case '+':
      case '?':
        // With nothing to repeat, awk and grep treat a leading quantifier as a literal.
        return character(current)
      default:
        return character(current)
    }
  }

  #isLast(): boolean {
    return this.#at >= this.#source.length || this.#isAt('|') || this.#isAt(')')
  }

  #group(): RegexNode {
    const number = ++this.groups
    if (++this.#depth > nestingMax) throw new BadExpression('Regular expression too big')
    const part = this.#choice()
    if (!this.#consume(')')) throw new BadExpression('Unmatched ( or \\(')
    this.#depth--
    this.#closed.add(number)
    return { is: 'group', part, number }
  }

  #escape(): RegexNode {
    const letter = this.#source[this.#at]
    if (letter === undefined) throw new BadExpression('Trailing backslash')
    this.#at++
    const escaped = this.#syntax.escapes?.[letter]
    if (escaped !== undefined) return character(escaped)
    if (letter >= '1' && letter <= '9' && !this.#syntax.isAwk) {
      const number = Number(letter)
      if (!this.#closed.has(number)) throw new BadExpression('Invalid back reference')
      return { is: 'same', number }
    }
    const border = borders[letter]
    if (border) return { is: 'border', border }
    const set = shorthandSets[letter]
    return set ? { is: 'set', set } : character(letter)
  }

  #bracket(): RegexNode {
    const { ignoreCase = false, isAwk, escapes = {} } = this.#syntax
    const all = isAwk ? { ...escapes, '\\': '\\', ']': ']', '/': '/', '"': '"', '-': '-' } : escapes
    const bracket = parseBracket(this.#source, this.#at, { ignoreCase, escapes: all })
    if (typeof bracket === 'string') throw new BadExpression(bracket)
    this.#at = bracket.end
    return { is: 'set', set: bracket.set }
  }
}

function character(text: string): RegexNode {
  return { is: 'character', code: text.codePointAt(0) as number }
}

export function sequence(parts: readonly RegexNode[]): RegexNode {
  return parts.length === 1 ? (parts[0] as RegexNode) : { is: 'sequence', parts }
}
