import type { Bytes } from '../bytes'

/**
 * A byte that is invalid UTF-8 is decoded to this offset plus its value, so that it cannot collide
 * with a Unicode code point.
 */
const invalidByteBase = 0x200000

/** Decodes the UTF-8 character at a byte offset to its code point. */
export function characterAt(bytes: Bytes, index: number): number {
  const first = bytes.charCodeAt(index)
  if (first < 0x80) return first
  const width = first >= 0xf0 ? 4 : first >= 0xe0 ? 3 : first >= 0xc2 ? 2 : 1
  if (width === 1 || first > 0xf4) return invalidByteBase + first
  let code = first & (0x7f >> width)
  for (let i = 1; i < width; i++) {
    const next = bytes.charCodeAt(index + i)
    if ((next & 0xc0) !== 0x80) return invalidByteBase + first
    code = (code << 6) | (next & 63)
  }
  return code
}

/** The length in bytes of a character that `characterAt` returned. */
export function widthOf(code: number): number {
  if (code < 0x80 || code >= invalidByteBase) return 1
  return code < 0x800 ? 2 : code < 0x10000 ? 3 : 4
}

export function isWordCode(code: number): boolean {
  if (code >= 0x80) return code <= 0x10ffff && letter.test(String.fromCodePoint(code))
  return (
    (code >= 97 && code <= 122) ||
    (code >= 65 && code <= 90) ||
    (code >= 48 && code <= 57) ||
    code === 95
  )
}

const letter = /[\p{L}\p{N}]/u

/** Returns the code point of the same letter in the other case, or the input if there is none. */
export function otherCase(code: number): number {
  if (code > 0x10ffff) return code
  const text = String.fromCodePoint(code)
  const lower = text.toLowerCase()
  const other = lower === text ? text.toUpperCase() : lower
  return other.length === text.length ? (other.codePointAt(0) as number) : code
}

const properties = new Map(
  Object.entries({
    Any: /./su,
    L: /\p{L}/u,
    Ll: /\p{Ll}/u,
    Lu: /\p{Lu}/u,
    M: /\p{M}/u,
    N: /\p{N}/u,
    Nd: /\p{Nd}/u,
    P: /\p{P}/u,
    S: /\p{S}/u,
    Z: /\p{Z}/u,
    C: /\p{C}/u,
    Arabic: /\p{sc=Arabic}/u,
    Cyrillic: /\p{sc=Cyrillic}/u,
    Greek: /\p{sc=Greek}/u,
    Han: /\p{sc=Han}/u,
    Latin: /\p{sc=Latin}/u,
  }),
)

/**
 * Returns a predicate for the code points that the regex class `\p{name}` matches. Undefined for an
 * unknown Unicode property.
 */
export function unicodeProperty(name: string): ((code: number) => boolean) | undefined {
  const pattern = properties.get(name)
  return pattern && ((code) => code <= 0x10ffff && pattern.test(String.fromCodePoint(code)))
}
