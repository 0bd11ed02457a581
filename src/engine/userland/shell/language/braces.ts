import { ShellError } from './control'

/**
 * Bash's brace expansion of `{a,b}` and `{1..3}`. Returns the source text of the resulting words,
 * before any other expansion.
 */
export function expandBraces(text: string): readonly string[] {
  const found = firstBraces(text)
  if (!found) return [text]
  const { before, choices, after } = found
  const suffixes = expandBraces(after)
  const words: string[] = []
  for (const choice of choices) {
    for (const middle of expandBraces(choice)) {
      for (const end of suffixes) words.push(before + middle + end)
      if (words.length > wordsMax)
        throw new ShellError('brace expansion: cannot allocate memory', 1)
    }
  }
  return words
}

const wordsMax = 1_000_000

interface Braces {
  readonly before: string
  readonly choices: readonly string[]
  readonly after: string
}

function firstBraces(text: string): Braces | undefined {
  for (let index = 0; index < text.length; index = skipQuoted(text, index)) {
    if (text[index] !== '{') continue
    const end = findClosingBrace(text, index)
    const choices = end === undefined ? undefined : choicesOf(text.slice(index + 1, end))
    if (end === undefined || !choices) continue
    return { before: text.slice(0, index), choices, after: text.slice(end + 1) }
  }
  return undefined
}

function choicesOf(inner: string): readonly string[] | undefined {
  const choices: string[] = []
  let start = 0
  let depth = 0
  for (let index = 0; index < inner.length; index = skipQuoted(inner, index)) {
    if (inner[index] === '{') depth++
    else if (inner[index] === '}') depth--
    else if (inner[index] === ',' && depth === 0) {
      choices.push(inner.slice(start, index))
      start = index + 1
    }
  }
  if (choices.length > 0) return [...choices, inner.slice(start)]
  return rangeOf(inner)
}

function rangeOf(inner: string): readonly string[] | undefined {
  const numbers = /^(-?\d+)\.\.(-?\d+)(?:\.\.(-?\d+))?$/.exec(inner)
  const letters = /^([A-Za-z])\.\.([A-Za-z])(?:\.\.(-?\d+))?$/.exec(inner)
  const [, from = '', to = '', by = '1'] = numbers ?? letters ?? []
  if (from === '') return undefined
  const codeOf = (end: string) => (numbers ? Number(end) : end.charCodeAt(0))
  const isPadded = [from, to].some((end) => /^-?0\d/.test(end))
  const width = isPadded ? Math.max(from.length, to.length) : 0
  const step = Math.abs(Number(by)) || 1
  const [first, last] = [codeOf(from), codeOf(to)]
  const count = Math.floor(Math.abs(last - first) / step) + 1
  if (count > wordsMax) throw new ShellError('brace expansion: cannot allocate memory', 1)
  return Array.from({ length: count }, (_, i) => {
    const code = first < last ? first + i * step : first - i * step
    if (letters) return String.fromCharCode(code)
    const sign = code < 0 ? '-' : ''
    return sign + String(Math.abs(code)).padStart(width - sign.length, '0')
  })
}

function findClosingBrace(text: string, from: number): number | undefined {
  let depth = 0
  for (let index = from; index < text.length; index = skipQuoted(text, index)) {
    if (text[index] === '{') depth++
    else if (text[index] === '}' && --depth === 0) return index
  }
  return undefined
}

/**
 * Returns the index after the character at `at`, or after the whole escape, quoted string or
 * substitution that starts there.
 */
function skipQuoted(text: string, index: number): number {
  const character = text[index]
  if (character === '\\') return index + 2
  if (character === "'" || character === '"' || character === '`') {
    let end = index + 1
    while (end < text.length && text[end] !== character) end += text[end] === '\\' ? 2 : 1
    return end + 1
  }
  if (character !== '$') return index + 1
  const opening = text[index + 1]
  if (opening !== '{' && opening !== '(') return index + 1
  const close = opening === '{' ? '}' : ')'
  let depth = 0
  for (let end = index + 1; end < text.length; end++) {
    if (text[end] === opening) depth++
    else if (text[end] === close && --depth === 0) return end + 1
  }
  return text.length
}
