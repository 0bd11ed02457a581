import { isWordCode, otherCase } from './characters'

/** The set of characters that a bracket expression such as `[^a-z]` matches. */
export interface CharacterSet {
  readonly isNegated: boolean
  /** The set's code point ranges, as inclusive pairs of first and last. */
  readonly ranges: readonly (readonly [number, number])[]
  readonly classes: readonly ((code: number) => boolean)[]
}

export function setContains(set: CharacterSet, code: number): boolean {
  let isIn = false
  for (const [first, last] of set.ranges) {
    if (code >= first && code <= last) {
      isIn = true
      break
    }
  }
  if (!isIn) isIn = set.classes.some((inClass) => inClass(code))
  return isIn !== set.isNegated
}

const between = (first: string, last: string) => (code: number) =>
  code >= first.charCodeAt(0) && code <= last.charCodeAt(0)
const isDigit = between('0', '9')
const isUpper = between('A', 'Z')
const isLower = between('a', 'z')
const isAlpha = (code: number) =>
  isUpper(code) || isLower(code) || (code > 0x7f && isWordCode(code))
const isGraph = (code: number) => code > 32 && code !== 127
export const isSpace = (code: number) => code === 32 || (code >= 9 && code <= 13)

export const characterClasses: ReadonlyMap<string, (code: number) => boolean> = new Map(
  Object.entries<(code: number) => boolean>({
    alpha: isAlpha,
    digit: isDigit,
    alnum: (code) => isAlpha(code) || isDigit(code),
    upper: isUpper,
    lower: isLower,
    space: isSpace,
    blank: (code) => code === 32 || code === 9,
    punct: (code) => isGraph(code) && code < 128 && !isAlpha(code) && !isDigit(code),
    print: (code) => code === 32 || isGraph(code),
    graph: isGraph,
    cntrl: (code) => code < 32 || code === 127,
    xdigit: (code) => isDigit(code) || between('a', 'f')(code) || between('A', 'F')(code),
  }),
)

interface Bracket {
  readonly set: CharacterSet
  /** The index in the pattern just after the bracket expression's closing `]`. */
  readonly end: number
}

const unmatched = 'Unmatched [, [^, [:, [., or [='

interface BracketRules {
  readonly ignoreCase: boolean
  /** The backslash escapes that apply inside brackets, as in awk and sed. POSIX has none there. */
  readonly escapes: Readonly<Record<string, string>>
}

/**
 * Parses a POSIX bracket expression, starting after its `[`. Returns an error message if it is
 * malformed.
 */
export function parseBracket(
  source: readonly string[],
  start: number,
  { ignoreCase, escapes }: BracketRules,
): Bracket | string {
  let index = start
  const isNegated = source[index] === '^'
  if (isNegated) index++
  const ranges: [number, number][] = []
  const classes: ((code: number) => boolean)[] = []
  for (let isFirst = true; source[index] !== ']' || isFirst; isFirst = false) {
    if (index >= source.length) return unmatched
    if (source[index] === '[' && source[index + 1] === ':') {
      const end = endOf(source, index + 2, ':')
      if (end < 0) return unmatched
      const name = source.slice(index + 2, end).join('')
      const inClass = characterClasses.get(name)
      if (!inClass) return 'Invalid character class name'
      const isCase = name === 'upper' || name === 'lower'
      classes.push(ignoreCase && isCase ? isAlpha : inClass)
      index = end + 2
      continue
    }
    const first = parseMember(source, index, escapes)
    if (!first) return unmatched
    index = first.end
    let last = first.code
    if (source[index] === '-' && source[index + 1] !== ']' && index + 1 < source.length) {
      const rangeEnd = parseMember(source, index + 1, escapes)
      if (!rangeEnd) return unmatched
      last = rangeEnd.code
      index = rangeEnd.end
      if (last < first.code) return 'Invalid range end'
    }
    ranges.push([first.code, last])
  }
  const all = ignoreCase ? ranges.concat(otherCases(ranges)) : ranges
  return { set: { isNegated, ranges: all, classes }, end: index + 1 }
}

/**
 * Parses one member of a bracket expression: a character, `[.x.]` or `[=x=]`. Undefined if it is
 * not closed.
 */
function parseMember(
  source: readonly string[],
  index: number,
  escapes: Readonly<Record<string, string>>,
): { code: number; end: number } | undefined {
  const mark = source[index + 1]
  if (source[index] === '[' && (mark === '.' || mark === '=')) {
    const end = endOf(source, index + 2, mark)
    return end < 0 ? undefined : { code: codeOf(source[index + 2]), end: end + 2 }
  }
  const escaped = source[index] === '\\' && mark !== undefined ? escapes[mark] : undefined
  if (escaped !== undefined) return { code: codeOf(escaped), end: index + 2 }
  return { code: codeOf(source[index]), end: index + 1 }
}

function endOf(source: readonly string[], from: number, mark: string): number {
  for (let i = from; i < source.length; i++) {
    if (source[i] === mark && source[i + 1] === ']') return i
  }
  return -1
}

function codeOf(character: string | undefined): number {
  return character?.codePointAt(0) ?? 0
}

const foldedMax = 512

export function otherCases(ranges: readonly (readonly [number, number])[]): [number, number][] {
  const others = new Set<number>()
  for (const [first, last] of ranges) {
    for (let code = first; code <= Math.min(last, first + foldedMax); code++) {
      const other = otherCase(code)
      if (other !== code) others.add(other)
    }
  }
  return Array.from(others, (code) => [code, code])
}
