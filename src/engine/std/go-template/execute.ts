// Executes a parsed template: `Template.Execute` of Go's `text/template`.
import { bytesOf } from '../bytes'
import { goQuote } from '../go-text'
import { convertArgument } from './arguments'
import { checkLength, nested, spend, spendOnText, TemplateLimitError } from './limits'
import type { Functions, TemplateFunction } from './signature'
import {
  fail,
  type Nodes,
  type Positioned,
  type Template,
  type TemplateCommand,
  TemplateError,
  type TemplateNode,
  type TemplateOperand,
  type TemplatePipe,
} from './syntax'
import {
  type Dict,
  formatTemplateValue,
  type GoValue,
  goType,
  Int,
  integerOf,
  isDict,
  isNil,
  isTrue,
  itemsOf,
  kindOf,
  namedTypeOf,
  sortedKeys,
} from './values'

interface TemplateOptions {
  readonly functions: Functions
  /** The templates that `{{template}}` can call. */
  readonly templates: ReadonlyMap<string, Template>
  /** Go's `missingkey` option: what a map returns for a key that it doesn't have. */
  readonly missingKey: 'invalid' | 'zero' | 'error'
}

interface TemplateResult {
  /** The template's output. After an error, the output produced before the error. */
  readonly text: string
  readonly error?: ExecError
}

/** Go's `template.ExecError`. Its `cause` is the error of the function that failed, if any. */
export class ExecError extends TemplateError {
  /** The file, the line and the column, in bytes from 0: `app.yaml:3:14`. */
  readonly location: string
  /** The template and the expression: `executing "app.yaml" at <.a.b>`. */
  readonly context: string
  readonly reason: TemplateError

  constructor({ name, source }: Template, { at, text }: Positioned, reason: TemplateError) {
    const lines = source.text.slice(0, at).split('\n')
    const location = `${source.name}:${lines.length}:${bytesOf(lines.at(-1) ?? '').length}`
    const context = `executing ${goQuote(name)} at <${text}>`
    super(`template: ${location}: ${context}: ${reason.message}`, { cause: reason.cause })
    this.location = location
    this.context = context
    this.reason = reason
  }
}

/** Whether an error has to reach the caller as it is, without the context of outer templates. */
export const isLimitError = (error: TemplateError): boolean =>
  (error instanceof ExecError ? error.reason : error) instanceof TemplateLimitError

/** The value of the dot or of a variable. */
interface Binding {
  readonly value: GoValue
  /** Whether the value's static type is `interface{}`, which error messages then name. */
  readonly isInterface?: boolean
}

/** A command that is being evaluated. Its operands after the first are arguments. */
interface Invocation {
  readonly command: TemplateCommand
  readonly dot: Binding
  /** The previous command's result. Empty for the first command of a pipeline. */
  readonly piped: readonly GoValue[]
}

type Block = Extract<TemplateNode, { type: 'if' | 'with' | 'range' }>

/**
 * The `{{break}}` or `{{continue}}` that is unwinding the enclosing blocks. Undefined if execution
 * continues normally.
 */
type LoopControl = 'break' | 'continue' | undefined

/** Executes a template. The caller bounds its work with `withLimits`. */
export function executeTemplate(
  template: Template,
  data: GoValue,
  options: TemplateOptions,
): TemplateResult {
  return new Execution(template, options).run({ value: data ?? undefined })
}

class Execution {
  readonly #template: Template
  readonly #options: TemplateOptions
  readonly #variables: { readonly name: string; binding: Binding }[] = []
  #text = ''
  /** The source position of the template node being evaluated, for error messages. */
  #position: Positioned = { at: 0, text: '' }

  constructor(template: Template, options: TemplateOptions) {
    this.#template = template
    this.#options = options
  }

  run(dot: Binding): TemplateResult {
    this.#set('$', dot, false)
    try {
      this.#walk(this.#template.nodes, dot)
      return { text: this.#text }
    } catch (error) {
      if (!(error instanceof TemplateError)) throw error
      if (error instanceof ExecError) return { text: this.#text, error }
      return { text: this.#text, error: new ExecError(this.#template, this.#position, error) }
    }
  }

  #walk(nodes: Nodes, dot: Binding): LoopControl {
    for (const node of nodes) {
      const control = this.#step(node, dot)
      if (control) return control
    }
    return undefined
  }

  #write(text: string): undefined {
    spend(1)
    checkLength(this.#text.length + text.length)
    this.#text += text
  }

  #step(node: TemplateNode, dot: Binding): LoopControl {
    switch (node.type) {
      case 'text':
        return this.#write(node.text)
      case 'print': {
        const value = this.#pipe(node.pipe, dot)
        if (node.pipe.variables.length > 0) return undefined
        return this.#write(formatTemplateValue(value ?? '<no value>'))
      }
      case 'template':
        return this.#callTemplate(node, dot)
      case 'if':
      case 'with':
      case 'range':
        return nested(() => this.#block(node, dot))
      default:
        return node.type
    }
  }

  #block(node: Block, dot: Binding): LoopControl {
    const scopeStart = this.#variables.length
    const value = this.#pipe(node.pipe, dot)
    let control: LoopControl
    if (node.type === 'range' ? !this.#range(node, value) : !isTrue(value)) {
      control = this.#walk(node.elseBody, dot)
    } else if (node.type !== 'range') {
      control = this.#walk(node.body, node.type === 'with' ? { value } : dot)
    }
    this.#variables.length = scopeStart
    return control
  }

  /** Runs a loop. Returns whether it had any iteration. */
  #range({ pipe, body }: Block, collection: GoValue): boolean {
    const [itemName, keyName] = pipe.variables.toReversed()
    const count = integerOf(collection)
    if (count !== undefined && keyName) {
      fail(`can't use ${count} to iterate over more than one variable`)
    }
    const isInterface = count === undefined && namedTypeOf(collection)?.zero === undefined
    const scopeStart = this.#variables.length
    let hasRun = false
    for (const [key, value] of entriesOf(collection)) {
      spend(6)
      hasRun = true
      if (keyName) this.#set(keyName, { value: key }, true)
      if (itemName) this.#set(itemName, { value, isInterface }, true)
      const control = this.#walk(body, { value, isInterface })
      this.#variables.length = scopeStart
      if (control === 'break') break
    }
    return hasRun
  }

  #callTemplate(node: Extract<TemplateNode, { type: 'template' }>, dot: Binding): undefined {
    this.#position = node.position
    const template = this.#options.templates.get(node.name)
    if (!template) fail(`template ${goQuote(node.name)} not defined`)
    const data = node.pipe && this.#pipe(node.pipe, dot)
    const { text, error } = nested(() => executeTemplate(template, data, this.#options))
    this.#write(text)
    if (error) throw error
  }

  #variable(name: string): { binding: Binding } {
    spend(this.#variables.length / 8)
    const variable = this.#variables.findLast((variable) => variable.name === name)
    return variable ?? fail(`undefined variable: ${name}`)
  }

  #set(name: string, binding: Binding, isAssignment: boolean): void {
    if (isAssignment) this.#variable(name).binding = binding
    else this.#variables.push({ name, binding })
  }

  #pipe(pipe: TemplatePipe, dot: Binding): GoValue {
    let piped: readonly GoValue[] = []
    for (const command of pipe.commands) {
      if (command.operands[0].type === 'nil') {
        this.#position = command
        fail('nil is not a command')
      }
      // Go unwraps each result from its `interface{}`, which turns nil into a missing value.
      piped = [this.#command({ command, dot, piped }) ?? undefined]
    }
    for (const name of pipe.variables) this.#set(name, { value: piped[0] }, pipe.isAssignment)
    return piped[0]
  }

  #command(invocation: Invocation): GoValue {
    const { command, dot } = invocation
    const [operand] = command.operands
    this.#position = operand
    spend(2)
    if (operand.type === 'function') {
      const callee = this.#options.functions[operand.name] as TemplateFunction
      return nested(() => this.#call(operand.name, callee, invocation))
    }
    const names = 'names' in operand ? operand.names : []
    if (names.length === 0 && hasArguments(invocation)) {
      const { text } = operand.type === 'pipe' ? operand.pipe : operand
      if (operand.type === 'pipe') this.#position = command
      fail(`can't give argument to non-function ${text}`)
    }
    let receiver = this.#receiver(operand, dot)
    for (const [index, name] of names.entries()) {
      const isLast = index === names.length - 1
      receiver = this.#field(receiver, name, isLast ? invocation : invocationOf(operand, dot))
    }
    return receiver.value
  }

  /** Evaluates an operand without the field names that follow it. */
  #receiver(operand: TemplateOperand, dot: Binding): Binding {
    if (operand.type === 'literal') return operand
    if (operand.type === 'variable') return this.#variable(operand.name).binding
    if (operand.type === 'pipe') return { value: nested(() => this.#pipe(operand.pipe, dot)) }
    return operand.type === 'nil' ? { value: undefined } : dot
  }

  /** Reads a map's key or a struct's field, or calls a method. */
  #field({ value, isInterface }: Binding, name: string, invocation: Invocation): Binding {
    const { missingKey } = this.#options
    spend(1)
    if (value === undefined) {
      return missingKey === 'error'
        ? fail(`nil data; no entry for key ${goQuote(name)}`)
        : { value }
    }
    if (value === null) fail(`nil pointer evaluating interface {}.${name}`)
    const type = namedTypeOf(value)
    if (type?.methods && Object.hasOwn(type.methods, name)) {
      const method = type.methods[name] as TemplateFunction
      return { value: nested(() => this.#call(name, method, invocation)) }
    }
    if (type?.kind && Object.hasOwn(value, name)) {
      if (hasArguments(invocation)) fail(`${name} has arguments but cannot be invoked as function`)
      return { value: (value as Dict)[name] }
    }
    if (!isDict(value)) {
      fail(`can't evaluate field ${name} in type ${isInterface ? 'interface {}' : goType(value)}`)
    }
    if (hasArguments(invocation)) fail(`${name} is not a method but has arguments`)
    if (Object.hasOwn(value, name)) {
      return { value: value[name], isInterface: type?.zero === undefined }
    }
    if (missingKey === 'error') fail(`map has no entry for key ${goQuote(name)}`)
    return { value: missingKey === 'zero' ? (type?.zero ?? null) : undefined }
  }

  #call(name: string, callee: TemplateFunction, { command, dot, piped }: Invocation): GoValue {
    const { parameters, variadic } = callee
    const written = command.operands.length - 1
    const count = written + piped.length
    if (variadic ? count < parameters.length : count !== parameters.length) {
      const counts = `${parameters.length} got ${variadic ? written : count}`
      fail(`wrong number of args for ${name}: want ${variadic ? 'at least ' : ''}${counts}`)
    }
    const args: GoValue[] = []
    for (let index = 0; index < count; index++) {
      const operand = command.operands[index + 1]
      const value = operand ? this.#command(invocationOf(operand, dot)) : piped[0]
      if (name === 'and' ? !isTrue(value) : name === 'or' && isTrue(value)) return value
      if (typeof value === 'string') spendOnText(value.length)
      args.push(convertArgument(value, parameters[index] ?? (variadic as string), operand))
    }
    if (variadic) args.push(args.splice(parameters.length))
    try {
      const result = callee.run(...args)
      if (typeof result === 'string') spendOnText(result.length)
      return result
    } catch (cause) {
      this.#position = command.operands[0].type === 'function' ? command : command.operands[0]
      if (!(cause instanceof TemplateError) || isLimitError(cause)) throw cause
      throw new TemplateError(`error calling ${name}: ${cause.message}`, { cause })
    }
  }
}

const hasArguments = ({ command, piped }: Invocation): boolean =>
  command.operands.length + piped.length > 1

/** Makes a command without arguments from an operand. */
function invocationOf(operand: TemplateOperand, dot: Binding): Invocation {
  return { command: { operands: [operand], at: operand.at, text: operand.text }, dot, piped: [] }
}

function* entriesOf(collection: GoValue): Iterable<readonly [key: GoValue, item: GoValue]> {
  const count = integerOf(collection)
  if (count !== undefined) {
    for (let i = 0n; i < count; i++) yield [i, kindOf(collection) === 'int' ? new Int(i) : i]
  } else if (isDict(collection)) {
    yield* sortedKeys(collection).map((key) => [key, collection[key]] as const)
  } else if (!isNil(collection)) {
    const items = itemsOf(collection)
    if (!items) fail(`range can't iterate over ${formatTemplateValue(collection)}`)
    for (const [index, item] of items.entries()) yield [new Int(index), item]
  }
}
