// The characters that look like a space or like nothing, but are no whitespace in YAML.

export const WIDE_SPACE = /[\u00a0\u1680\u2000-\u200a\u202f\u205f\u3000]/
export const INVISIBLE = /[\u00ad\u200b-\u200f\u2060\ufeff]/
export const ODD_SPACE = new RegExp(`${WIDE_SPACE.source}|${INVISIBLE.source}`)

/** A line up to its value: the indentation, dashes, a key, and the space after its colon. */
const BEFORE_VALUE = /^[ -]*([\w./"' -]+: *)?/

export interface OddSpace {
  readonly character: string
  /** 1-based. */
  readonly line: number
  /** The position in the whole text. */
  readonly offset: number
}

/** Finds the odd spaces in a YAML text that are in no value or comment, the first of each line. */
export function findOddSpaces(text: string): readonly OddSpace[] {
  const lines = text.replace(/^\ufeff/, ' ').matchAll(/[^\r\n]*(\r\n?|\n|$)/g)
  return [...lines].flatMap(({ 0: line, index: start }, index) => {
    const position = line.search(ODD_SPACE)
    if (position < 0) return []
    const [before = ''] = BEFORE_VALUE.exec(line.split(ODD_SPACE).join(' ')) ?? []
    if (position >= before.length) return []
    return { character: line.charAt(position), line: index + 1, offset: start + position }
  })
}

/** Returns a sentence that names the character. `place` is "here" or "on line 3". */
export function oddSpaceAdvice(character: string, place: string): string {
  const code = `U+${character.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}`
  if (INVISIBLE.test(character)) return `Remove the invisible character (${code}) ${place}.`
  const name = /[\u00a0\u2007\u202f]/.test(character) ? 'no-break space' : 'special space'
  return `Replace the ${name} (${code}) ${place} with a normal space.`
}

/** The advice for a YAML text that has failed to parse. Undefined if it has no misplaced odd space. */
export function explainOddSpaces(text: string): string | undefined {
  const [first, ...others] = findOddSpaces(text)
  if (!first) return undefined
  const more =
    others.length === 1 ? '1 more line has one.' : `${others.length} more lines have one.`
  const advice = oddSpaceAdvice(first.character, `on line ${first.line}`)
  return others.length > 0 ? `${advice} ${more}` : advice
}
