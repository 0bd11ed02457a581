import { describeValue, type Json } from './json'
import { JqLexer, type JqToken } from './lexer'
import {
  type FilterPosition,
  identity,
  JqCompileError,
  type JqDefinition,
  type JqOperator,
  type JqPattern,
  type Node,
} from './syntax'

const comparisons = new Set(['==', '!=', '<', '<=', '>', '>='])
const updates = new Set(['=', '|=', '+=', '-=', '*=', '/=', '%=', '//='])
/** The maximum nesting depth of a filter. Deeper filters are a compile error. */
const depthMax = 200

const value = (of: Json): Node => ({ is: 'value', value: of })
const call = (name: string, args: readonly Node[], token: FilterPosition): Node => ({
  is: 'call',
  name,
  args,
  token,
})

function variable({ text, line, column }: JqToken): Node {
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
function makeOptional(node: Node): Node {
  const isStep = node.is === 'index' || node.is === 'slice' || node.is === 'each'
  return isStep ? { ...node, isOptional: true } : { is: 'try', body: node, handler: undefined }
}

export function parseFilter(source: string): Node {
  return new Parser(new JqLexer(source).tokenize()).parseProgram()
}

export function parseDefinitions(source: string): JqDefinition[] {
  return new Parser(new JqLexer(source).tokenize()).definitions()
}

/**
 * A recursive descent parser from jq tokens to a syntax tree. Upstream's grammar is in `parser.y`.
 */
class Parser {
  readonly #tokens: readonly JqToken[]
  #at = 0
  #depth: number

  constructor(tokens: readonly JqToken[], depth = 0) {
    this.#tokens = tokens
    this.#depth = depth
  }

  parseProgram(isInner = false): Node {
    const { is, text } = this.#current
    if (is === 'end') throw new JqCompileError('Top-level program not given (try ".")', 0, 0)
    if (is === 'mark' && !/^[-.([{]|^\.\.$/.test(text)) this.#fail(', expecting end of file')
    const node = this.#pipe()
    if (this.#current.is !== 'end') this.#fail(isInner ? '' : ', expecting end of file')
    return node
  }

  definitions(): JqDefinition[] {
    const all: JqDefinition[] = []
    while (this.#accept('def')) all.push(this.#definition())
    return all
  }

  get #current(): JqToken {
    return this.#tokens[this.#at] as JqToken
  }

  #fail(expected = ''): never {
    const { is, text, line, column } = this.#current
    const names = {
      field: 'FIELD',
      name: 'IDENT',
      variable: 'BINDING',
      number: 'LITERAL',
      format: 'FORMAT',
      string: 'QQSTRING_START',
    }
    const isPlain = is === 'mark' || is === 'end' || is === 'keyword'
    const tokenName = !isPlain ? names[is] : text.length === 1 ? `'${text}'` : text
    throw new JqCompileError(`syntax error, unexpected ${tokenName}${expected}`, line, column)
  }

  #isAt(...texts: readonly string[]): boolean {
    const { is, text } = this.#current
    return (is === 'mark' || is === 'keyword') && texts.includes(text)
  }

  /**
   * Consumes the current token if it is the punctuation or keyword `text`, and returns whether it
   * did.
   */
  #accept(text: string): boolean {
    if (!this.#isAt(text)) return false
    this.#at++
    return true
  }

  #expect(text: string): void {
    if (!this.#accept(text)) this.#fail()
  }

  #next(): JqToken {
    return this.#tokens[this.#at++] as JqToken
  }

  #definition(): JqDefinition {
    const { is, text: name } = this.#next()
    if (is !== 'name' && is !== 'keyword') this.#fail()
    const parameters: string[] = []
    const values: JqToken[] = []
    if (this.#accept('(')) {
      do {
        const token = this.#next()
        parameters.push(token.text)
        if (token.is === 'variable') values.push(token)
        else if (token.is !== 'name' && token.is !== 'keyword') this.#fail()
      } while (this.#accept(';'))
      this.#expect(')')
    }
    this.#expect(':')
    let body = this.#pipe()
    this.#expect(';')
    // A `$x` parameter is shorthand for a filter parameter `x` and a body that starts with `x as $x
    // |`.
    for (const token of values.reverse()) {
      const patterns: JqPattern[] = [{ is: 'variable', name: token.text }]
      body = { is: 'bind', source: call(token.text, [], token), patterns, body }
    }
    return { name, parameters, body }
  }

  /**
   * Parses filters joined by `|`. The scope of a `def` or a `label` is the rest of the pipeline.
   */
  #pipe(): Node {
    const parts: Node[] = []
    do parts.push(this.#pipeStage())
    while (this.#accept('|'))
    return parts.reduceRight((right, left) => ({ is: 'pipe', left, right }))
  }

  #pipeStage(): Node {
    const token = this.#current
    if (this.#accept('def')) {
      const definition = this.#definition()
      const isLast = this.#current.is === 'end'
      return { is: 'define', definition, body: isLast ? identity : this.#pipe() }
    }
    if (!this.#accept('label')) return this.#comma()
    const { is, text } = this.#next()
    if (is !== 'variable') this.#fail()
    this.#expect('|')
    return { is: 'label', name: text, body: this.#pipe(), token }
  }

  #comma(): Node {
    let left = this.#alternative()
    while (this.#accept(',')) left = { is: 'comma', left, right: this.#alternative() }
    return left
  }

  #alternative(): Node {
    if (++this.#depth > depthMax)
      throw new JqCompileError('too many nested filters', this.#current.line, 0)
    const parts: Node[] = []
    do parts.push(this.#update())
    while (this.#accept('//'))
    this.#depth--
    return parts.reduceRight((right, left) => ({ is: 'else', left, right }))
  }

  #update(): Node {
    const left = this.#or()
    const token = this.#current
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
        : { is: 'binary', operator: operator as JqOperator, left: identity, right: other }
    const patterns: JqPattern[] = [{ is: 'variable', name }]
    return { is: 'bind', source: right, patterns, body: call('_modify', [left, changed], token) }
  }

  #or(): Node {
    let left = this.#and()
    while (this.#accept('or')) left = { is: 'or', left, right: this.#and() }
    return left
  }

  #and(): Node {
    let left = this.#comparison()
    while (this.#accept('and')) left = { is: 'and', left, right: this.#comparison() }
    return left
  }

  #comparison(): Node {
    const left = this.#sum()
    const { is, text } = this.#current
    if (is !== 'mark' || !comparisons.has(text)) return left
    this.#at++
    const right = this.#sum()
    if (this.#current.is === 'mark' && comparisons.has(this.#current.text)) this.#fail()
    return { is: 'binary', operator: text as JqOperator, left, right }
  }

  #sum(): Node {
    let left = this.#product()
    while (this.#isAt('+', '-')) {
      const operator = this.#next().text as JqOperator
      left = { is: 'binary', operator, left, right: this.#product() }
    }
    return left
  }

  #product(): Node {
    let left = this.#binding()
    while (this.#isAt('*', '/', '%')) {
      const operator = this.#next().text as JqOperator
      left = { is: 'binary', operator, left, right: this.#binding() }
    }
    return left
  }

  /**
   * Parses a term, a negated term, or `TERM as PATTERN | BODY`, whose body is the rest of the
   * pipeline.
   */
  #binding(): Node {
    if (this.#accept('-')) return { is: 'minus', of: this.#postfix() }
    const term = this.#postfix()
    if (!this.#accept('as')) return term
    const patterns = [this.#pattern()]
    while (this.#accept('?//')) patterns.push(this.#pattern())
    this.#expect('|')
    return { is: 'bind', source: term, patterns, body: this.#pipe() }
  }

  #pattern(): JqPattern {
    const { is, text } = this.#current
    if (is === 'variable') {
      this.#at++
      return { is: 'variable', name: text }
    }
    if (this.#accept('[')) {
      const items: JqPattern[] = []
      do items.push(this.#pattern())
      while (this.#accept(','))
      this.#expect(']')
      return { is: 'array', items }
    }
    if (!this.#accept('{')) this.#fail(", expecting BINDING or '[' or '{'")
    const entries: Extract<JqPattern, { is: 'object' }>['entries'][number][] = []
    do {
      const variable = this.#current.is === 'variable' ? this.#next().text : undefined
      const key = variable === undefined ? this.#key() : value(variable)
      const inner = this.#accept(':') ? this.#pattern() : undefined
      if (!inner && variable === undefined) this.#fail()
      entries.push({
        key,
        ...(variable === undefined ? {} : { variable }),
        ...(inner && { value: inner }),
      })
    } while (this.#accept(','))
    this.#expect('}')
    return { is: 'object', entries }
  }

  /** Parses an object key: a name, a string, or a filter in parentheses. */
  #key(): Node {
    const token = this.#next()
    if (token.is === 'name' || token.is === 'keyword') return value(token.text)
    if (token.is === 'string') return this.#string(token, 'text')
    if (token.is === 'format' && this.#current.is === 'string')
      return this.#string(this.#next(), token.text)
    this.#at--
    this.#expect('(')
    const key = this.#pipe()
    this.#expect(')')
    return key
  }

  #postfix(): Node {
    let node = this.#term()
    for (;;) {
      const { is, text } = this.#current
      if (is === 'field') {
        this.#at++
        node = { is: 'index', of: node, key: value(text) }
      } else if (this.#accept('?')) node = makeOptional(node)
      else if (this.#accept('[')) node = this.#bracket(node)
      else if (this.#isAt('.') && this.#tokens[this.#at + 1]?.is === 'string') {
        this.#at++
        node = { is: 'index', of: node, key: this.#string(this.#next(), 'text') }
      } else if (this.#isAt('.') && this.#tokens[this.#at + 1]?.text === '[') this.#at++
      else return node
    }
  }

  /** Parses the rest of an iteration, index or slice after its `[`: `]`, `x]` or `x:y]`. */
  #bracket(of: Node): Node {
    if (this.#accept(']')) return { is: 'each', of }
    if (this.#accept(':')) {
      const to = this.#pipe()
      this.#expect(']')
      return { is: 'slice', of, from: value(null), to }
    }
    const key = this.#pipe()
    if (!this.#accept(':')) {
      this.#expect(']')
      return { is: 'index', of, key }
    }
    const to = this.#isAt(']') ? value(null) : this.#pipe()
    this.#expect(']')
    return { is: 'slice', of, from: key, to }
  }

  #string({ parts = [] }: JqToken, format: string): Node {
    const all = parts.map((part) =>
      typeof part === 'string' ? part : new Parser(part, this.#depth).parseProgram(true),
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
        return this.#string(token, 'text')
      case 'format':
        if (this.#current.is === 'string') return this.#string(this.#next(), text)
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
        return this.#punctuationTerm(token)
    }
  }

  #call(token: JqToken): Node {
    const { text } = token
    if (text === 'break') {
      const { is, text: name } = this.#next()
      if (is !== 'variable') this.#fail()
      return { is: 'break', name, body: identity, token }
    }
    const args: Node[] = []
    if (this.#accept('(')) {
      do args.push(this.#pipe())
      while (this.#accept(';'))
      this.#expect(')')
    }
    if (args.length === 0 && ['null', 'true', 'false'].includes(text)) {
      return value(text === 'null' ? null : text === 'true')
    }
    return call(text, args, token)
  }

  #punctuationTerm({ text }: JqToken): Node {
    if (text === '.') {
      if (this.#current.is === 'string') {
        return { is: 'index', of: identity, key: this.#string(this.#next(), 'text') }
      }
      return identity
    }
    if (text === '..') return call('recurse', [], this.#current)
    if (text === '(') {
      const node = this.#pipe()
      this.#expect(')')
      return node
    }
    if (text === '[') {
      if (this.#accept(']')) return { is: 'array', items: undefined }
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
    while (!this.#accept('}')) {
      if (entries.length > 0) this.#expect(',')
      const token = this.#current
      const isVariable = token.is === 'variable'
      const key = isVariable ? value(this.#next().text) : this.#key()
      if (key.is === 'value' && typeof key.value !== 'string') {
        throw new JqCompileError(
          `Cannot use ${describeValue(key.value)} as object key`,
          token.line,
          token.column,
        )
      }
      if (this.#accept(':')) entries.push([key, this.#objectValue()])
      else if (isVariable) entries.push([key, variable(token)])
      else if (this.#isAt(',', '}')) entries.push([key, { is: 'index', of: identity, key }])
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
    while (this.#accept('|')) left = { is: 'pipe', left, right: this.#alternative() }
    return left
  }

  #keyword(token: JqToken): Node {
    const { text, line } = token
    if (text === 'if') return this.#if(line)
    if (text === 'try') {
      const body = this.#postfix()
      return { is: 'try', body, handler: this.#accept('catch') ? this.#postfix() : undefined }
    }
    if (text === 'reduce' || text === 'foreach') {
      const source = this.#postfix()
      this.#expect('as')
      const pattern = this.#pattern()
      this.#expect('(')
      const first = this.#pipe()
      this.#expect(';')
      const update = this.#pipe()
      const extract = text === 'foreach' && this.#accept(';') ? this.#pipe() : identity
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
    if (this.#accept('elif')) return { is: 'if', test, yes, no: this.#if(line) }
    const no = this.#accept('else') ? this.#pipe() : identity
    if (this.#current.is === 'end') {
      const { text, column } = this.#current
      const hint = 'syntax error, unexpected '
      throw new JqCompileError(`${hint}${text}\nPossibly unterminated 'if' statement`, line, column)
    }
    this.#expect('end')
    return { is: 'if', test, yes, no }
  }
}
