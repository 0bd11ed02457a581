import { bytesOf, losslessTextOf } from './bytes'

const escapes: { readonly [char: string]: string } = {
  a: '\x07',
  b: '\b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
  '\\': '\\',
}

const escapePattern =
  /\\(?:x([\da-fA-F]{2})|u([\da-fA-F]{4})|U([\da-fA-F]{8})|([0-7]{3})|([\s\S]?))/g

/**
 * Decodes the escapes in the body of a Go string or rune literal, like `strconv.Unquote`. Undefined
 * if an escape is invalid.
 */
export function unquoteGo(text: string, quote: string): string | undefined {
  let isValid = true
  const unquoted = text.replace(escapePattern, (_, hex, short, long, octal, char) => {
    const code = hex ?? short ?? long
    let decoded: string | undefined
    if (code !== undefined) decoded = characterOf(Number.parseInt(code, 16), 0x10ffff)
    else if (octal !== undefined) decoded = characterOf(Number.parseInt(octal, 8), 0xff)
    else decoded = char === quote ? quote : escapes[char]
    if (decoded === undefined) isValid = false
    const isByte = quote === '"' && (hex ?? octal) !== undefined
    return isByte ? losslessTextOf(decoded ?? '') : (decoded ?? '')
  })
  // Escaped bytes may form a character together.
  return isValid ? losslessTextOf(bytesOf(unquoted)) : undefined
}

/** Returns the character with a code point. Undefined for a surrogate, or above `max`. */
function characterOf(code: number, max: number): string | undefined {
  const isSurrogate = code >= 0xd800 && code <= 0xdfff
  return code > max || isSurrogate ? undefined : String.fromCodePoint(code)
}
