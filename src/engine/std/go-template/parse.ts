import { unquoteGo } from '../go-quotes'
import { goQuote } from '../go-text'
import { spend, TemplateLimitError } from './limits'
import type { Functions } from './signature'
import {
  isBlank,
  type Nodes,
  type Template,
  type TemplateCommand,
  TemplateError,
  type TemplateNode,
  type TemplateOperand,
  type TemplatePipe,
  type TemplateSource,
} from './syntax'
import { type TemplateToken, tokenizeTemplate } from './tokens'
import { Int } from './values'

/**
 * Parses a file like Go's `text/template/parse`. Returns the templates that it defines, and its
 * body under its own name. Throws a `TemplateError` on a syntax error.
 */
export function parseTemplate(
  source: TemplateSource,
  functions: Functions,
): ReadonlyMap<string, Template> {
  try {
    return new Parser(source, functions).parse()
  } catch (error) {
    if (!(error instanceof TemplateLimitError)) throw error
    throw new TemplateLimitError(`template: ${source.name}: ${error.message}`)
  }
}

const declarationPattern = /^(\$[\p{L}\p{N}_]*)\s*(?:,\s*(\$[\p{L}\p{N}_]*)\s*)?(:?=)/u
const keywordPattern = /^(?:block|break|continue|define|else|end|if|nil|range|template|with|\.)$/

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
  readonly #source: TemplateSource
  readonly #functions: Functions
  readonly #tokens: readonly TemplateToken[]
  readonly #defined = new Map<string, Template>()
  #next = 0
  #variables = ['$']
  #rangeDepth = 0
  #depth = 0

  constructor(source: TemplateSource, functions: Functions) {
    this.#source = source
    this.#functions = functions
    this.#tokens = tokenizeTemplate(source.text)
  }

  parse(): ReadonlyMap<string, Template> {
    const { nodes, end } = this.#block()
    if (end) throw this.#error(this.#previousAt, `unexpected {{${end}}}`)
    this.#add(this.#source.name, nodes)
    return this.#defined
  }

  /** The next token. Throws if it is the lexer's error. */
  get #token(): TemplateToken {
    const token = this.#tokens[this.#next] as TemplateToken
    if (token.type !== 'error') return token
    const delimiter = this.#tokens.findLast(({ type }) => type === 'open' || type === 'close')
    const start = this.#location(delimiter?.type === 'open' ? delimiter.at : token.at)
    if (start === this.#location(token.at)) throw this.#error(token.at, token.text)
    const subject = token.text.endsWith(' action') ? token.text : `${token.text} in action`
    throw this.#error(token.at, `${subject} started at ${start}`)
  }

  get #previousAt(): number {
    return this.#tokens[this.#next - 1]?.at ?? 0
  }

  #location(index: number): string {
    return `${this.#source.name}:${this.#source.text.slice(0, index).split('\n').length}`
  }

  #error(index: number, message: string): TemplateError {
    return new TemplateError(`template: ${this.#location(index)}: ${message}`)
  }

  #add(name: string, nodes: Nodes): void {
    const template = { name, source: this.#source, nodes }
    const existing = this.#defined.get(name)
    if (!existing || isBlank(existing)) this.#defined.set(name, template)
    else if (!isBlank(template)) {
      const message = `template: multiple definition of template ${goQuote(name)}`
      throw this.#error(this.#previousAt, message)
    }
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
        this.#expectClose(`{{${keyword}}}`)
        if (this.#rangeDepth === 0)
          throw this.#error(this.#previousAt, `{{${keyword}}} outside {{range}}`)
        return { type: keyword }
      case 'define':
        if (this.#depth > 1) throw this.#unexpected(this.#token, 'command')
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
    this.#expectClose(/^(if|with)$/.test(this.#token.text) ? 'input' : 'else')
    const { nodes, end } = this.#block()
    if (end === 'else') throw this.#error(this.#token.at, 'expected end; found {{else}}')
    if (end === undefined) throw this.#error(this.#token.at, 'unexpected EOF')
    return nodes
  }

  #define(): void {
    const name = this.#string('define clause')
    this.#expectClose('define clause')
    this.#add(name, this.#definition('define clause'))
  }

  #definition(context: string): Nodes {
    const [variables, rangeDepth] = [this.#variables, this.#rangeDepth]
    this.#variables = ['$']
    this.#rangeDepth = 0
    const { nodes, end } = this.#block()
    if (end === 'else') throw this.#error(this.#previousAt, `unexpected {{else}} in ${context}`)
    if (end === undefined) throw this.#error(this.#token.at, 'unexpected EOF')
    this.#variables = variables
    this.#rangeDepth = rangeDepth
    return nodes
  }

  #template(type: 'template' | 'block'): TemplateNode {
    this.#skipSpace()
    const { at } = this.#token
    const name = this.#string(`${type} clause`)
    this.#skipSpace()
    const pipe = this.#token.type === 'close' ? undefined : this.#pipe(`${type} clause`, ['close'])
    this.#next++
    if (type === 'block') this.#add(name, this.#definition('block clause'))
    const text = `{{template ${goQuote(name)}${pipe ? ` ${pipe.text}` : ''}}}`
    return { type: 'template', name, pipe, position: { at, text } }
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

  #unexpected({ text, at }: TemplateToken, context: string): TemplateError {
    const quoted = text.length > 10 ? `${goQuote(text.slice(0, 10))}...` : goQuote(text)
    const description = keywordPattern.test(text) ? `<${text}>` : quoted
    return this.#error(at, `unexpected ${description} in ${context}`)
  }

  #pipe(context: string, ends: readonly string[]): TemplatePipe {
    this.#skipSpace()
    const { at } = this.#token
    const { variables, isAssignment } = this.#declaration(context)
    const commands: TemplateCommand[] = []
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
  #declaration(context: string): Pick<TemplatePipe, 'variables' | 'isAssignment'> {
    const found =
      this.#token.type === 'variable' &&
      declarationPattern.exec(this.#source.text.slice(this.#token.at))
    if (!found) return { variables: [], isAssignment: false }
    const [declaration, first = '', second, operator] = found
    const end = this.#token.at + declaration.length
    while (this.#token.at < end) this.#next++
    if (second !== undefined && context !== 'range') {
      throw this.#error(end, `too many declarations in ${context}`)
    }
    const variables = second === undefined ? [first] : [first, second]
    this.#variables.push(...variables)
    return { variables, isAssignment: operator === '=' }
  }

  #checkVariable(name: string, at: number): void {
    spend(this.#variables.length / 8)
    if (!this.#variables.includes(name)) {
      throw this.#error(at, `undefined variable ${goQuote(name)}`)
    }
  }

  #command(context: string, stage: number): TemplateCommand {
    const operands: TemplateOperand[] = []
    for (;;) {
      const token = this.#token
      if (token.type === 'space') {
        this.#next++
        continue
      }
      if (token.type === 'close' || token.text === ')' || token.text === '|') break
      operands.push(this.#operand(operands.length === 0 ? context : 'operand'))
      const after = this.#token
      if (after.type === 'field') {
        throw this.#error(after.at, `unexpected . after term ${goQuote(token.text)}`)
      }
      if (after.type !== 'space' && after.type !== 'close' && !'|)'.includes(after.text)) {
        throw this.#unexpected(after, 'operand')
      }
    }
    const [first] = operands
    if (!first) throw this.#unexpected(this.#token, context)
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
      case 'char': {
        const [char, ...rest] = this.#unquote(token)
        if (!char || rest.length > 0) throw this.#error(at, `malformed character constant: ${text}`)
        return { type: 'literal', value: new Int(char.codePointAt(0) ?? 0), at, text }
      }
      case 'number':
        return { type: 'literal', value: numberOf(text) ?? this.#illegalNumber(token), at, text }
      case 'field':
        return this.#fieldChain({ type: 'field', names: [text.slice(1)], at, text })
      case 'variable':
        this.#checkVariable(text, at)
        return this.#fieldChain({ type: 'variable', name: text, names: [], at, text })
      case 'word':
        if (text !== 'nil' && keywordPattern.test(text)) throw this.#unexpected(token, context)
        return this.#identifier(token)
      default:
    }
    if (text === '.') return { type: 'dot', at, text }
    if (text !== '(') throw this.#unexpected(token, context)
    const pipe = this.#nest(() => this.#pipe('parenthesized pipeline', [')']))
    this.#next++
    return this.#fieldChain({ type: 'pipe', pipe, names: [], at, text: `(${pipe.text})` })
  }

  #illegalNumber({ text, at }: TemplateToken): never {
    throw this.#error(at, `illegal number syntax: ${goQuote(text)}`)
  }

  #identifier({ text, at }: TemplateToken): TemplateOperand {
    if (text === 'true' || text === 'false') {
      return { type: 'literal', value: text === 'true', at, text }
    }
    if (text === 'nil') return { type: 'nil', at, text }
    if (!Object.hasOwn(this.#functions, text)) {
      throw this.#error(at, `function ${goQuote(text)} not defined`)
    }
    const call = { type: 'function', name: text, at, text } as const
    if (this.#token.type !== 'field') return call
    // `now.Year` means `(now).Year`.
    const commands: TemplateCommand[] = [{ operands: [call], at, text }]
    const pipe = { variables: [], isAssignment: false, commands, at, text }
    return this.#fieldChain({ type: 'pipe', pipe, names: [], at, text })
  }

  /**
   * Parses the field accesses that directly follow an operand: `.a.b`, `$x.a`, `(index .a 0).b`.
   */
  #fieldChain(operand: Extract<TemplateOperand, { names: readonly string[] }>): TemplateOperand {
    if (this.#token.type !== 'field') return operand
    const names = [...operand.names]
    let text = operand.text
    // Go reports the position of a field chain as the position of its second element.
    const { at } = this.#token
    while (this.#token.type === 'field') {
      names.push(this.#token.text.slice(1))
      text += this.#token.text
      this.#next++
    }
    return { ...operand, names, text, at }
  }

  #unquote({ text, at }: TemplateToken): string {
    if (text.startsWith('`')) return text.slice(1, -1).replaceAll('\r', '')
    const unquoted = unquoteGo(text.slice(1, -1), text[0] as string)
    if (unquoted === undefined) throw this.#error(at, 'invalid syntax')
    return unquoted
  }
}

/** Parses a number literal. Undefined for an illegal number such as `09` or `1e999`. */
function numberOf(text: string): Int | number | undefined {
  const digits = text
    .replace(/_/g, '')
    .replace(/^[-+]/, '')
    .replace(/^0(?=\d+$)/, '0o')
  const [, whole, fraction = '', power] = /^(0x[\da-f]*)(?:\.([\da-f]*))?p(.+)/i.exec(digits) ?? []
  const value = whole
    ? Number(whole + fraction) * 2 ** (Number(power) - 4 * fraction.length)
    : Number(digits)
  if (digits === '' || !Number.isFinite(value)) return undefined
  const sign = text.startsWith('-') ? -1 : 1
  if (whole || !/^(\d+$|0[xbo])/i.test(digits)) return sign * value
  return value > 2 ** 63 ? undefined : new Int(BigInt(sign) * BigInt(digits))
}
