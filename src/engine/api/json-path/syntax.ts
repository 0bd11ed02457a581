// Parses JSONPath templates: the `Parser` of client-go's `util/jsonpath`.
import { unquoteGo } from '../../std/go-quotes'

export type PathNode =
  | { readonly type: 'text'; readonly text: string }
  | { readonly type: 'literal'; readonly value: number | boolean }
  | { readonly type: 'field'; readonly name: string }
  | { readonly type: 'slice'; readonly slice: Slice }
  | { readonly type: 'filter'; readonly filter: PathFilter }
  | { readonly type: 'union'; readonly paths: readonly JsonPathNodes[] }
  | { readonly type: 'wildcard' }
  | { readonly type: 'recursive' }
  /**
   * An identifier such as `range` or `end`. As in client-go, an unknown identifier fails only
   * during evaluation.
   */
  | { readonly type: 'word'; readonly word: string }

export type JsonPathNodes = readonly PathNode[]

/** An array index or slice: `[1]`, `[1:3]`, `[-1:]`, `[::2]`. */
export interface Slice {
  readonly start?: number
  /**
   * The exclusive end index of a JSONPath array slice. If omitted, the slice runs to the end of the
   * array, unless it is a single index (`isIndex`).
   */
  readonly end?: number
  readonly step?: number
  readonly isIndex: boolean
}

export interface PathFilter {
  readonly left: JsonPathNodes
  /** The filter's comparison operator, or `exists` if it has none. */
  readonly operator: string
  readonly right: JsonPathNodes
}

/** One part of a JSONPath template: literal text, or the path between a pair of braces. */
export type TemplatePart = string | JsonPathNodes

export class JsonPathError extends Error {}

const terminators = /[\s.,[\]$@{}]/

/**
 * Parses a JSONPath template such as `{range .items[*]}{.metadata.name}{"\n"}{end}`. Throws a
 * `JsonPathError` on a syntax error.
 */
export function parseJsonPath(template: string): readonly TemplatePart[] {
  const parts: TemplatePart[] = []
  let index = 0
  while (index < template.length) {
    const brace = template.indexOf('{', index)
    if (brace < 0) return [...parts, template.slice(index)]
    if (brace > index) parts.push(template.slice(index, brace))
    const action = new ActionParser(template, brace + 1)
    parts.push(action.parse())
    index = action.at
  }
  return parts
}

const parseAction = (text: string): JsonPathNodes => new ActionParser(`${text}}`, 0).parse()

class ActionParser {
  at: number
  readonly #text: string
  readonly #nodes: PathNode[] = []

  constructor(text: string, at: number) {
    this.#text = text
    this.at = at
  }

  parse(): JsonPathNodes {
    while (!this.#consume('}')) {
      if (this.#consume('[?(')) this.#filter()
      else if (this.#consume('..')) this.#recursive()
      else this.#node()
    }
    return this.#nodes
  }

  #consume(prefix: string): boolean {
    if (!this.#text.startsWith(prefix, this.at)) return false
    this.at += prefix.length
    return true
  }

  #node(): void {
    const char = this.#text[this.at]
    if (char === undefined || char === '\n' || char === '\r')
      throw new JsonPathError('unclosed action')
    if (char === ' ' || char === '@' || char === '$') this.at++
    else if (char === '[') this.#brackets()
    else if (char === '"' || char === "'") this.#string(char)
    else if (char === '.') {
      this.at++
      this.#field()
    } else if (/[-+\d]/.test(char)) this.#number()
    else if (/[\p{L}_]/u.test(char)) this.#identifier()
    else {
      const code = (this.#text.codePointAt(this.at) as number).toString(16).toUpperCase()
      const description = `U+${code.padStart(4, '0')} '${String.fromCodePoint(Number.parseInt(code, 16))}'`
      throw new JsonPathError(`unrecognized character in action: ${description}`)
    }
  }

  #recursive(): void {
    if (this.#nodes.at(-1)?.type === 'recursive') {
      throw new JsonPathError('invalid multiple recursive descent')
    }
    this.#nodes.push({ type: 'recursive' })
    if (/[\p{L}\d_]/u.test(this.#text[this.at] ?? '')) this.#field()
  }

  #field(): void {
    const name = this.#readUntil(terminators)
    this.#nodes.push(
      name === '*' ? { type: 'wildcard' } : { type: 'field', name: name.replace(/\\/g, '') },
    )
  }

  /** Reads up to the first character that matches `end`. A backslash escapes the next character. */
  #readUntil(end: RegExp): string {
    const start = this.at
    while (this.at < this.#text.length && !end.test(this.#text[this.at] as string)) {
      this.at += this.#text[this.at] === '\\' ? 2 : 1
    }
    return this.#text.slice(start, this.at)
  }

  #identifier(): void {
    const start = this.at
    while (this.at < this.#text.length && !terminators.test(this.#text[this.at] as string))
      this.at++
    const word = this.#text.slice(start, this.at)
    this.#nodes.push(
      word === 'true' || word === 'false'
        ? { type: 'literal', value: word === 'true' }
        : { type: 'word', word },
    )
  }

  #number(): void {
    const [text = ''] = /^[-+]?[\d.]*/.exec(this.#text.slice(this.at)) ?? []
    this.at += text.length
    if (!/^[-+]?(\d+\.?\d*|\.\d+)$/.test(text))
      throw new JsonPathError(`cannot parse number ${text}`)
    this.#nodes.push({ type: 'literal', value: Number(text) })
  }

  #string(quote: string): void {
    const start = this.at++
    for (;;) {
      const char = this.#text[this.at++]
      if (char === undefined || char === '\n') throw new JsonPathError('unterminated quoted string')
      if (char === quote && this.#text[this.at - 2] !== '\\') break
    }
    const literal = this.#text.slice(start, this.at)
    const text = unquoteGo(literal.slice(1, -1), quote)
    if (text === undefined) {
      throw new JsonPathError(`unquote string ${literal} error invalid syntax`)
    }
    this.#nodes.push({ type: 'text', text })
  }

  #brackets(): void {
    const end = this.#text.indexOf(']', this.at)
    const inside = this.#text.slice(this.at + 1, end)
    if (end < 0 || inside.includes('\n')) throw new JsonPathError('unterminated array')
    this.at = end + 1
    const parts = inside.split(',')
    if (parts.length > 1) {
      const paths = parts.map((part) => parseAction(`[${part.replace(/^ +| +$/g, '')}]`))
      this.#nodes.push({ type: 'union', paths })
      return
    }
    const key = /^'([^']*)'$/.exec(inside)?.[1]
    if (key !== undefined) this.#nodes.push(...parseAction(`.${key}`))
    else this.#nodes.push({ type: 'slice', slice: parseSlice(inside === '*' ? ':' : inside) })
  }

  #filter(): void {
    const start = this.at
    let quote: string | undefined
    let isClosed = false
    for (;;) {
      const char = this.#text[this.at++]
      if (char === undefined || char === '\n') throw new JsonPathError('unterminated filter')
      if (char === '"' || char === "'") {
        if (quote === undefined) quote = char
        else if (char === quote && this.#text[this.at - 2] !== '\\') isClosed = true
      }
      if (char === ')' && (quote !== undefined) === isClosed) break
    }
    const text = this.#text.slice(start, this.at - 1)
    if (!this.#consume(']')) throw new JsonPathError('unclosed array expect ]')
    const [, left, operator = '', right = ''] = /^([^!<>=]+)([!<>=]+)(.+?)$/.exec(text) ?? []
    const filter =
      left === undefined
        ? { left: parseAction(text), operator: 'exists', right: [] }
        : { left: parseAction(left), operator, right: parseAction(right) }
    this.#nodes.push({ type: 'filter', filter })
  }
}

function parseSlice(text: string): Slice {
  const found = /^(-?\d*)(:-?\d*)?(:-?\d*)?$/.exec(text)
  if (!found) throw new JsonPathError(`invalid array index ${text}`)
  const [start, end, step] = found.slice(1).map((part) => parseIndex(part?.replace(':', '')))
  return {
    ...(start === undefined ? {} : { start }),
    ...(end === undefined ? {} : { end }),
    ...(step === undefined ? {} : { step }),
    isIndex: found[2] === undefined,
  }
}

function parseIndex(text: string | undefined): number | undefined {
  if (text === undefined || text === '') return undefined
  if (text === '-') throw new JsonPathError('array index - is not a number')
  return Number(text)
}
