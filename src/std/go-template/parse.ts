import { unquoteGo } from '../go-quotes'
import { goQuote } from '../go-text'
import { functions } from './functions'
import {
  type Command,
  type Nodes,
  type ParsedTemplate,
  type Pipe,
  TemplateError,
  type TemplateNode,
  type TemplateOperand,
} from './syntax'
import { type Token, tokenizeTemplate } from './tokens'

/**
 * Parses a template like Go's `text/template/parse`. Throws a `TemplateError` on a syntax error.
 */
export function parseTemplate(text: string): ParsedTemplate {
  return new Parser(text).parse()
}

/**
 * The action that ended a block: `{{end}}`, or `{{else}}` (including `{{else if}}` and `{{else
 * with}}`).
 */
type BlockEnd = 'end' | 'else'

/**
 * The maximum nesting depth of blocks and parentheses. A limit is needed because parsing and
 * execution are recursive.
 */
const depthMax = 200

class Parser {
  readonly #text: string
  readonly #tokens: readonly Token[]
  readonly #defined = new Map<string, Nodes>()
  #next = 0
  #variables = ['$']
  #rangeDepth = 0
  #depth = 0

  constructor(text: string) {
    this.#text = text
    this.#tokens = tokenizeTemplate(text, (at, message) => this.#error(at, message))
  }

  parse(): ParsedTemplate {
    const { nodes, end } = this.#block()
    if (end) throw this.#error(this.#token.at, `unexpected {{${end}}}`)
    return { text: this.#text, main: nodes, defined: this.#defined }
  }

  get #token(): Token {
    return this.#tokens[this.#next] as Token
  }

  #error(index: number, message: string): TemplateError {
    const line = this.#text.slice(0, index).split('\n').length
    return new TemplateError(`template: output:${line}: ${message}`)
  }

  /**
   * Parses nodes up to the end of the template, or up to and including the next `{{end}}` or `else`
   * keyword.
   */
  #block(): { readonly nodes: Nodes; readonly end: BlockEnd | undefined } {
    const nodes: TemplateNode[] = []
    for (;;) {
      const token = this.#token
      if (token.type === 'end') return { nodes, end: undefined }
      this.#next++
      if (token.type === 'text') {
        nodes.push({ type: 'text', text: token.text })
        continue
      }
      this.#skipSpace()
      const keyword = this.#token.type === 'word' ? this.#token.text : ''
      if (keyword === 'end' || keyword === 'else') {
        this.#next++
        if (keyword === 'end') this.#expectClose('end')
        return { nodes, end: keyword }
      }
      const node = this.#nest(() => this.#action(keyword))
      if (node) nodes.push(node)
    }
  }

  #nest<T>(parse: () => T): T {
    if (++this.#depth > depthMax) throw this.#error(this.#token.at, 'max expression depth exceeded')
    const result = parse()
    this.#depth--
    return result
  }

  #action(keyword: string): TemplateNode | undefined {
    switch (keyword) {
      case 'if':
      case 'with':
      case 'range':
        this.#next++
        return this.#control(keyword)
      case 'break':
      case 'continue':
        this.#next++
        this.#expectClose(keyword)
        if (this.#rangeDepth === 0)
          throw this.#error(this.#token.at, `{{${keyword}}} outside {{range}}`)
        return { type: keyword }
      case 'define':
        this.#next++
        this.#define()
        return undefined
      case 'template':
      case 'block':
        this.#next++
        return this.#template(keyword)
      default: {
        const pipe = this.#pipe('command', ['close'])
        this.#next++
        return { type: 'print', pipe }
      }
    }
  }

  #control(type: 'if' | 'with' | 'range'): TemplateNode {
    const scopeStart = this.#variables.length
    const pipe = this.#pipe(type, ['close'])
    this.#next++
    if (type === 'range') this.#rangeDepth++
    const { nodes: body, end } = this.#block()
    if (type === 'range') this.#rangeDepth--
    let elseBody: Nodes = []
    if (end === undefined) throw this.#error(this.#token.at, 'unexpected EOF')
    if (end === 'else') elseBody = this.#elseBranch(type)
    this.#variables.length = scopeStart
    return { type, pipe, body, elseBody }
  }

  #elseBranch(type: 'if' | 'with' | 'range'): Nodes {
    this.#skipSpace()
    if (this.#token.type === 'word' && this.#token.text === type && type !== 'range') {
      this.#next++
      return [this.#nest(() => this.#control(type))]
    }
    this.#expectClose('else')
    const { nodes, end } = this.#block()
    if (end === 'else') throw this.#error(this.#token.at, 'expected end; found {{else}}')
    if (end === undefined) throw this.#error(this.#token.at, 'unexpected EOF')
    return nodes
  }

  #define(): void {
    const name = this.#string('define clause')
    this.#expectClose('define clause')
    this.#defined.set(name, this.#definition())
  }

  #definition(): Nodes {
    const outer = this.#variables
    this.#variables = ['$']
    const { nodes, end } = this.#block()
    if (end !== 'end') throw this.#error(this.#token.at, 'unexpected EOF')
    this.#variables = outer
    return nodes
  }

  #template(type: 'template' | 'block'): TemplateNode {
    const start = this.#token
    const name = this.#string(`${type} clause`)
    this.#skipSpace()
    const pipe = this.#token.type === 'close' ? undefined : this.#pipe(`${type} clause`, ['close'])
    this.#next++
    if (type === 'block') this.#defined.set(name, this.#definition())
    const text = `{{template ${goQuote(name)}${pipe ? ` ${pipe.text}` : ''}}}`
    return { type: 'template', name, pipe, position: { at: start.at + 1, text } }
  }

  #string(context: string): string {
    this.#skipSpace()
    const token = this.#token
    if (token.type !== 'string') throw this.#unexpected(token, context)
    this.#next++
    return this.#unquote(token)
  }

  #skipSpace(): void {
    if (this.#token.type === 'space') this.#next++
  }

  #expectClose(context: string): void {
    this.#skipSpace()
    if (this.#token.type !== 'close') throw this.#unexpected(this.#token, context)
    this.#next++
  }

  #unexpected(token: Token, context: string): TemplateError {
    const description =
      token.type === 'end' ? 'EOF' : token.type === 'word' ? `<${token.text}>` : goQuote(token.text)
    return this.#error(token.at, `unexpected ${description} in ${context}`)
  }

  #pipe(context: string, ends: readonly string[]): Pipe {
    this.#skipSpace()
    const { at } = this.#token
    const { variables, isAssignment } = this.#declaration(context)
    const commands: Command[] = []
    for (;;) {
      this.#skipSpace()
      const token = this.#token
      const isEnd = ends.includes(token.type) || ends.includes(token.text)
      if (isEnd && commands.length === 0)
        throw this.#error(token.at, `missing value for ${context}`)
      if (isEnd) break
      commands.push(this.#command(context, commands.length))
      if (this.#token.text === '|') this.#next++
    }
    const start =
      variables.length > 0 ? `${variables.join(', ')} ${isAssignment ? '=' : ':='} ` : ''
    const text = start + commands.map((command) => command.text).join(' | ')
    return { variables, isAssignment, commands, at, text }
  }

  /** Parses a pipeline's optional variable prefix: `$x :=`, `$x =`, or `$i, $x :=` in a `range`. */
  #declaration(context: string): Pick<Pipe, 'variables' | 'isAssignment'> {
    const found = /^(\$[\p{L}\p{N}_]+)\s*(?:,\s*(\$[\p{L}\p{N}_]+)\s*)?(:?=)/u.exec(
      this.#text.slice(this.#token.at),
    )
    if (!found) return { variables: [], isAssignment: false }
    const [declaration, first = '', second, operator] = found
    const end = this.#token.at + declaration.length
    while (this.#token.at < end) this.#next++
    if (second !== undefined && context !== 'range') {
      throw this.#error(end, `too many declarations in ${context}`)
    }
    const variables = second === undefined ? [first] : [first, second]
    const isAssignment = operator === '='
    if (isAssignment) for (const name of variables) this.#checkVariable(name, end)
    else this.#variables.push(...variables)
    return { variables, isAssignment }
  }

  #checkVariable(name: string, at: number): void {
    if (!this.#variables.includes(name)) {
      throw this.#error(at, `undefined variable ${goQuote(name)}`)
    }
  }

  #command(context: string, stage: number): Command {
    const operands: TemplateOperand[] = []
    for (;;) {
      const token = this.#token
      if (token.type === 'space') {
        this.#next++
        continue
      }
      if (token.type === 'close' || token.text === ')' || token.text === '|') break
      if (token.type === 'end') throw this.#error(token.at, 'unexpected EOF')
      operands.push(this.#operand(context))
      const after = this.#token
      if (!['space', 'close'].includes(after.type) && !/^[|)]$/.test(after.text)) {
        throw this.#error(after.at, `unexpected ${goQuote(after.text)} in operand`)
      }
    }
    const [first] = operands
    if (!first) throw this.#error(this.#token.at, 'empty command')
    if (stage > 0 && ['literal', 'dot', 'nil'].includes(first.type)) {
      throw this.#error(first.at, `non executable command in pipeline stage ${stage + 1}`)
    }
    const text = operands.map((operand) => operand.text).join(' ')
    return { operands: operands as [TemplateOperand, ...TemplateOperand[]], at: first.at, text }
  }

  #operand(context: string): TemplateOperand {
    const token = this.#token
    this.#next++
    const { text, at } = token
    switch (token.type) {
      case 'string':
        return { type: 'literal', value: this.#unquote(token), at, text }
      case 'char':
        return {
          type: 'literal',
          value: BigInt(this.#unquote(token).codePointAt(0) ?? 0),
          at,
          text,
        }
      case 'number':
        return { type: 'literal', value: numberOf(text) ?? this.#illegalNumber(token), at, text }
      case 'field':
        return this.#fieldChain({ type: 'field', names: [text.slice(1)], at, text })
      case 'variable':
        this.#checkVariable(text, at)
        return this.#fieldChain({ type: 'variable', name: text, names: [], at, text })
      case 'word':
        return this.#identifier(token)
      default:
    }
    if (text === '.') return { type: 'dot', at, text }
    if (text !== '(') throw this.#unexpected(token, context === 'command' ? 'command' : context)
    const pipe = this.#nest(() => this.#pipe('parenthesized pipeline', [')']))
    this.#next++
    return this.#fieldChain({ type: 'pipe', pipe, names: [], at, text: `(${pipe.text})` })
  }

  #illegalNumber({ text, at }: Token): never {
    throw this.#error(at, `illegal number syntax: ${goQuote(text)}`)
  }

  #identifier({ text, at }: Token): TemplateOperand {
    if (text === 'true' || text === 'false') {
      return { type: 'literal', value: text === 'true', at, text }
    }
    if (text === 'nil') return { type: 'nil', at, text }
    if (!Object.hasOwn(functions, text)) {
      throw this.#error(at, `function ${goQuote(text)} not defined`)
    }
    return { type: 'function', name: text, at, text }
  }

  /**
   * Parses the field accesses that directly follow an operand: `.a.b`, `$x.a`, `(index .a 0).b`.
   */
  #fieldChain(operand: Extract<TemplateOperand, { names: readonly string[] }>): TemplateOperand {
    const names = [...operand.names]
    let text = operand.text
    let at = operand.at
    while (this.#token.type === 'field') {
      // Go reports the position of a field chain as the position of its second element.
      if (text === operand.text) at = this.#token.at
      names.push(this.#token.text.slice(1))
      text += this.#token.text
      this.#next++
    }
    return { ...operand, names, text, at }
  }

  #unquote({ text, at }: Token): string {
    if (text.startsWith('`')) return text.slice(1, -1)
    const unquoted = unquoteGo(text.slice(1, -1), text[0] as string)
    if (unquoted === undefined) throw this.#error(at, 'invalid syntax')
    return unquoted
  }
}

/**
 * Parses a number literal. An integer becomes a `bigint`, which stands for Go's `int` as distinct
 * from the data's `int64`. Undefined for an illegal number such as `09` or `1e999`.
 */
function numberOf(text: string): bigint | number | undefined {
  const digits = text
    .replace(/_/g, '')
    .replace(/^[-+]/, '')
    .replace(/^0(?=\d+$)/, '0o')
  const value = Number(digits)
  if (!Number.isFinite(value)) return undefined
  const magnitude = /^(\d+$|0[xbo])/i.test(digits) ? BigInt(digits) : value
  return text.startsWith('-') ? -magnitude : magnitude
}
