// cel-js parses a subset of CEL: no `Object{…}`, no `[?x]`, other macros, and `==` binds less
// tightly than `<`. `maskSource` rewrites an expression into that subset without moving any token,
// so the parser can read names and operators back from the tokens.
import { Issue } from './ast'

export interface CelToken {
  readonly kind: 'string' | 'number' | 'name' | 'symbol'
  readonly text: string
  readonly at: number
}

/** cel-go's limit on nested expressions. */
export const DEPTH_MAX = 250

const SPACE = /(?:[ \t\r\n\f]+|\/\/[^\n]*)*/y
const PATTERNS = [
  ['string', /[bB]?[rR](?:"""[\s\S]*?"""|'''[\s\S]*?'''|"[^"\r\n]*"|'[^'\r\n]*')/y],
  ['string', /[bB]?(?:"""(?:[^\\]|\\[\s\S])*?"""|'''(?:[^\\]|\\[\s\S])*?''')/y],
  ['string', /[bB]?(?:"(?:[^"\\\r\n]|\\.)*"|'(?:[^'\\\r\n]|\\.)*')/y],
  ['number', /0x[\da-fA-F]+[uU]?|(?:\d+\.|\.)\d+(?:[eE][+-]?\d+)?|\d+[eE][+-]?\d+|\d+[uU]?/y],
  ['symbol', /[=!<>]=|&&|\|\||[<>()[\]{}.,:?!+\-*/%]|(?:in|true|false|null)\b/y],
  ['name', /[A-Za-z_]\w*/y],
] as const

/** Splits an expression into tokens. Throws an `Issue` at the first text that isn't one. */
export function tokenize(source: string): readonly CelToken[] {
  const tokens: CelToken[] = []
  for (let at = 0; ; at += tokens.at(-1)!.text.length) {
    at += matchAt(SPACE, source, at)!.length
    if (at >= source.length) return tokens
    tokens.push(readToken(source, at))
  }
}

function readToken(source: string, at: number): CelToken {
  for (const [kind, pattern] of PATTERNS) {
    const text = matchAt(pattern, source, at)
    if (text !== undefined) return { kind, text, at }
  }
  if (source[at] === '`') throw new Issue("unsupported syntax: '`'", at)
  const text = matchAt(/['"][^\n]*\n?|[=&|][\s\S]?|[\s\S]/uy, source, at)!
  throw new Issue(`Syntax error: token recognition error at: '${text.replace('\n', '\\n')}'`, at)
}

function matchAt(pattern: RegExp, source: string, at: number): string | undefined {
  pattern.lastIndex = at
  return pattern.exec(source)?.[0]
}

export const isRawString = (text: string): boolean => /^[bB]?[rR]/.test(text)

/** Whether the token at `index` is the `?` of `a.?b`, `a[?b]`, `[?a]` or `{?a: b}`. */
export function isOptionalMarker(tokens: readonly CelToken[], index: number): boolean {
  return tokens[index]?.text === '?' && ['.', '[', '{', ','].includes(tokens[index - 1]?.text ?? '')
}

/**
 * Returns the expression as cel-js can parse it, with every token at its original offset. A struct
 * literal `T{a: 1}` becomes the call `T(a, 1)`.
 */
export function maskSource(tokens: readonly CelToken[]): string {
  /** The open brackets, with `struct` for the brace of a struct literal. */
  const open: string[] = []
  let masked = ''
  /** The number of unary operators that enclose the current token, at each open bracket. */
  const unaryRuns = [0]
  for (const [index, { kind, text, at }] of tokens.entries()) {
    limitUnaryNesting(unaryRuns, text)
    let mask = text
    if (kind === 'name') mask = 'x'.repeat(text.length)
    else if (kind === 'number') mask = text.length > 1 ? `''` : 'x'
    else if (kind === 'string' && isRawString(text)) mask = `''`
    // cel-js would accept a comma after the last argument.
    else if (text === ')' && tokens[index - 1]?.text === ',') mask = '*'
    else if (isRootScope(tokens, index)) mask = ''
    else if (text === '==' || text === '!=') mask = '<='
    else if (isOptionalMarker(tokens, index) && isMarkerAllowed(tokens, index, open)) mask = ''
    else if (text === '{' && tokens[index - 1]?.kind === 'name') mask = '('
    else if (text === '}' && open.at(-1) === 'struct') mask = ')'
    else if (text === ':' && open.at(-1) === 'struct' && isFieldName(tokens, index - 1)) mask = ','
    if ('([{'.includes(text)) open.push(text === mask ? text : 'struct')
    if (')]}'.includes(text)) open.pop()
    masked = masked.padEnd(at) + mask.padEnd(text.length)
  }
  return masked
}

/** cel-js limits the nesting of brackets, but recurses without a limit into `!` and `-`. */
function limitUnaryNesting(runs: number[], text: string): void {
  if ('([{'.includes(text)) runs.push(runs.at(-1)!)
  else if (')]}'.includes(text) && runs.length > 1) runs.pop()
  else if (text === '!' || text === '-') runs.push(runs.pop()! + 1)
  else runs[runs.length - 1] = runs.at(-2) ?? 0
  if (runs.at(-1)! > DEPTH_MAX) throw new Issue('max recursion depth exceeded')
}

/** Whether the token at `index` is the dot of `.name`, which has no effect without containers. */
function isRootScope(tokens: readonly CelToken[], index: number): boolean {
  if (tokens[index]!.text !== '.' || tokens[index + 1]?.kind !== 'name') return false
  const before = tokens[index - 1]
  return !before || (before.kind === 'symbol' && !/^([.)\]}]|true|false|null)$/.test(before.text))
}

function isMarkerAllowed(tokens: readonly CelToken[], index: number, open: string[]): boolean {
  return tokens[index - 1]!.text !== ',' || open.at(-1) !== '('
}

function isFieldName(tokens: readonly CelToken[], index: number): boolean {
  const before = tokens[isOptionalMarker(tokens, index - 1) ? index - 2 : index - 1]?.text
  return before === '{' || before === ','
}
