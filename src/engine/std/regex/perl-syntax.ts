import { type CharacterSet, characterClasses, isSpace, otherCases } from './bracket'
import { isWordCode, unicodeProperty } from './characters'
import {
  BadExpression,
  type Boundary,
  nestingMax,
  type RegexNode,
  type Syntax,
  sequence,
} from './syntax'

/** The flags that `(?imsxU)` sets until the end of the enclosing group. */
type Flags = ReadonlySet<string>
type CharacterClass = (code: number) => boolean

/** The syntax error messages of PCRE2 and of Go's `regexp/syntax`, in that order. */
const messages = {
  open: ['missing closing parenthesis', 'missing closing )'],
  close: ['unmatched closing parenthesis', 'unexpected )'],
  bracket: ['missing terminating ] for character class', 'missing closing ]'],
  range: ['range out of order in character class', 'invalid character class range'],
  className: ['unknown POSIX class name', 'invalid character class range'],
  property: ['unknown property after \\P or \\p', 'invalid character class range'],
  operand: [
    'quantifier does not follow a repeatable item',
    'missing argument to repetition operator',
  ],
  nested: ['quantifier does not follow a repeatable item', 'invalid nested repetition operator'],
  order: ['numbers out of order in {} quantifier', 'invalid repeat count'],
  count: ['number too big in {} quantifier', 'invalid repeat count'],
  escape: ['unrecognized character follows \\', 'invalid escape sequence'],
  backslash: ['\\ at end of pattern', 'trailing backslash at end of expression'],
  group: ['unrecognized character after (? or (?-', 'invalid or unsupported Perl syntax'],
  reference: ['reference to non-existent subpattern', 'invalid escape sequence'],
  depth: ['parentheses are too deeply nested', 'expression nests too deeply'],
} as const

const countMax = { perl: 65_535, re2: 1_000 }
/**
 * How many characters the parser reads ahead: enough for the longest token, such as a group name or
 * a repeat count.
 */
const lookaheadLength = 140
const newline = 10

const controls = new Map(Object.entries({ a: 7, t: 9, n: 10, f: 12, r: 13 }))
const classes = new Map<string, CharacterClass>([
  ['d', (code) => code >= 48 && code <= 57],
  ['s', isSpace],
  ['w', isWordCode],
])
const pcreClasses = new Map<string, CharacterClass>([
  ['h', (code) => code === 32 || code === 9],
  ['v', (code) => code >= 10 && code <= 13],
])
/** In Go, only `\p` classes contain characters beyond ASCII. */
const asciiOnly = (inClass: CharacterClass | undefined): CharacterClass | undefined =>
  inClass && ((code) => code < 0x80 && inClass(code))
const borders = new Map<string, Boundary>([
  ['b', 'word border'],
  ['B', 'no border'],
  ['A', 'text begin'],
  ['z', 'text end'],
])
const notNewline: CharacterSet = { isNegated: true, ranges: [[newline, newline]], classes: [] }

/**
 * Parses the syntax of PCRE2 (`perl`) or of Go's `regexp` (`re2`), which has no lookaround, back
 * references or possessive operators. PCRE's recursion, conditions and verbs are rejected.
 */
export class PerlParser {
  readonly #source: readonly string[]
  readonly #isPcre: boolean
  #flags: Flags
  #at = 0
  #depth = 0
  /** Whether the parser is inside `\Q…\E`. */
  #isQuoted = false
  groups = 0
  /** The names of the capture groups, by group number. */
  readonly names = new Map<number, string>()

  constructor(source: string, { kind, ignoreCase, isMultiline, dotAll }: Syntax) {
    this.#source = [...source]
    this.#isPcre = kind === 'perl'
    this.#flags = new Set([ignoreCase ? 'i' : '', isMultiline ? 'm' : '', dotAll ? 's' : ''])
  }

  parse(): RegexNode {
    const part = this.#choice()
    return this.#at < this.#source.length ? this.#fail('close') : part
  }

  #fail(error: keyof typeof messages): never {
    throw new BadExpression(messages[error][this.#isPcre ? 0 : 1], this.#at)
  }

  #skip(character: string): boolean {
    if (this.#source[this.#at] !== character) return false
    this.#at++
    return true
  }

  /**
   * Consumes the next characters of the regex source if they match `pattern`, which must be
   * anchored and match only ASCII. Undefined if they don't match.
   */
  #read(pattern: RegExp): readonly (string | undefined)[] | undefined {
    const found = pattern.exec(this.#source.slice(this.#at, this.#at + lookaheadLength).join(''))
    this.#at += found?.[0].length ?? 0
    return found ?? undefined
  }

  #choice(): RegexNode {
    const parts = [this.#sequence()]
    while (this.#skip('|')) parts.push(this.#sequence())
    return parts.length === 1 ? (parts[0] as RegexNode) : { is: 'choice', parts }
  }

  #sequence(): RegexNode {
    const parts: RegexNode[] = []
    for (;;) {
      this.#skipIgnored()
      const current = this.#source[this.#at]
      if (current === undefined || (!this.#isQuoted && (current === '|' || current === ')'))) break
      parts.push(this.#repeat(this.#atom()))
    }
    return sequence(parts)
  }

  /** Skips `\Q` and `\E`, and the white space and comments that `(?x)` allows. */
  #skipIgnored(): void {
    for (;;) {
      const current = this.#source[this.#at]
      const isFreeSpacing = this.#flags.has('x') && !this.#isQuoted
      if (current === '\\' && this.#source[this.#at + 1] === (this.#isQuoted ? 'E' : 'Q')) {
        this.#isQuoted = !this.#isQuoted
        this.#at += 2
      } else if (isFreeSpacing && current === '#') {
        while (this.#at < this.#source.length && !this.#skip('\n')) this.#at++
      } else if (isFreeSpacing && current && isSpace(current.charCodeAt(0))) this.#at++
      else return
    }
  }

  #repeat(part: RegexNode): RegexNode {
    this.#skipIgnored()
    const range = this.#isQuoted ? undefined : this.#quantifier()
    if (!range) return part
    const [min, max] = range
    const isPossessive = this.#isPcre && this.#skip('+')
    const isLazy = !isPossessive && this.#skip('?') !== this.#flags.has('U')
    if (this.#quantifier()) this.#fail('nested')
    const repeat: RegexNode = { is: 'repeat', part, min, max, isLazy }
    return isPossessive ? { is: 'atomic', part: repeat } : repeat
  }

  #quantifier(): readonly [min: number, max: number] | undefined {
    if (this.#skip('*')) return [0, Number.POSITIVE_INFINITY]
    if (this.#skip('+')) return [1, Number.POSITIVE_INFINITY]
    if (this.#skip('?')) return [0, 1]
    if (this.#source[this.#at] !== '{') return undefined
    const pattern = this.#isPcre ? /^\{(?=,?\d)(\d*)(?:,(\d*))?\}/ : /^\{(\d+)(?:,(\d*))?\}/
    const [found, least, most = least] = this.#read(pattern) ?? []
    if (!found) return undefined
    const min = Number(least)
    const max = most === '' ? Number.POSITIVE_INFINITY : Number(most)
    if (Math.max(min, Number(most)) > countMax[this.#isPcre ? 'perl' : 're2']) this.#fail('count')
    return max < min ? this.#fail('order') : [min, max]
  }

  #atom(): RegexNode {
    if (this.#isQuoted) return this.#literal(this.#next())
    if (this.#quantifier()) this.#fail('operand')
    if (this.#skip('(')) return this.#parenthesis()
    if (this.#skip('[')) return { is: 'set', set: this.#bracket() }
    if (this.#skip('\\')) return this.#escape()
    if (this.#skip('.'))
      return this.#flags.has('s') ? { is: 'any' } : { is: 'set', set: notNewline }
    const isMultiline = this.#flags.has('m')
    if (this.#skip('^')) return { is: 'border', border: isMultiline ? 'line begin' : 'text begin' }
    if (!this.#skip('$')) return this.#literal(this.#next())
    const end = this.#isPcre ? 'last line end' : 'text end'
    return { is: 'border', border: isMultiline ? 'line end' : end }
  }

  #next(): number {
    return this.#source[this.#at++]?.codePointAt(0) ?? 0
  }

  #literal(code: number): RegexNode {
    return { is: 'character', code, ignoreCase: this.#flags.has('i') }
  }

  #parenthesis(): RegexNode {
    if (!this.#skip('?')) return this.#capture(undefined)
    const [, name] = this.#read(/^(?:P?<|')(\w+)[>']/) ?? []
    if (name) return this.#capture(name)
    const special = this.#isPcre ? this.#pcreGroup() : undefined
    if (special) return special
    const [, on = '', off = '', end] = this.#read(/^([imsxU]*)(?:-([imsxU]+))?([:)])/) ?? []
    if (!end || (!this.#isPcre && `${on}${off}`.includes('x'))) this.#fail('group')
    const flags = new Set([...this.#flags, ...on].filter((flag) => !off.includes(flag)))
    if (end === ':') return this.#body(flags)
    this.#flags = flags
    return sequence([])
  }

  /**
   * Parses a group that PCRE supports and Go's `regexp` does not, such as `(?>…)`. Undefined if no
   * such group starts at the current position.
   */
  #pcreGroup(): RegexNode | undefined {
    if (this.#skip('>')) return { is: 'atomic', part: this.#body() }
    if (this.#skip('#')) {
      while (!this.#skip(')')) if (this.#at++ >= this.#source.length) this.#fail('open')
      return sequence([])
    }
    const [, name] = this.#read(/^P=(\w+)\)/) ?? []
    if (name) return this.#reference(name)
    const [lookaround, behind, sign] = this.#read(/^(<?)([=!])/) ?? []
    if (!lookaround) return undefined
    return { is: 'look', part: this.#body(), isBehind: behind === '<', isNegated: sign === '!' }
  }

  #capture(name: string | undefined): RegexNode {
    const number = ++this.groups
    if (name) this.names.set(number, name)
    return { is: 'group', part: this.#body(), number }
  }

  /** Parses the body of a group, up to and including its closing parenthesis. */
  #body(flags = this.#flags): RegexNode {
    if (++this.#depth > nestingMax) this.#fail('depth')
    const outer = this.#flags
    this.#flags = flags
    const part = this.#choice()
    if (!this.#skip(')')) this.#fail('open')
    this.#flags = outer
    this.#depth--
    return part
  }

  #reference(key: string): RegexNode {
    const number = [...this.names].find(([, name]) => name === key)?.[0] ?? Number(key)
    if (!(number >= 1 && number <= this.groups)) this.#fail('reference')
    return { is: 'same', number }
  }

  #escape(): RegexNode {
    const border = borders.get(this.#source[this.#at] ?? '')
    if (border) {
      this.#at++
      return { is: 'border', border }
    }
    if (this.#isPcre) {
      if (this.#skip('K')) return { is: 'keep' }
      if (this.#skip('N')) return { is: 'set', set: notNewline }
      if (this.#skip('Z')) return { is: 'border', border: 'last line end' }
      const [found, ...keys] = this.#read(/^(?:g?([1-9])(?!\d\d)|[gk][<{'](\w+)[>}'])/) ?? []
      if (found) return this.#reference(keys.join(''))
    }
    const escaped = this.#escapedMember()
    if (typeof escaped === 'number') return this.#literal(escaped)
    return { is: 'set', set: { isNegated: false, ranges: [], classes: [escaped] } }
  }

  /** Parses an escape that is valid both inside and outside brackets: a character or a class. */
  #escapedMember(): number | CharacterClass {
    const escapeChar = this.#source[this.#at] ?? this.#fail('backslash')
    if (!/[A-Za-z0-9]/.test(escapeChar)) return this.#next()
    const [, octal, hex, braced] =
      this.#read(/^(?:(0[0-7]{0,2}|[1-7][0-7]{2})|x([\da-fA-F]{2})|x\{([\da-fA-F]{1,5})\})/) ?? []
    if (octal) return Number.parseInt(octal, 8)
    if (hex || braced) return Number.parseInt(hex ?? braced ?? '', 16)
    this.#at++
    const lower = escapeChar.toLowerCase()
    const builtin = this.#isPcre
      ? (classes.get(lower) ?? pcreClasses.get(lower))
      : asciiOnly(classes.get(lower))
    const test = lower === 'p' ? this.#property() : builtin
    if (test) return escapeChar === lower ? test : (code) => !test(code)
    if (escapeChar === 'v') return 11
    if (escapeChar === 'e' && this.#isPcre) return 27
    return controls.get(escapeChar) ?? this.#fail('escape')
  }

  #property(): CharacterClass {
    const [, escapeChar, not, name] = this.#read(/^(?:([A-Z])|\{(\^?)(\w+)\})/) ?? []
    const test = unicodeProperty(escapeChar ?? name ?? '') ?? this.#fail('property')
    return not ? (code) => !test(code) : test
  }

  #bracket(): CharacterSet {
    const isNegated = this.#skip('^')
    const ranges: [number, number][] = []
    const classes: CharacterClass[] = []
    do {
      const first = this.#member()
      if (typeof first !== 'number') classes.push(first)
      else if (this.#source[this.#at + 1] === ']' || !this.#skip('-')) ranges.push([first, first])
      else {
        const last = this.#member()
        ranges.push([first, typeof last === 'number' && last >= first ? last : this.#fail('range')])
      }
    } while (!this.#skip(']'))
    const all = this.#flags.has('i') ? ranges.concat(otherCases(ranges)) : ranges
    return { isNegated, ranges: all, classes }
  }

  #member(): number | CharacterClass {
    const current = this.#source[this.#at] ?? this.#fail('bracket')
    if (this.#skip('\\')) return this.#isPcre && this.#skip('b') ? 8 : this.#escapedMember()
    const [, not, name] = (current === '[' && this.#read(/^\[:(\^?)([a-z]+):\]/)) || []
    if (!name) return this.#next()
    const isFolded = this.#flags.has('i') && (name === 'upper' || name === 'lower')
    const named = name === 'word' ? isWordCode : characterClasses.get(isFolded ? 'alpha' : name)
    const builtin = this.#isPcre ? named : asciiOnly(named)
    const test = builtin ?? this.#fail('className')
    return not ? (code) => !test(code) : test
  }
}
