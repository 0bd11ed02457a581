import { goQuote } from '../../../../api/machinery/go-text'
import { unquoteGo } from '../go-quotes'
import { functions } from './functions'
import {
  type Command,
  type Nodes,
  type ParsedTemplate,
  type Pipe,
  TemplateFault,
  type TemplateNode,
  type Word,
} from './syntax'
import { type Token, tokensOf } from './tokens'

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
  #ranges = 0
  #depth = 0

  constructor(text: string) {
    this.#text = text
    this.#tokens = tokensOf(text, (at, message) => this.#fault(at, message))
  }

  parse(): ParsedTemplate {
    const { nodes, end } = this.#block()
    if (end) throw this.#fault(this.#token.at, `unexpected {{${end}}}`)
    return { text: this.#text, main: nodes, defined: this.#defined }
  }

  get #token(): Token {
    return this.#tokens[this.#next] as Token
  }

  #fault(at: number, message: string): TemplateFault {
    const line = this.#text.slice(0, at).split('\n').length
    return new TemplateFault(`template: output:${line}: ${message}`)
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
      this.#space()
      const word = this.#token.type === 'word' ? this.#token.text : ''
      if (word === 'end' || word === 'else') {
        this.#next++
        if (word === 'end') this.#close('end')
        return { nodes, end: word }
      }
      const node = this.#nest(() => this.#action(word))
      if (node) nodes.push(node)
    }
  }

  #nest<T>(parse: () => T): T {
    if (++this.#depth > depthMax) throw this.#fault(this.#token.at, 'max expression depth exceeded')
    const result = parse()
    this.#depth--
    return result
  }

  #action(word: string): TemplateNode | undefined {
    switch (word) {
      case 'if':
      case 'with':
      case 'range':
        this.#next++
        return this.#control(word)
      case 'break':
      case 'continue':
        this.#next++
        this.#close(word)
        if (this.#ranges === 0) throw this.#fault(this.#token.at, `{{${word}}} outside {{range}}`)
        return { type: word }
      case 'define':
        this.#next++
        this.#define()
        return undefined
      case 'template':
      case 'block':
        this.#next++
        return this.#template(word)
      default: {
        const pipe = this.#pipe('command', ['close'])
        this.#next++
        return { type: 'print', pipe }
      }
    }
  }

  #control(type: 'if' | 'with' | 'range'): TemplateNode {
    const known = this.#variables.length
    const pipe = this.#pipe(type, ['close'])
    this.#next++
    if (type === 'range') this.#ranges++
    const { nodes: body, end } = this.#block()
    if (type === 'range') this.#ranges--
    let otherwise: Nodes = []
    if (end === undefined) throw this.#fault(this.#token.at, 'unexpected EOF')
    if (end === 'else') otherwise = this.#otherwise(type)
    this.#variables.length = known
    return { type, pipe, body, otherwise }
  }

  #otherwise(type: 'if' | 'with' | 'range'): Nodes {
    this.#space()
    if (this.#token.type === 'word' && this.#token.text === type && type !== 'range') {
      this.#next++
      return [this.#nest(() => this.#control(type))]
    }
    this.#close('else')
    const { nodes, end } = this.#block()
    if (end === 'else') throw this.#fault(this.#token.at, 'expected end; found {{else}}')
    if (end === undefined) throw this.#fault(this.#token.at, 'unexpected EOF')
    return nodes
  }

  #define(): void {
    const name = this.#string('define clause')
    this.#close('define clause')
    this.#defined.set(name, this.#definition())
  }

  #definition(): Nodes {
    const outer = this.#variables
    this.#variables = ['$']
    const { nodes, end } = this.#block()
    if (end !== 'end') throw this.#fault(this.#token.at, 'unexpected EOF')
    this.#variables = outer
    return nodes
  }

  #template(type: 'template' | 'block'): TemplateNode {
    const start = this.#token
    const name = this.#string(`${type} clause`)
    this.#space()
    const pipe = this.#token.type === 'close' ? undefined : this.#pipe(`${type} clause`, ['close'])
    this.#next++
    if (type === 'block') this.#defined.set(name, this.#definition())
    const text = `{{template ${goQuote(name)}${pipe ? ` ${pipe.text}` : ''}}}`
    return { type: 'template', name, pipe, place: { at: start.at + 1, text } }
  }

  #string(context: string): string {
    this.#space()
    const token = this.#token
    if (token.type !== 'string') throw this.#unexpected(token, context)
    this.#next++
    return this.#unquoted(token)
  }

  #space(): void {
    if (this.#token.type === 'space') this.#next++
  }

  #close(context: string): void {
    this.#space()
    if (this.#token.type !== 'close') throw this.#unexpected(this.#token, context)
    this.#next++
  }

  #unexpected(token: Token, context: string): TemplateFault {
    const shown =
      token.type === 'end' ? 'EOF' : token.type === 'word' ? `<${token.text}>` : goQuote(token.text)
    return this.#fault(token.at, `unexpected ${shown} in ${context}`)
  }

  #pipe(context: string, ends: readonly string[]): Pipe {
    this.#space()
    const { at } = this.#token
    const { variables, isAssignment } = this.#declaration(context)
    const commands: Command[] = []
    for (;;) {
      this.#space()
      const token = this.#token
      const isEnd = ends.includes(token.type) || ends.includes(token.text)
      if (isEnd && commands.length === 0)
        throw this.#fault(token.at, `missing value for ${context}`)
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
    const [whole, first = '', second, sign] = found
    const end = this.#token.at + whole.length
    while (this.#token.at < end) this.#next++
    if (second !== undefined && context !== 'range') {
      throw this.#fault(end, `too many declarations in ${context}`)
    }
    const variables = second === undefined ? [first] : [first, second]
    const isAssignment = sign === '='
    if (isAssignment) for (const name of variables) this.#checkVariable(name, end)
    else this.#variables.push(...variables)
    return { variables, isAssignment }
  }

  #checkVariable(name: string, at: number): void {
    if (!this.#variables.includes(name)) {
      throw this.#fault(at, `undefined variable ${goQuote(name)}`)
    }
  }

  #command(context: string, stage: number): Command {
    const words: Word[] = []
    for (;;) {
      const token = this.#token
      if (token.type === 'space') {
        this.#next++
        continue
      }
      if (token.type === 'close' || token.text === ')' || token.text === '|') break
      if (token.type === 'end') throw this.#fault(token.at, 'unexpected EOF')
      words.push(this.#word(context))
      const after = this.#token
      if (!['space', 'close'].includes(after.type) && !/^[|)]$/.test(after.text)) {
        throw this.#fault(after.at, `unexpected ${goQuote(after.text)} in operand`)
      }
    }
    const [first] = words
    if (!first) throw this.#fault(this.#token.at, 'empty command')
    if (stage > 0 && ['literal', 'dot', 'nil'].includes(first.type)) {
      throw this.#fault(first.at, `non executable command in pipeline stage ${stage + 1}`)
    }
    const text = words.map((word) => word.text).join(' ')
    return { words: words as [Word, ...Word[]], at: first.at, text }
  }

  #word(context: string): Word {
    const token = this.#token
    this.#next++
    const { text, at } = token
    switch (token.type) {
      case 'string':
        return { type: 'literal', value: this.#unquoted(token), at, text }
      case 'char':
        return {
          type: 'literal',
          value: BigInt(this.#unquoted(token).codePointAt(0) ?? 0),
          at,
          text,
        }
      case 'number':
        return { type: 'literal', value: numberOf(text) ?? this.#illegalNumber(token), at, text }
      case 'field':
        return this.#chained({ type: 'field', names: [text.slice(1)], at, text })
      case 'variable':
        this.#checkVariable(text, at)
        return this.#chained({ type: 'variable', name: text, names: [], at, text })
      case 'word':
        return this.#named(token)
      default:
    }
    if (text === '.') return { type: 'dot', at, text }
    if (text !== '(') throw this.#unexpected(token, context === 'command' ? 'command' : context)
    const pipe = this.#nest(() => this.#pipe('parenthesized pipeline', [')']))
    this.#next++
    return this.#chained({ type: 'pipe', pipe, names: [], at, text: `(${pipe.text})` })
  }

  #illegalNumber({ text, at }: Token): never {
    throw this.#fault(at, `illegal number syntax: ${goQuote(text)}`)
  }

  #named({ text, at }: Token): Word {
    if (text === 'true' || text === 'false') {
      return { type: 'literal', value: text === 'true', at, text }
    }
    if (text === 'nil') return { type: 'nil', at, text }
    if (!Object.hasOwn(functions, text)) {
      throw this.#fault(at, `function ${goQuote(text)} not defined`)
    }
    return { type: 'function', name: text, at, text }
  }

  /**
   * Parses the field accesses that directly follow an operand: `.a.b`, `$x.a`, `(index .a 0).b`.
   */
  #chained(word: Extract<Word, { names: readonly string[] }>): Word {
    const names = [...word.names]
    let text = word.text
    let at = word.at
    while (this.#token.type === 'field') {
      // Go reports the position of a field chain as the position of its second element.
      if (text === word.text) at = this.#token.at
      names.push(this.#token.text.slice(1))
      text += this.#token.text
      this.#next++
    }
    return { ...word, names, text, at }
  }

  #unquoted({ text, at }: Token): string {
    if (text.startsWith('`')) return text.slice(1, -1)
    const read = unquoteGo(text.slice(1, -1), text[0] as string)
    if (read === undefined) throw this.#fault(at, 'invalid syntax')
    return read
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
