// Parses a yq expression into jq's syntax tree. The tokens are nearly jq's, but the grammar isn't.
import { refusedGap } from '../../../../../std/gap'
import { JqError, type Json, jqRefusal } from '../jq/json'
import { JqLexer, type JqToken } from '../jq/lexer'
import { identity, type JqOperator, type Node } from '../jq/syntax'
import { definitions, jqFunctions } from './functions'

/** The functions whose argument is a literal name, such as `env(HOME)`. They run while parsing. */
export type Loaders = ReadonlyMap<string, (name: string) => Json>

/** The operators from the lowest precedence up. All group to the right: `2 * 3 + 1` is 8. */
const levels = [',', 'or and', '|', 'as = |= += -= == != < <= > >=', '*= + - * / % //'].map(
  (level) => level.split(' '),
)
const fieldPattern = /\.[^\s;}{:[\],|.()=!"?]+/y
const token = { line: 0, column: 0 }
const ownFunctions = new Set(
  definitions.map(({ name, parameters }) => `${name}/${parameters.length}`),
)

const constant = (value: Json): Node => ({ is: 'value', value })
const call = (name: string, ...args: Node[]): Node => ({ is: 'call', name, args, token })
const bind = (source: Node, name: string, body: Node): Node => ({
  is: 'bind',
  source,
  patterns: [{ is: 'variable', name }],
  body,
})

export function parseExpression(source: string, loaders: Loaders): Node {
  const node = new Parser(new JqLexer(source, fieldPattern).tokenize(), loaders).parse()
  return definitions.reduceRight<Node>(
    (body, definition) => ({ is: 'define', definition, body }),
    node,
  )
}

function operation(operator: string, left: Node, right: Node): Node {
  switch (operator) {
    case ',':
      return { is: 'comma', left, right }
    case 'or':
    case 'and':
      return { is: operator, left, right }
    case '//':
      return { is: 'else', left, right }
    case '|':
      if (left.is === 'bind' && left.body === identity) return { ...left, body: right }
      if (right.is !== 'comma') return { is: 'pipe', left, right }
      // yq runs each side of a comma on all inputs before the other side.
      return operation(',', operation('|', left, right.left), operation('|', left, right.right))
    case 'as':
      if (right.is !== 'variable') throw new JqError("RHS of 'as' operator must be a variable name")
      return bind(left, right.name, identity)
    case '=':
      return call('_assign', left, right)
    case '|=':
      return call('yq_with', left, right)
    case '==':
      return call('yq__equals', left, right)
    case '!=':
      return operation('|', operation('==', left, right), call('not'))
    case '+':
      return call('yq__add', left, right)
    case '+=':
    case '-=':
    case '*=': {
      const update = operation(operator.charAt(0), identity, { is: 'variable', name: '', token })
      return bind(right, '', operation('|=', left, update))
    }
    default:
      return { is: 'binary', operator: operator as JqOperator, left, right }
  }
}

class Parser {
  readonly #tokens: JqToken[]
  readonly #loaders: Loaders

  constructor(tokens: readonly JqToken[], loaders: Loaders) {
    this.#tokens = [...tokens]
    this.#loaders = loaders
  }

  parse(): Node {
    const node = this.#expression()
    return this.#current.is === 'end' ? node : this.#fail()
  }

  get #current(): JqToken {
    return this.#tokens[0] as JqToken
  }

  #fail({ is, text, line, column }: JqToken = this.#current): never {
    if (is === 'end') throw new JqError('bad expression, please check expression syntax')
    throw jqRefusal(
      refusedGap(
        'operand',
        text,
        `${line}:${column + 1}: "${text}" is invalid here, or Kubarium doesn't simulate it`,
      ),
    )
  }

  #next(): JqToken {
    return this.#current.is === 'end' ? this.#fail() : (this.#tokens.shift() as JqToken)
  }

  #accept(mark: string): boolean {
    const { is, text } = this.#current
    const isFound = text === mark && (is === 'mark' || is === 'keyword')
    if (isFound) this.#next()
    return isFound
  }

  /** Consumes the mark that must follow `parsed`, and returns `parsed`. */
  #before<T>(mark: string, parsed: T): T {
    return this.#accept(mark) ? parsed : this.#fail()
  }

  #expression(level = 0): Node {
    const operators = levels[level]
    if (!operators) return this.#path()
    const left = this.#expression(level + 1)
    const operator = operators.find((mark) => this.#accept(mark))
    return operator ? operation(operator, left, this.#expression(level)) : left
  }

  #path(): Node {
    const isRelative =
      this.#current.is === 'field' || (this.#current.is === 'mark' && this.#current.text === '.')
    let node = isRelative ? identity : this.#term()
    for (;;) {
      if (this.#current.is === 'field' || (this.#accept('.') && this.#current.is === 'string')) {
        node = call('yq__index', node, constant(this.#next().text))
      } else if (this.#accept('[')) node = this.#subscript(node)
      else if (this.#accept('?')) node = { is: 'try', body: node, handler: undefined }
      else return node
    }
  }

  #subscript(of: Node): Node {
    if (this.#accept(']')) return { is: 'each', of, isOptional: true }
    const from = this.#accept(':') ? undefined : this.#expression()
    if (from && !this.#accept(':')) return this.#before(']', call('yq__index', of, from))
    const to = this.#accept(']') ? constant(null) : this.#before(']', this.#expression())
    return { is: 'slice', of, from: from ?? constant(null), to }
  }

  #term(): Node {
    if (this.#accept('..')) return call('recurse')
    if (this.#accept('-')) return { is: 'minus', of: this.#term() }
    if (this.#accept('(')) return this.#before(')', this.#expression())
    if (this.#accept('['))
      return {
        is: 'array',
        items: this.#accept(']') ? undefined : this.#before(']', this.#expression()),
      }
    if (this.#accept('{')) {
      const entry = () => [this.#before(':', this.#expression(1)), this.#expression(1)] as const
      return { is: 'object', entries: this.#list(entry, [','], '}') }
    }
    const first = this.#next()
    const { is, text, parts = [] } = first
    if (is === 'number') return constant(Number(text))
    if (is === 'variable') return { is, name: text, token }
    if (is !== 'string') return this.#call(first)
    const nodes = parts.map((part) =>
      typeof part === 'string' ? part : new Parser(part, this.#loaders).parse(),
    )
    return { is: 'text', format: 'text', parts: nodes }
  }

  #list<T>(parseItem: () => T, separators: readonly string[], end: string): T[] {
    if (this.#accept(end)) return []
    const items = [parseItem()]
    while (separators.some((mark) => this.#accept(mark))) items.push(parseItem())
    return this.#before(end, items)
  }

  #call(first: JqToken): Node {
    const name = first.is === 'format' ? `_${first.text}` : first.text
    if (/^(true|false|null)$/.test(name)) return constant(JSON.parse(name))
    const load = this.#loaders.get(name)
    if (load && this.#accept('(')) return constant(load(this.#before(')', this.#next().text)))
    // Only `sub` also accepts a comma between its arguments.
    const argument = () => this.#expression(name === 'sub' ? 1 : 0)
    const args = this.#accept('(') ? this.#list(argument, [';', ','], ')') : []
    if (ownFunctions.has(`yq_${name}/${args.length}`)) return call(`yq_${name}`, ...args)
    return jqFunctions.has(`${name}/${args.length}`) ? call(name, ...args) : this.#fail(first)
  }
}
