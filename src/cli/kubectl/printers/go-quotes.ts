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
    if (code !== undefined) return String.fromCodePoint(Number.parseInt(code, 16))
    if (octal !== undefined) return String.fromCodePoint(Number.parseInt(octal, 8))
    const decoded = char === quote ? quote : escapes[char]
    if (decoded === undefined) isValid = false
    return decoded ?? ''
  })
  return isValid ? unquoted : undefined
}
