/** A token of a Corefile. */
export interface CorefileToken {
  readonly text: string
  readonly file: string
  /** The line on which the token starts, counted from 1. */
  readonly line: number
  /** Whether the token is the first on its line. */
  readonly isFirst: boolean
}

/**
 * Splits a Corefile into tokens at whitespace. A quoted string is one token, and a comment runs
 * from `#` to the end of its line.
 */
export function tokenizeCorefile(text: string, file: string): CorefileToken[] {
  const tokens: CorefileToken[] = []
  let line = 1
  let isFirst = true
  const part = /\n|[^\S\n]+|#[^\n]*|"((?:[^"\\]|\\[\s\S])*)"?|[^\s"]\S*/g
  for (const [all, quoted] of text.matchAll(part)) {
    if (all === '\n') {
      line++
      isFirst = true
      continue
    }
    if (/^(\s|#)/.test(all)) continue
    tokens.push({ text: quoted?.replaceAll('\\"', '"') ?? all, file, line, isFirst })
    line += all.split('\n').length - 1
    isFirst = false
  }
  return tokens
}

/** An error in a Corefile. The message matches CoreDNS's. */
export class CorefileError extends Error {}

const positionOf = ({ file, line }: CorefileToken) => `${file}:${line}`

export function throwParseError(token: CorefileToken, text: string): never {
  throw new CorefileError(`${positionOf(token)} - Error during parsing: ${text}`)
}

export function throwArgumentError(token: CorefileToken): never {
  throwParseError(
    token,
    token.text === '{'
      ? "Unexpected token '{', expecting argument"
      : `Wrong argument count or unexpected line ending after '${token.text}'`,
  )
}

export function throwSyntaxError(token: CorefileToken, expected: string): never {
  const message = `Syntax error: Unexpected token '${token.text}', expecting '${expected}'`
  throw new CorefileError(`${positionOf(token)} - ${message}`)
}
