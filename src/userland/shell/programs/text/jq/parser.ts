import { describeValue, type Json } from './json'
import {
  BadFilter,
  type Definition,
  identity,
  type Node,
  type Operator,
  type Pattern,
  type Place,
} from './syntax'
import { Lexer, type Token } from './tokens'

const comparisons = new Set(['==', '!=', '<', '<=', '>', '>='])
const updates = new Set(['=', '|=', '+=', '-=', '*=', '/=', '%=', '//='])
/** The maximum nesting depth of a filter. Deeper filters are a compile error. */
const depthMax = 200

const value = (of: Json): Node => ({ is: 'value', value: of })
const call = (name: string, args: readonly Node[], token: Place): Node => ({
  is: 'call',
  name,
  args,
  token,
})

function variable({ text, line, column }: Token): Node {
  if (text !== '__loc__') return { is: 'variable', name: text, token: { line, column } }
  return value(
    new Map<string, Json>([
      ['file', '<top-level>'],
      ['line', line],
    ]),
  )
}

/**
 * Applies the `?` suffix. It suppresses errors of the last access only: in `.a.b?`, `.a` can still
 * fail.
 */
function quiet(node: Node): Node {
  const isStep = node.is === 'index' || node.is === 'slice' || node.is === 'each'
  return isStep ? { ...node, isQuiet: true } : { is: 'try', body: node, handler: undefined }
}

export function parseFilter(source: string): Node {
  return new Parser(new Lexer(source).all()).whole()
}

export function parseDefinitions(source: string): Definition[] {
  return new Parser(new Lexer(source).all()).definitions()
}

/**
 * A recursive descent parser from jq tokens to a syntax tree. Upstream's grammar is in `parser.y`.
 */
class Parser {
  readonly #tokens: readonly Token[]
  #at = 0
  #depth: number

  constructor(tokens: readonly Token[], depth = 0) {
    this.#tokens = tokens
    this.#depth = depth
  }

  whole(isInner = false): Node {
    const { is, text } = this.#here
    if (is === 'end') throw new BadFilter('Top-level program not given (try ".")', 0, 0)
    if (is === 'mark' && !/^[-.([{]|^\.\.$/.test(text)) this.#fail(', expecting end of file')
    const node = this.#pipe()
    if (this.#here.is !== 'end') this.#fail(isInner ? '' : ', expecting end of file')
    return node
  }

  definitions(): Definition[] {
    const all: Definition[] = []
    while (this.#takes('def')) all.push(this.#definition())
    return all
  }

  get #here(): Token {
    return this.#tokens[this.#at] as Token
  }

  #fail(expected = ''): never {
    const { is, text, line, column } = this.#here
    const names = {
      field: 'FIELD',
      name: 'IDENT',
      variable: 'BINDING',
      number: 'LITERAL',
      format: 'FORMAT',
      string: 'QQSTRING_START',
    }
    const isPlain = is === 'mark' || is === 'end' || is === 'keyword'
    const what = !isPlain ? names[is] : text.length === 1 ? `'${text}'` : text
    throw new BadFilter(`syntax error, unexpected ${what}${expected}`, line, column)
  }

  #sees(...texts: readonly string[]): boolean {
    const { is, text } = this.#here
    return (is === 'mark' || is === 'keyword') && texts.includes(text)
  }

  /**
   * Consumes the current token if it is the punctuation or keyword `text`, and returns whether it
   * did.
   */
  #takes(text: string): boolean {
    if (!this.#sees(text)) return false
    this.#at++
    return true
  }

  #expect(text: string): void {
    if (!this.#takes(text)) this.#fail()
  }

  #next(): Token {
    return this.#tokens[this.#at++] as Token
  }

  #definition(): Definition {
    const { is, text: name } = this.#next()
    if (is !== 'name' && is !== 'keyword') this.#fail()
    const parameters: string[] = []
    const values: Token[] = []
    if (this.#takes('(')) {
      do {
        const token = this.#next()
        parameters.push(token.text)
        if (token.is === 'variable') values.push(token)
        else if (token.is !== 'name' && token.is !== 'keyword') this.#fail()
      } while (this.#takes(';'))
      this.#expect(')')
    }
    this.#expect(':')
    let body = this.#pipe()
    this.#expect(';')
    // A `$x` parameter is shorthand for a filter parameter `x` and a body that starts with `x as $x
    // |`.
    for (const token of values.reverse()) {
      const patterns: Pattern[] = [{ is: 'variable', name: token.text }]
      body = { is: 'bind', source: call(token.text, [], token), patterns, body }
    }
    return { name, parameters, body }
  }

  /**
   * Parses filters joined by `|`. The scope of a `def` or a `label` is the rest of the pipeline.
   */
  #pipe(): Node {
    const parts: Node[] = []
    do parts.push(this.#part())
    while (this.#takes('|'))
    return parts.reduceRight((right, left) => ({ is: 'pipe', left, right }))
  }

  #part(): Node {
    const token = this.#here
    if (this.#takes('def')) {
      const definition = this.#definition()
      const isLast = this.#here.is === 'end'
      return { is: 'define', definition, body: isLast ? identity : this.#pipe() }
    }
    if (!this.#takes('label')) return this.#comma()
    const { is, text } = this.#next()
    if (is !== 'variable') this.#fail()
    this.#expect('|')
    return { is: 'label', name: text, body: this.#pipe(), token }
  }

  #comma(): Node {
    let left = this.#alternative()
    while (this.#takes(',')) left = { is: 'comma', left, right: this.#alternative() }
    return left
  }

  #alternative(): Node {
    if (++this.#depth > depthMax) throw new BadFilter('too many nested filters', this.#here.line, 0)
    const parts: Node[] = []
    do parts.push(this.#update())
    while (this.#takes('//'))
    this.#depth--
    return parts.reduceRight((right, left) => ({ is: 'else', left, right }))
  }

  #update(): Node {
    const left = this.#or()
    const token = this.#here
    const { is, text } = token
    if (is !== 'mark' || !updates.has(text)) return left
    this.#at++
    const right = this.#alternative()
    if (text === '=') return call('_assign', [left, right], token)
    if (text === '|=') return call('_modify', [left, right], token)
    const name = '__update'
    const other: Node = { is: 'variable', name, token }
    const operator = text.slice(0, -1)
    const changed: Node =
      operator === '//'
        ? { is: 'else', left: identity, right: other }
        : { is: 'binary', operator: operator as Operator, left: identity, right: other }
    const patterns: Pattern[] = [{ is: 'variable', name }]
    return { is: 'bind', source: right, patterns, body: call('_modify', [left, changed], token) }
  }

  #or(): Node {
    let left = this.#and()
    while (this.#takes('or')) left = { is: 'or', left, right: this.#and() }
    return left
  }

  #and(): Node {
    let left = this.#comparison()
    while (this.#takes('and')) left = { is: 'and', left, right: this.#comparison() }
    return left
  }

  #comparison(): Node {
    const left = this.#sum()
    const { is, text } = this.#here
    if (is !== 'mark' || !comparisons.has(text)) return left
    this.#at++
    const right = this.#sum()
    if (this.#here.is === 'mark' && comparisons.has(this.#here.text)) this.#fail()
    return { is: 'binary', operator: text as Operator, left, right }
  }

  #sum(): Node {
    let left = this.#product()
    while (this.#sees('+', '-')) {
      const operator = this.#next().text as Operator
      left = { is: 'binary', operator, left, right: this.#product() }
    }
    return left
  }

  #product(): Node {
    let left = this.#bound()
    while (this.#sees('*', '/', '%')) {
      const operator = this.#next().text as Operator
      left = { is: 'binary', operator, left, right: this.#bound() }
    }
    return left
  }

  /**
   * Parses a term, a negated term, or `TERM as PATTERN | BODY`, whose body is the rest of the
   * pipeline.
   */
  #bound(): Node {
    if (this.#takes('-')) return { is: 'minus', of: this.#postfix() }
    const term = this.#postfix()
    if (!this.#takes('as')) return term
    const patterns = [this.#pattern()]
    while (this.#takes('?//')) patterns.push(this.#pattern())
    this.#expect('|')
    return { is: 'bind', source: term, patterns, body: this.#pipe() }
  }

  #pattern(): Pattern {
    const { is, text } = this.#here
    if (is === 'variable') {
      this.#at++
      return { is: 'variable', name: text }
    }
    if (this.#takes('[')) {
      const items: Pattern[] = []
      do items.push(this.#pattern())
      while (this.#takes(','))
      this.#expect(']')
      return { is: 'array', items }
    }
    if (!this.#takes('{')) this.#fail(", expecting BINDING or '[' or '{'")
    const entries: Extract<Pattern, { is: 'object' }>['entries'][number][] = []
    do {
      const variable = this.#here.is === 'variable' ? this.#next().text : undefined
      const key = variable === undefined ? this.#key() : value(variable)
      const inner = this.#takes(':') ? this.#pattern() : undefined
      if (!inner && variable === undefined) this.#fail()
      entries.push({
        key,
        ...(variable === undefined ? {} : { variable }),
        ...(inner && { value: inner }),
      })
    } while (this.#takes(','))
    this.#expect('}')
    return { is: 'object', entries }
  }

  /** Parses an object key: a name, a string, or a filter in parentheses. */
  #key(): Node {
    const token = this.#next()
    if (token.is === 'name' || token.is === 'keyword') return value(token.text)
    if (token.is === 'string') return this.#text(token, 'text')
    if (token.is === 'format' && this.#here.is === 'string')
      return this.#text(this.#next(), token.text)
    this.#at--
    this.#expect('(')
    const key = this.#pipe()
    this.#expect(')')
    return key
  }

  #postfix(): Node {
    let node = this.#term()
    for (;;) {
      const { is, text } = this.#here
      if (is === 'field') {
        this.#at++
        node = { is: 'index', of: node, key: value(text) }
      } else if (this.#takes('?')) node = quiet(node)
      else if (this.#takes('[')) node = this.#bracket(node)
      else if (this.#sees('.') && this.#tokens[this.#at + 1]?.is === 'string') {
        this.#at++
        node = { is: 'index', of: node, key: this.#text(this.#next(), 'text') }
      } else if (this.#sees('.') && this.#tokens[this.#at + 1]?.text === '[') this.#at++
      else return node
    }
  }

  /** Parses the rest of an iteration, index or slice after its `[`: `]`, `x]` or `x:y]`. */
  #bracket(of: Node): Node {
    if (this.#takes(']')) return { is: 'each', of }
    if (this.#takes(':')) {
      const to = this.#pipe()
      this.#expect(']')
      return { is: 'slice', of, from: value(null), to }
    }
    const key = this.#pipe()
    if (!this.#takes(':')) {
      this.#expect(']')
      return { is: 'index', of, key }
    }
    const to = this.#sees(']') ? value(null) : this.#pipe()
    this.#expect(']')
    return { is: 'slice', of, from: key, to }
  }

  #text({ parts = [] }: Token, format: string): Node {
    const all = parts.map((part) =>
      typeof part === 'string' ? part : new Parser(part, this.#depth).whole(true),
    )
    const [only = ''] = all
    if (all.length === 1 && typeof only === 'string') return value(only)
    return { is: 'text', format, parts: all }
  }

  #term(): Node {
    const token = this.#next()
    const { text } = token
    switch (token.is) {
      case 'number':
        return value(Number(text))
      case 'string':
        return this.#text(token, 'text')
      case 'format':
        if (this.#here.is === 'string') return this.#text(this.#next(), text)
        return { is: 'format', format: text }
      case 'field':
        return { is: 'index', of: identity, key: value(text) }
      case 'variable':
        return variable(token)
      case 'name':
        return this.#call(token)
      case 'keyword':
        return this.#keyword(token)
      default:
        return this.#mark(token)
    }
  }

  #call(token: Token): Node {
    const { text } = token
    if (text === 'break') {
      const { is, text: name } = this.#next()
      if (is !== 'variable') this.#fail()
      return { is: 'break', name, body: identity, token }
    }
    const args: Node[] = []
    if (this.#takes('(')) {
      do args.push(this.#pipe())
      while (this.#takes(';'))
      this.#expect(')')
    }
    if (args.length === 0 && ['null', 'true', 'false'].includes(text)) {
      return value(text === 'null' ? null : text === 'true')
    }
    return call(text, args, token)
  }

  #mark({ text }: Token): Node {
    if (text === '.') {
      if (this.#here.is === 'string') {
        return { is: 'index', of: identity, key: this.#text(this.#next(), 'text') }
      }
      return identity
    }
    if (text === '..') return call('recurse', [], this.#here)
    if (text === '(') {
      const node = this.#pipe()
      this.#expect(')')
      return node
    }
    if (text === '[') {
      if (this.#takes(']')) return { is: 'array', items: undefined }
      const items = this.#pipe()
      this.#expect(']')
      return { is: 'array', items }
    }
    if (text === '{') return this.#object()
    this.#at--
    return this.#fail()
  }

  #object(): Node {
    const entries: (readonly [Node, Node])[] = []
    while (!this.#takes('}')) {
      if (entries.length > 0) this.#expect(',')
      const token = this.#here
      const isVariable = token.is === 'variable'
      const key = isVariable ? value(this.#next().text) : this.#key()
      if (key.is === 'value' && typeof key.value !== 'string') {
        throw new BadFilter(
          `Cannot use ${describeValue(key.value)} as object key`,
          token.line,
          token.column,
        )
      }
      if (this.#takes(':')) entries.push([key, this.#objectValue()])
      else if (isVariable) entries.push([key, variable(token)])
      else if (this.#sees(',', '}')) entries.push([key, { is: 'index', of: identity, key }])
      else this.#fail()
    }
    return { is: 'object', entries }
  }

  /**
   * Parses the value of an object entry. It can contain pipes but not commas, which separate the
   * entries.
   */
  #objectValue(): Node {
    let left = this.#alternative()
    while (this.#takes('|')) left = { is: 'pipe', left, right: this.#alternative() }
    return left
  }

  #keyword(token: Token): Node {
    const { text, line } = token
    if (text === 'if') return this.#if(line)
    if (text === 'try') {
      const body = this.#postfix()
      return { is: 'try', body, handler: this.#takes('catch') ? this.#postfix() : undefined }
    }
    if (text === 'reduce' || text === 'foreach') {
      const source = this.#postfix()
      this.#expect('as')
      const pattern = this.#pattern()
      this.#expect('(')
      const first = this.#pipe()
      this.#expect(';')
      const update = this.#pipe()
      const extract = text === 'foreach' && this.#takes(';') ? this.#pipe() : identity
      this.#expect(')')
      return { is: text, source, pattern, first, update, extract }
    }
    if (text === 'def') {
      this.#at--
      return this.#pipe()
    }
    this.#at--
    return this.#fail()
  }

  #if(line: number): Node {
    const test = this.#pipe()
    this.#expect('then')
    const yes = this.#pipe()
    if (this.#takes('elif')) return { is: 'if', test, yes, no: this.#if(line) }
    const no = this.#takes('else') ? this.#pipe() : identity
    if (this.#here.is === 'end') {
      const { text, column } = this.#here
      const hint = 'syntax error, unexpected '
      throw new BadFilter(`${hint}${text}\nPossibly unterminated 'if' statement`, line, column)
    }
    this.#expect('end')
    return { is: 'if', test, yes, no }
  }
}
