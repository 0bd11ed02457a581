// Executes a parsed template: `Template.Execute` of Go's `text/template`, as used by cli-runtime's
// `GoTemplatePrinter`.
import { compareText, goQuote } from '../go-text'
import { isPlainObject } from '../plain-object'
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
import { formatTemplateValue, goType, isTrue, type Value } from './values'

export interface TemplateOptions {
  /**
   * Whether a missing field prints `<no value>` instead of failing
   * (`--allow-missing-template-keys`).
   */
  readonly allowsMissing: boolean
}

export interface TemplateResult {
  /** The template's output. After an error, the output produced before the error. */
  readonly text: string
  readonly error?: string
}

interface Position {
  readonly at: number
  readonly text: string
}

interface Variable {
  readonly name: string
  value: Value
}

/**
 * The `{{break}}` or `{{continue}}` that is unwinding the enclosing blocks. Undefined if execution
 * continues normally.
 */
type LoopControl = 'break' | 'continue' | undefined

/** The maximum nesting depth of template calls and the blocks inside them. */
const depthMax = 1000
/**
 * A template executes without yielding to the simulation, so the number of steps and of characters
 * it produces are limited.
 */
const stepsMax = 2_000_000
const charactersMax = 50_000_000

export function executeTemplate(
  template: ParsedTemplate,
  data: Value,
  options: TemplateOptions,
): TemplateResult {
  const execution = new Execution(template, data, options)
  try {
    execution.walk(template.main, data)
    return { text: execution.text }
  } catch (error) {
    if (!(error instanceof TemplateError)) throw error
    return { text: execution.text, error: execution.formatError(error.message) }
  }
}

class Execution {
  text = ''
  readonly #template: ParsedTemplate
  readonly #options: TemplateOptions
  #variables: Variable[]
  /** The source position of the template node being evaluated, for error messages. */
  #position: Position = { at: 0, text: '' }
  #depth = 0
  #steps = 0
  #characters = 0

  constructor(template: ParsedTemplate, data: Value, options: TemplateOptions) {
    this.#template = template
    this.#options = options
    this.#variables = [{ name: '$', value: data }]
  }

  formatError(message: string): string {
    const before = this.#template.text.slice(0, this.#position.at).split('\n')
    const column = (before.at(-1) as string).length
    return `template: output:${before.length}:${column}: executing "output" at <${this.#position.text}>: ${message}`
  }

  walk(nodes: Nodes, dot: Value): LoopControl {
    if (++this.#depth > depthMax) {
      throw new TemplateError(`exceeded maximum template depth (${depthMax})`)
    }
    this.#count(1 + nodes.length, 0)
    let control: LoopControl
    for (const node of nodes) {
      control = this.#step(node, dot)
      if (control) break
    }
    this.#depth--
    return control
  }

  #count(steps: number, characters: number): void {
    this.#steps += steps
    this.#characters += characters
    if (this.#steps > stepsMax || this.#characters > charactersMax) {
      const limits = `${stepsMax} steps or ${charactersMax} characters`
      throw new TemplateError(`the template exceeds Kubarium's limit of ${limits}`)
    }
  }

  #write(text: string): void {
    this.#count(0, text.length)
    this.text += text
  }

  #step(node: TemplateNode, dot: Value): LoopControl {
    switch (node.type) {
      case 'text':
        this.#write(node.text)
        return undefined
      case 'print': {
        const value = this.#pipe(node.pipe, dot)
        if (node.pipe.variables.length === 0) this.#write(formatOutput(value))
        return undefined
      }
      case 'template':
        this.#call(node, dot)
        return undefined
      case 'if':
      case 'with':
      case 'range': {
        const scopeStart = this.#variables.length
        const control = node.type === 'range' ? this.#range(node, dot) : this.#ifOrWith(node, dot)
        this.#variables.length = scopeStart
        return control
      }
      default:
        return node.type
    }
  }

  #ifOrWith(
    node: Extract<TemplateNode, { type: 'if' | 'with' | 'range' }>,
    dot: Value,
  ): LoopControl {
    const value = this.#pipe(node.pipe, dot)
    if (!isTrue(value)) return this.walk(node.elseBody, dot)
    return this.walk(node.body, node.type === 'with' ? value : dot)
  }

  #range(node: Extract<TemplateNode, { type: 'if' | 'with' | 'range' }>, dot: Value): undefined {
    const { variables, isAssignment } = node.pipe
    const found = this.#pipe({ ...node.pipe, variables: [] }, dot)
    const entries = this.#entries(found)
    if (entries.length === 0) this.walk(node.elseBody, dot)
    for (const [key, value] of entries) {
      const scopeStart = this.#variables.length
      const [first, second] = variables
      if (second !== undefined) {
        this.#set(first as string, key, isAssignment)
        this.#set(second, value, isAssignment)
      } else if (first !== undefined) this.#set(first, value, isAssignment)
      const control = this.walk(node.body, value)
      this.#variables.length = scopeStart
      if (control === 'break') break
    }
    return undefined
  }

  #entries(value: Value): readonly (readonly [Value, Value])[] {
    if (value === undefined || value === null) return []
    if (Array.isArray(value)) return value.map((item, index) => [BigInt(index), item])
    if (isPlainObject(value)) {
      return Object.keys(value)
        .sort(compareText)
        .map((key) => [key, value[key]])
    }
    if (typeof value === 'bigint' || (typeof value === 'number' && Number.isInteger(value))) {
      this.#count(Math.max(0, Number(value)), 0)
      return Array.from({ length: Number(value) }, (_, at) => [BigInt(at), BigInt(at)])
    }
    throw new TemplateError(`range can't iterate over ${formatTemplateValue(value)}`)
  }

  #call(node: Extract<TemplateNode, { type: 'template' }>, dot: Value): void {
    this.#position = node.position
    const nodes = this.#template.defined.get(node.name)
    if (!nodes) throw new TemplateError(`template ${goQuote(node.name)} not defined`)
    const data = node.pipe ? this.#pipe(node.pipe, dot) : undefined
    const outer = this.#variables
    this.#variables = [{ name: '$', value: data }]
    this.walk(nodes, data)
    this.#variables = outer
  }

  #set(name: string, value: Value, isAssignment: boolean): void {
    const existing = isAssignment
      ? this.#variables.findLast((variable) => variable.name === name)
      : undefined
    if (existing) existing.value = value
    else this.#variables.push({ name, value })
  }

  #pipe(pipe: Pipe, dot: Value): Value {
    this.#position = pipe
    let value: Value
    let hasValue = false
    for (const command of pipe.commands) {
      value = this.#command(command, dot, hasValue ? [value] : [])
      hasValue = true
    }
    for (const name of pipe.variables) this.#set(name, value, pipe.isAssignment)
    return value
  }

  /**
   * Evaluates one command of a pipeline. `piped` holds the previous command's result, and is empty
   * for the first command.
   */
  #command(command: Command, dot: Value, piped: readonly Value[]): Value {
    const [first, ...rest] = command.operands
    if (first.type === 'function') return this.#function(first, command, rest, dot, piped)
    this.#position = first
    const value = first.type === 'nil' ? undefined : this.#operand(first, dot)
    if (rest.length === 0 && piped.length === 0) {
      if (first.type === 'nil') throw new TemplateError('nil is not a command')
      return value
    }
    if (first.type === 'field' || (first.type === 'variable' && first.names.length > 0)) {
      throw new TemplateError(`${first.names.at(-1)} is not a method but has arguments`)
    }
    throw new TemplateError(`can't give argument to non-function ${first.text}`)
  }

  #function(
    { name, at, text }: Extract<TemplateOperand, { type: 'function' }>,
    command: Command,
    operands: readonly TemplateOperand[],
    dot: Value,
    piped: readonly Value[],
  ): Value {
    this.#position = { at, text }
    const {
      count,
      isVariadic,
      stringArgs = [],
      run,
    } = functions[name] as (typeof functions)[string]
    const argumentCount = operands.length + piped.length
    if (argumentCount < count || (argumentCount > count && !isVariadic)) {
      const expected = `${isVariadic ? 'at least ' : ''}${count}`
      throw new TemplateError(
        `wrong number of args for ${name}: want ${expected} got ${argumentCount}`,
      )
    }
    const args: Value[] = []
    for (const operand of operands) {
      const value = this.#argument(operand, dot)
      this.#count(1, typeof value === 'string' ? value.length : 0)
      if (stringArgs.includes(args.length)) this.#checkString(operand, value)
      args.push(value)
      // `and` and `or` short-circuit: their remaining arguments are not evaluated.
      if (name === 'and' && !isTrue(value)) return value
      if (name === 'or' && isTrue(value)) return value
    }
    for (const value of piped) {
      this.#count(1, typeof value === 'string' ? value.length : 0)
      if (stringArgs.includes(args.length)) this.#checkString(undefined, value)
      args.push(value)
    }
    try {
      return run(args)
    } catch (error) {
      if (!(error instanceof TemplateError)) throw error
      this.#position = command
      throw new TemplateError(`error calling ${name}: ${error.message}`)
    }
  }

  /**
   * Throws unless the argument is a string. `operand` is undefined for a value passed through the
   * pipeline.
   */
  #checkString(operand: TemplateOperand | undefined, value: Value): void {
    if (typeof value === 'string') return
    if (operand?.type === 'literal')
      throw new TemplateError(`expected string; found ${operand.text}`)
    if (value === undefined) throw new TemplateError('invalid value; expected string')
    throw new TemplateError(`wrong type for value; expected string; got ${goType(value)}`)
  }

  #argument(operand: TemplateOperand, dot: Value): Value {
    this.#position = operand
    return operand.type === 'function'
      ? this.#function(operand, { ...operand, operands: [operand] }, [], dot, [])
      : this.#operand(operand, dot)
  }

  #operand(operand: Exclude<TemplateOperand, { type: 'function' }>, dot: Value): Value {
    switch (operand.type) {
      case 'dot':
        return dot
      case 'nil':
        return undefined
      case 'literal':
        return operand.value
      case 'field':
        return this.#fields(dot, operand.names)
      case 'variable': {
        const variable = this.#variables.findLast(({ name }) => name === operand.name)
        return this.#fields(variable?.value, operand.names)
      }
      case 'pipe':
        return this.#fields(this.#pipe(operand.pipe, dot), operand.names)
    }
  }

  #fields(start: Value, names: readonly string[]): Value {
    return names.reduce((value: Value, name, at) => this.#field(value, name, at === 0), start)
  }

  #field(value: Value, name: string, isFirst: boolean): Value {
    if (value === undefined) {
      if (this.#options.allowsMissing) return undefined
      throw new TemplateError(`nil data; no entry for key ${goQuote(name)}`)
    }
    if (value === null) throw new TemplateError(`nil pointer evaluating interface {}.${name}`)
    if (!isPlainObject(value)) {
      const type = isFirst ? goType(value) : 'interface {}'
      throw new TemplateError(`can't evaluate field ${name} in type ${type}`)
    }
    if (Object.hasOwn(value, name)) return value[name]
    if (this.#options.allowsMissing) return undefined
    throw new TemplateError(`map has no entry for key ${goQuote(name)}`)
  }
}

const formatOutput = (value: Value) =>
  value === undefined || value === null ? '<no value>' : formatTemplateValue(value)
