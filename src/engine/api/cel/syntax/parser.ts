// Parses CEL with cel-js, and converts its tree to the one that cel-go's parser would return.
import { type ASTNode, Environment, ParseError } from '@marcbachmann/cel-js'
import { type Bytes, bytesOf, fromByteArray } from '../../../std/bytes'
import { boxBytes, boxUint, INT_MAX, INT_MIN, UINT_MAX, type Value } from '../values'
import { type CelElement, type Expr, type ExprOf, Issue, qualifiedName } from './ast'
import { expandMacro } from './macros'
import { syntaxIssue } from './syntax-errors'
import {
  type CelToken,
  DEPTH_MAX,
  isOptionalMarker,
  isRawString,
  maskSource,
  tokenize,
} from './tokens'

/** cel-go's limit on the length of an expression, in code points. */
const sourceLengthMax = 100_000

/** The words that CEL reserves. They are allowed as field names, but not as variables. */
export const RESERVED_WORDS: ReadonlySet<string> = new Set(
  'as break const continue else for function if import let loop package namespace return var void while'.split(
    ' ',
  ),
)

let library: Environment | undefined

/** Parses an expression and expands its macros. Throws an `Issue` if it is not valid CEL. */
export function parse(source: string, hasBindings = false): Expr {
  const { length } = source.length > sourceLengthMax ? [...source] : source
  if (length > sourceLengthMax) {
    const sizes = `size: ${length}, limit ${sourceLengthMax}`
    throw new Issue(`expression code point size exceeds limit: ${sizes}`)
  }
  const tokens = tokenize(source)
  library ??= new Environment({
    limits: {
      maxDepth: DEPTH_MAX,
      maxAstNodes: sourceLengthMax,
      maxListElements: sourceLengthMax,
      maxMapEntries: sourceLengthMax,
      maxCallArguments: sourceLengthMax,
    },
  })
  try {
    return new TreeConverter(tokens, hasBindings).convert(library.parse(maskSource(tokens)).ast)
  } catch (error) {
    throw error instanceof ParseError ? syntaxIssue(error, tokens, source) : error
  }
}

/** Converts the cel-js tree of a masked source, taking names and operators from the tokens. */
class TreeConverter {
  readonly #tokens: readonly CelToken[]
  readonly #hasBindings: boolean
  #depth = 0

  constructor(tokens: readonly CelToken[], hasBindings: boolean) {
    this.#tokens = tokens
    this.#hasBindings = hasBindings
  }

  convert(node: ASTNode): Expr {
    if (++this.#depth > DEPTH_MAX) throw new Issue('max recursion depth exceeded')
    const expr = this.#convertNode(node)
    this.#depth--
    return expr
  }

  #convertNode(node: ASTNode): Expr {
    const at = node.start
    switch (node.op) {
      case 'value':
      case 'id':
        return leaf(this.#tokens[this.#indexFrom(at)]!, node.args)
      case '.':
      case '.?':
        return this.#select(node.args[0])
      case 'call':
        return this.#call(this.#indexFrom(at), node.args[1])
      case 'rcall':
        return this.#call(this.#indexAfter(node.args[1]) + 1, node.args[2], node.args[1])
      case 'list':
        return { is: 'list', at, items: node.args.map((item) => this.#element(item, item)) }
      case 'map': {
        const entries = node.args.map(([key, value]) => ({
          key: this.convert(key),
          ...this.#element(key, value),
        }))
        return { is: 'map', at, entries }
      }
      case '!_':
      case '-_':
        return this.#unary(node.op, at, node.args)
      case '&&':
      case '||':
        return this.#logical(node)
      default:
        return this.#infix(node.args as readonly ASTNode[])
    }
  }

  /** The index of the first token that starts at `offset` or later. */
  #indexFrom(offset: number): number {
    let [low, high] = [0, this.#tokens.length]
    while (low < high) {
      const middle = (low + high) >> 1
      if (this.#tokens[middle]!.at < offset) low = middle + 1
      else high = middle
    }
    return low
  }

  /** The index of the token that follows a node and any parentheses around it. */
  #indexAfter(node: ASTNode): number {
    let index = this.#indexFrom(node.end)
    while (this.#tokens[index]?.text === ')') index++
    return index
  }

  #select(operand: ASTNode): Expr {
    const dot = this.#indexAfter(operand)
    const isOptional = isOptionalMarker(this.#tokens, dot + 1)
    const name = this.#tokens[dot + (isOptional ? 2 : 1)]!
    if (name.kind !== 'name') throw unexpected(name, 'IDENTIFIER')
    const mode = isOptional ? 'optional' : 'value'
    const { at } = this.#tokens[dot]!
    return { is: 'select', at, operand: this.convert(operand), field: name.text, mode }
  }

  #call(nameIndex: number, nodes: readonly ASTNode[], receiver?: ASTNode): Expr {
    const [name, bracket] = this.#tokens.slice(nameIndex, nameIndex + 2) as [CelToken, CelToken]
    if (name.kind !== 'name') throw unexpected(bracket, '<EOF>')
    const target = receiver && this.convert(receiver)
    if (bracket.text === '{') {
      const prefix = target && qualifiedName(target)
      if (target && prefix === undefined) throw unexpected(bracket, '<EOF>')
      const fields = this.#fields(nodes)
      return {
        is: 'struct',
        at: bracket.at,
        name: prefix ? `${prefix}.${name.text}` : name.text,
        fields,
      }
    }
    const args = nodes.map((node) => this.convert(node))
    const call = { at: bracket.at, name: name.text, args, ...(target && { target }) }
    return expandMacro({ is: 'call', ...call }, this.#hasBindings)
  }

  #fields(nodes: readonly ASTNode[]): ExprOf<'struct'>['fields'] {
    return nodes.flatMap((node, i) => {
      if (i % 2 === 1) return []
      const index = this.#indexFrom(node.start)
      const [name, colon] = this.#tokens.slice(index, index + 2) as [CelToken, CelToken]
      if (name.kind !== 'name')
        throw unexpected(name, "{'}', ',', '?', IDENTIFIER, ESC_IDENTIFIER}")
      const value = nodes[i + 1]
      if (colon.text !== ':' || !value) throw unexpected(colon, "':'")
      return [{ name: name.text, at: colon.at, ...this.#element(node, value) }]
    })
  }

  /** Converts an element of a literal. `first` is the node that a `?` would precede. */
  #element(first: ASTNode, value: ASTNode): CelElement {
    let index = this.#indexFrom(first.start) - 1
    while (this.#tokens[index]?.text === '(') index--
    return { value: this.convert(value), isOptional: isOptionalMarker(this.#tokens, index) }
  }

  #unary(name: '!_' | '-_', at: number, operand: ASTNode): Expr {
    const next = this.#tokens[this.#indexFrom(at) + 1]!
    if (
      name === '-_' &&
      next.kind === 'number' &&
      (operand.op === 'value' || operand.op === 'id')
    ) {
      if (!/u$/i.test(next.text)) return { is: 'literal', at, value: parseNumber(next, true) }
    }
    if (operand.op === name && next.at === operand.start) return this.convert(operand.args)
    return { is: 'call', at, name, args: [this.convert(operand)] }
  }

  /** Converts a chain of `&&` or `||` to a balanced tree, so its length isn't limited by depth. */
  #logical(node: ASTNode): Expr {
    const terms: ASTNode[] = []
    let left = node
    for (; left.op === node.op; left = (left.args as ASTNode[])[0]!) {
      terms.push((left.args as ASTNode[])[1]!)
    }
    const balance = (nodes: readonly ASTNode[]): Expr => {
      if (nodes.length === 1) return this.convert(nodes[0]!)
      const middle = Math.ceil(nodes.length / 2)
      const { at } = this.#tokens[this.#indexAfter(nodes[middle - 1]!)]!
      const args = [balance(nodes.slice(0, middle)), balance(nodes.slice(middle))]
      return { is: 'call', at, name: `_${node.op}_`, args }
    }
    return balance([left, ...terms.reverse()])
  }

  /** Converts a binary operator, an index or a conditional. */
  #infix(nodes: readonly ASTNode[]): Expr {
    const index = this.#indexAfter(nodes[0]!)
    const { text, at } = this.#tokens[index]!
    const isOptional = isOptionalMarker(this.#tokens, index + 1)
    const name = isOptional ? '_[?_]' : (OPERATOR_NAMES.get(text) ?? `_${text}_`)
    return { is: 'call', at, name, args: nodes.map((node) => this.convert(node)) }
  }
}

const OPERATOR_NAMES = new Map(Object.entries({ '[': '_[_]', '?': '_?_:_', in: '@in' }))

const unexpected = ({ text, at }: CelToken, expected: string): Issue =>
  new Issue(`Syntax error: mismatched input '${text}' expecting ${expected}`, at)

/** Converts a literal or an identifier. `parsed` is cel-js's value for the masked token. */
function leaf(token: CelToken, parsed: unknown): Expr {
  const { kind, text, at } = token
  if (kind === 'name') {
    if (RESERVED_WORDS.has(text)) throw new Issue(`reserved identifier: ${text}`, at)
    return { is: 'ident', at, name: text }
  }
  if (kind === 'number') return { is: 'literal', at, value: parseNumber(token, false) }
  if (kind === 'string' && isRawString(text)) {
    const [, prefix, , content = ''] = /^(b?)r('''|"""|'|")([\s\S]*)\2$/i.exec(text)!
    return { is: 'literal', at, value: prefix ? boxBytes(bytesOf(content)) : content }
  }
  if (!(parsed instanceof Uint8Array)) return { is: 'literal', at, value: parsed as Value }
  return { is: 'literal', at, value: boxBytes(parseBytes(text)) }
}

/** Parses a bytes literal. cel-js keeps one byte of each character, so it gets UTF-8. */
function parseBytes(text: string): Bytes {
  return fromByteArray(library!.parse(bytesOf(text)).ast.args as Uint8Array)
}

function parseNumber({ text, at }: CelToken, isNegative: boolean): Value {
  if (/u$/i.test(text)) {
    const value = BigInt(text.slice(0, -1))
    if (value > UINT_MAX) throw new Issue('invalid uint literal', at)
    return boxUint(value)
  }
  if (/^(0x.*|\d+)$/.test(text)) {
    const value = isNegative ? -BigInt(text) : BigInt(text)
    if (value > INT_MAX || value < INT_MIN) throw new Issue('invalid int literal', at)
    return value
  }
  if (!Number.isFinite(Number(text))) throw new Issue('invalid double literal', at)
  return isNegative ? -Number(text) : Number(text)
}
