import { bytesOf } from '../../../../std/bytes'

/** C's escapes for control characters, by the letter after the backslash. */
export const controlEscapes: { readonly [letter: string]: string } = {
  a: '\x07',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
}

const characterEscapes: typeof controlEscapes = {
  ...controlEscapes,
  e: '\x1b',
  E: '\x1b',
  '\\': '\\',
}

/**
 * The bytes of a string after its backslash escapes are interpreted, and whether a `\c` in it ends
 * all output.
 */
export interface Unescaped {
  readonly bytes: string
  readonly endsOutput: boolean
}

const escapePatterns = {
  zero: {
    hex: /\\(0[0-7]{0,3}|[1-7][0-7]{0,2}|x[0-9A-Fa-f]{1,2}|[\s\S])/g,
    octal: /\\(0[0-7]{0,3}|[1-7][0-7]{0,2}|[\s\S])/g,
  },
  plain: { hex: /\\([0-7]{1,3}|x[0-9A-Fa-f]{1,2}|[\s\S])/g, octal: /\\([0-7]{1,3}|[\s\S])/g },
}

/**
 * Interprets backslash escapes. With `zero`, an octal escape can have a leading 0 before its three
 * digits, as in `echo` and `%b`. With `hex`, `\xHH` is supported.
 */
export function interpretEscapes(
  text: string,
  options: { zero: boolean; hex: boolean },
): Unescaped {
  const pattern = escapePatterns[options.zero ? 'zero' : 'plain'][options.hex ? 'hex' : 'octal']
  let bytes = ''
  let from = 0
  for (const found of text.matchAll(pattern)) {
    const [whole, code = ''] = found
    bytes += bytesOf(text.slice(from, found.index))
    from = found.index + whole.length
    if (code === 'c') return { bytes, endsOutput: true }
    if (/^[0-7]/.test(code)) bytes += String.fromCharCode(Number.parseInt(code, 8) & 255)
    else if (options.hex && /^x./.test(code)) {
      bytes += String.fromCharCode(Number.parseInt(code.slice(1), 16))
    } else bytes += characterEscapes[code] ?? bytesOf(whole)
  }
  return { bytes: bytes + bytesOf(text.slice(from)), endsOutput: false }
}
