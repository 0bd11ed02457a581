import type { ParameterExpansionPart, ParameterOperation, SimpleExpansionPart, Word } from 'unbash'
import type { Task } from '../../../sim/task'
import { ShellError } from './control'
import type { ExpansionContext } from './expand'
import type { FieldBuilder } from './fields'
import { applyStringOperation } from './parameter-text'
import type { Shell } from './shell'
import { elementsOf } from './variables'

/** The value of a parameter, before any operation is applied to it. */
interface Value {
  /** The parameter's name as error messages print it. */
  readonly name: string
  /**
   * The shell parameter's value as a single string, or all its elements for a list such as `$@`.
   */
  readonly strings: readonly string[]
  readonly list: '@' | '*' | undefined
  readonly isSet: boolean
}

/** Parameter expansion: `$x`, `${x}` and all operations inside the braces. */
export function* expandParameter(
  shell: Shell,
  part: SimpleExpansionPart | ParameterExpansionPart,
  fields: FieldBuilder,
  context: ExpansionContext,
): Task<void> {
  if (part.type === 'SimpleExpansion') {
    const value = parameterOf(shell, part.text.slice(1), undefined)
    addAll(shell, requireSet(shell, value), fields, context)
    return
  }
  const { operation } = part
  validateSyntax(shell, part)
  const value = yield* valueIn(shell, part)
  if (part.prefix === '#') {
    const { strings, list } = requireSet(shell, value)
    fields.addValue(
      String(list ? strings.length : [...(strings[0] ?? '')].length),
      context.isQuoted,
    )
    return
  }
  if (operation?.type === 'Default') {
    yield* expandDefault(shell, { part, value, operation }, fields, context)
    return
  }
  const input = operation?.type === 'Transform' ? value : requireSet(shell, value)
  if (!operation || operation.type === 'Names') addAll(shell, input, fields, context)
  else addAll(shell, yield* applyOperation(shell, input, operation), fields, context)
}

function parameterOf(shell: Shell, name: string, key: string | undefined): Value {
  if (name === '@' || name === '*') {
    const strings = shell.parameters
    return { name, strings, list: name, isSet: strings.length > 0 }
  }
  if (key === '@' || key === '*') {
    const variable = shell.variables.find(name)
    const strings =
      shell.getSpecialArray(name) ?? (variable ? elementsOf(variable).map(([, cell]) => cell) : [])
    return { name: `${name}[${key}]`, strings, list: key, isSet: strings.length > 0 }
  }
  const text = shell.getValue(name, key)
  const displayName = key === undefined ? name : `${name}[${key}]`
  return { name: displayName, strings: [text ?? ''], list: undefined, isSet: text !== undefined }
}

function* valueIn(shell: Shell, part: ParameterExpansionPart): Task<Value> {
  const { parameter, prefix, operation } = part
  const key = yield* shell.keyOf(parameter, part.index)
  if (prefix !== '!') return parameterOf(shell, parameter, key)
  const variable = shell.variables.find(parameter)
  if (operation?.type === 'Names') {
    const strings = shell.variables.names().filter((name) => name.startsWith(parameter))
    return { name: parameter, strings, list: operation.operator, isSet: true }
  }
  if (key === '@' || key === '*') {
    const strings = variable ? elementsOf(variable).map(([cell]) => cell) : []
    return { name: parameter, strings, list: key, isSet: true }
  }
  const reference = shell.getValue(parameter, key)
  if (reference === undefined)
    throw new ShellError(`${parameter}: invalid indirect expansion`, 1, true)
  const [, name = reference, cell] = /^(\w+)\[(.*)\]$/.exec(reference) ?? []
  return parameterOf(shell, name, cell)
}

/** Implements `set -u`: throws if the shell parameter is unset, and otherwise returns its value. */
function requireSet(shell: Shell, value: Value): Value {
  if (value.isSet || value.list || !shell.options.has('nounset')) return value
  const isPositional = shell.dialect === 'bash' && /^\d+$/.test(value.name)
  throw shell.newError('unset', isPositional ? `$${value.name}` : value.name, shell.unsetCode)
}

/**
 * Throws "bad substitution" if an expansion is malformed, or uses syntax that the shell's dialect
 * lacks.
 */
function validateSyntax(shell: Shell, part: ParameterExpansionPart): void {
  const { dialect } = shell
  const { operation, prefix, index, text } = part
  const needsBash =
    prefix === '!' ||
    index !== undefined ||
    operation?.type === 'CaseModification' ||
    operation?.type === 'Transform'
  const needsAshOrBash = operation?.type === 'Replace' || operation?.type === 'Slice'
  const isInvalid =
    operation?.type === 'Unknown' ||
    part.parameter === '' ||
    (dialect !== 'bash' && needsBash) ||
    (dialect === 'dash' && needsAshOrBash)
  if (isInvalid) throw shell.newError('badSubstitution', text, dialect === 'bash' ? 1 : 2)
}

interface DefaultExpansion {
  readonly part: ParameterExpansionPart
  readonly value: Value
  readonly operation: Extract<ParameterOperation, { type: 'Default' }>
}

function* expandDefault(
  shell: Shell,
  { part, value, operation }: DefaultExpansion,
  fields: FieldBuilder,
  context: ExpansionContext,
): Task<void> {
  const { operator, operand } = operation
  const isEmpty = value.strings.join('') === '' && value.strings.length < 2
  const hasValue = value.isSet && !(operator.startsWith(':') && isEmpty)
  const kind = operator.at(-1)
  if (kind === '+' ? !hasValue : hasValue) {
    if (kind !== '+') addAll(shell, value, fields, context)
    else if (!context.isQuoted) fields.addLiteral('')
    return
  }
  if (kind === '-' || kind === '+') {
    yield* shell.expandInto(operand, fields, { ...context, isSplit: true })
    return
  }
  const text = yield* shell.expandText(operand)
  if (kind === '=') {
    shell.assign(part.parameter, yield* shell.keyOf(part.parameter, part.index), text)
    fields.addValue(text, context.isQuoted)
    return
  }
  const code = shell.unsetCode
  if (text !== '') throw new ShellError(`${value.name}: ${text}`, code)
  throw shell.newError(operator === '?' ? 'unsetAsked' : 'unsetOrEmpty', value.name, code)
}

function* applyOperation(shell: Shell, value: Value, operation: ParameterOperation): Task<Value> {
  if (operation.type === 'Slice') {
    const from = Number(yield* shell.calculate(operation.offset.text))
    const { length } = operation
    const count = length && Number(yield* shell.calculate(length.text))
    return { ...value, strings: sliceValue(shell, value, from, count) }
  }
  const pattern = yield* patternIn(shell, operation)
  const replacement =
    operation.type === 'Replace' ? yield* shell.expandText(operation.replacement) : ''
  const strings: string[] = []
  for (const text of value.strings) {
    yield* shell.consumeCpu(1 + (text.length >> 6))
    strings.push(applyStringOperation(text, operation, { pattern, replacement }))
  }
  return { ...value, strings }
}

function* patternIn(shell: Shell, operation: ParameterOperation): Task<string> {
  let word: Word | undefined
  if (operation.type === 'Replace') word = operation.pattern
  else if (operation.type === 'Remove' || operation.type === 'CaseModification') {
    word = operation.operand
  }
  return word ? yield* shell.expandPattern(word) : ''
}

function sliceValue(shell: Shell, value: Value, from: number, count: number | undefined) {
  const isPositionalList = value.name === '@' || value.name === '*'
  const all = isPositionalList ? [shell.name, ...value.strings] : value.strings
  const { length } = value.list ? all : (all[0] ?? '')
  const start = from < 0 ? length + from : from
  if (start < 0) return value.list ? [] : ['']
  const end = count === undefined ? length : count < 0 ? length + count : start + count
  if (end < start) throw new ShellError(`${count}: substring expression < 0`, 1, true)
  return value.list ? all.slice(start, end) : [(all[0] ?? '').slice(start, end)]
}

function addAll(shell: Shell, value: Value, fields: FieldBuilder, context: ExpansionContext): void {
  const { strings, list } = value
  if (list === '*' && context.isQuoted) {
    fields.addQuoted(strings.join(shell.variables.text('IFS')?.slice(0, 1) ?? ' '))
    return
  }
  for (const [position, text] of strings.entries()) {
    if (position > 0) fields.separate()
    fields.addValue(text, context.isQuoted)
  }
}
