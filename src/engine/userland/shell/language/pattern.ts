import { ShellError } from './control'

/**
 * One element of a shell pattern: a literal, `*`, `?`, `[a-z]` or bash's `@(a|b)`. A backslash
 * makes the next character literal.
 */
type Part =
  | { readonly type: 'one'; readonly test: (character: string) => boolean }
  | { readonly type: 'any' }
  | Group

interface Group {
  readonly type: 'group'
  readonly kind: string
  readonly choices: readonly Pattern[]
}

export type Pattern = readonly Part[]

const classes: { readonly [name: string]: RegExp } = {
  alnum: /[A-Za-z0-9]/,
  alpha: /[A-Za-z]/,
  blank: /[ \t]/,
  cntrl: /[^ -~\x80-\uffff]/,
  digit: /[0-9]/,
  graph: /[!-~]/,
  lower: /[a-z]/,
  print: /[ -~]/,
  punct: /[!-/:-@[-`{-~]/,
  space: /[ \t\n\r\f\v]/,
  upper: /[A-Z]/,
  xdigit: /[0-9A-Fa-f]/,
}

export function parsePattern(text: string): Pattern {
  return parse(text, 0, false).parts
}

function parse(text: string, from: number, isInGroup: boolean) {
  const parts: Part[] = []
  let index = from
  while (index < text.length) {
    const character = text[index] as string
    if (isInGroup && (character === '|' || character === ')')) break
    if ('?*+@!'.includes(character) && text[index + 1] === '(') {
      const group = parseGroup(text, index)
      if (group) {
        parts.push(group.part)
        index = group.end
        continue
      }
    }
    const set = character === '[' ? parseSet(text, index) : undefined
    if (set) {
      parts.push({ type: 'one', test: set.test })
      index = set.end
      continue
    }
    if (character === '*') parts.push({ type: 'any' })
    else if (character === '?') parts.push({ type: 'one', test: () => true })
    else {
      if (character === '\\' && index + 1 < text.length) index++
      const literal = text[index]
      parts.push({ type: 'one', test: (actual) => actual === literal })
    }
    index++
  }
  return { parts, end: index }
}

function parseGroup(text: string, from: number) {
  const choices: Pattern[] = []
  let index = from + 1
  do {
    const choice = parse(text, index + 1, true)
    choices.push(choice.parts)
    index = choice.end
  } while (text[index] === '|')
  if (text[index] !== ')') return undefined
  const part: Part = { type: 'group', kind: text[from] as string, choices }
  return { part, end: index + 1 }
}

function parseSet(text: string, from: number) {
  let index = from + 1
  const isNegated = text[index] === '!' || text[index] === '^'
  if (isNegated) index++
  const first = index
  const tests: ((character: string) => boolean)[] = []
  while (text[index] !== ']' || index === first) {
    if (index >= text.length) return undefined
    const [whole, name = ''] = /^\[:([a-z]+):\]/.exec(text.slice(index, index + 12)) ?? []
    if (whole) {
      const inClass = classes[name]
      tests.push((character) => inClass?.test(character) ?? false)
      index += whole.length
      continue
    }
    if (text[index] === '\\') index++
    const low = text[index++] as string
    if (text[index] === '-' && text[index + 1] !== ']' && index + 1 < text.length) {
      index += text[index + 1] === '\\' ? 2 : 1
      const high = text[index++] as string
      tests.push((character) => character >= low && character <= high)
    } else tests.push((character) => character === low)
  }
  return {
    test: (character: string) => tests.some((test) => test(character)) !== isNegated,
    end: index + 1,
  }
}

/**
 * The maximum number of text positions that one operation on a shell pattern may examine. Beyond
 * this, real bash would take hours.
 */
const stepsMax = 30_000_000

export interface MatchBudget {
  steps: number
}

export function newBudget(): MatchBudget {
  return { steps: stepsMax }
}

/**
 * Returns, in ascending order, every position at which a match of the shell pattern that starts at
 * `from` can end.
 */
export function matchEnds(
  pattern: Pattern,
  text: string,
  from = 0,
  budget = newBudget(),
): readonly number[] {
  let positions: readonly number[] = [from]
  for (const part of pattern) {
    if (positions.length === 0) return positions
    budget.steps -= positions.length
    if (budget.steps < 0) throw new ShellError('pattern takes too many steps', 1)
    if (part.type === 'one') {
      positions = positions.flatMap((position) =>
        position < text.length && part.test(text[position] as string) ? position + 1 : [],
      )
    } else if (part.type === 'any') positions = upTo(text.length, positions[0] as number)
    else
      positions = sorted(positions.flatMap((position) => groupEnds(part, text, position, budget)))
  }
  return positions
}

function groupEnds({ kind, choices }: Group, text: string, from: number, budget: MatchBudget) {
  const once = (position: number) =>
    choices.flatMap((choice) => matchEnds(choice, text, position, budget))
  if (kind === '@') return once(from)
  if (kind === '?') return [from, ...once(from)]
  if (kind === '!') {
    const excluded = new Set(once(from))
    return upTo(text.length, from).filter((position) => !excluded.has(position))
  }
  const found = new Set(kind === '*' ? [from] : [])
  const todo = [from]
  const seen = new Set(todo)
  for (let position = todo.pop(); position !== undefined; position = todo.pop()) {
    for (const end of once(position)) {
      found.add(end)
      if (!seen.has(end)) todo.push(end)
      seen.add(end)
    }
  }
  return [...found]
}

function upTo(end: number, from: number): readonly number[] {
  return Array.from({ length: end - from + 1 }, (_, i) => from + i)
}

function sorted(positions: readonly number[]): readonly number[] {
  return [...new Set(positions)].sort((a, b) => a - b)
}

export function matches(pattern: string, text: string): boolean {
  return matchEnds(parsePattern(pattern), text).at(-1) === text.length
}

/** Reverses a pattern, for matching against a reversed string. */
export function reversePattern(pattern: Pattern): Pattern {
  return pattern
    .map((part) =>
      part.type === 'group' ? { ...part, choices: part.choices.map(reversePattern) } : part,
    )
    .reverse()
}

/** Escapes a string so that, as a pattern, it matches only itself. */
export function escapePattern(text: string): string {
  return text.replace(/[\\*?[\]()|!+@]/g, '\\$&')
}
