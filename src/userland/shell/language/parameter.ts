import type { ParameterExpansionPart, ParameterOperation, SimpleExpansionPart, Word } from 'unbash'
import type { Task } from '../../../sim/task'
import { Fault } from './control'
import type { Setting } from './expand'
import type { Fields } from './fields'
import { changed } from './parameter-text'
import type { Shell } from './shell'
import { cellsOf } from './variables'

/** The value of a parameter, before any operation is applied to it. */
interface Value {
  /** The parameter's name as error messages print it. */
  readonly name: string
  /** The parameter's string, or all elements if it is a list. */
  readonly texts: readonly string[]
  readonly list: '@' | '*' | undefined
  readonly isSet: boolean
}

/** Parameter expansion: `$x`, `${x}` and all operations inside the braces. */
export function* expandParameter(
  shell: Shell,
  part: SimpleExpansionPart | ParameterExpansionPart,
  fields: Fields,
  setting: Setting,
): Task<void> {
  if (part.type === 'SimpleExpansion') {
    const value = parameterOf(shell, part.text.slice(1), undefined)
    addAll(shell, checked(shell, value), fields, setting)
    return
  }
  const { operation } = part
  checkForm(shell, part)
  const value = yield* valueIn(shell, part)
  if (part.prefix === '#') {
    const { texts, list } = checked(shell, value)
    fields.value(String(list ? texts.length : [...(texts[0] ?? '')].length), setting.isQuoted)
    return
  }
  if (operation?.type === 'Default') {
    yield* expandDefault(shell, { part, value, operation }, fields, setting)
    return
  }
  const given = operation?.type === 'Transform' ? value : checked(shell, value)
  if (!operation || operation.type === 'Names') addAll(shell, given, fields, setting)
  else addAll(shell, yield* operated(shell, given, operation), fields, setting)
}

function parameterOf(shell: Shell, name: string, key: string | undefined): Value {
  if (name === '@' || name === '*') {
    const texts = shell.parameters
    return { name, texts, list: name, isSet: texts.length > 0 }
  }
  if (key === '@' || key === '*') {
    const variable = shell.variables.find(name)
    const texts = shell.listed(name) ?? (variable ? cellsOf(variable).map(([, cell]) => cell) : [])
    return { name: `${name}[${key}]`, texts, list: key, isSet: texts.length > 0 }
  }
  const text = shell.cell(name, key)
  const called = key === undefined ? name : `${name}[${key}]`
  return { name: called, texts: [text ?? ''], list: undefined, isSet: text !== undefined }
}

function* valueIn(shell: Shell, part: ParameterExpansionPart): Task<Value> {
  const { parameter, prefix, operation } = part
  const key = yield* shell.keyOf(parameter, part.index)
  if (prefix !== '!') return parameterOf(shell, parameter, key)
  const variable = shell.variables.find(parameter)
  if (operation?.type === 'Names') {
    const texts = shell.variables.names().filter((name) => name.startsWith(parameter))
    return { name: parameter, texts, list: operation.operator, isSet: true }
  }
  if (key === '@' || key === '*') {
    const texts = variable ? cellsOf(variable).map(([cell]) => cell) : []
    return { name: parameter, texts, list: key, isSet: true }
  }
  const pointed = shell.cell(parameter, key)
  if (pointed === undefined) throw new Fault(`${parameter}: invalid indirect expansion`, 1, true)
  const [, name = pointed, cell] = /^(\w+)\[(.*)\]$/.exec(pointed) ?? []
  return parameterOf(shell, name, cell)
}

/** Returns the value, but throws if the parameter is unset under `set -u`. */
function checked(shell: Shell, value: Value): Value {
  if (value.isSet || value.list || !shell.options.has('nounset')) return value
  const isPlaced = shell.dialect === 'bash' && /^\d+$/.test(value.name)
  throw shell.fault('unset', isPlaced ? `$${value.name}` : value.name, shell.unsetCode)
}

/**
 * Throws "bad substitution" if an expansion is malformed, or uses syntax that the shell's dialect
 * lacks.
 */
function checkForm(shell: Shell, part: ParameterExpansionPart): void {
  const { dialect } = shell
  const { operation, prefix, index, text } = part
  const isOfBash =
    prefix === '!' ||
    index !== undefined ||
    operation?.type === 'CaseModification' ||
    operation?.type === 'Transform'
  const isOfAsh = operation?.type === 'Replace' || operation?.type === 'Slice'
  const isWrong =
    operation?.type === 'Unknown' ||
    part.parameter === '' ||
    (dialect !== 'bash' && isOfBash) ||
    (dialect === 'dash' && isOfAsh)
  if (isWrong) throw shell.fault('badSubstitution', text, dialect === 'bash' ? 1 : 2)
}

interface Default {
  readonly part: ParameterExpansionPart
  readonly value: Value
  readonly operation: Extract<ParameterOperation, { type: 'Default' }>
}

function* expandDefault(
  shell: Shell,
  { part, value, operation }: Default,
  fields: Fields,
  setting: Setting,
): Task<void> {
  const { operator, operand } = operation
  const isEmpty = value.texts.join('') === '' && value.texts.length < 2
  const isThere = value.isSet && !(operator.startsWith(':') && isEmpty)
  const kind = operator.at(-1)
  if (kind === '+' ? !isThere : isThere) {
    if (kind !== '+') addAll(shell, value, fields, setting)
    else if (!setting.isQuoted) fields.plain('')
    return
  }
  if (kind === '-' || kind === '+') {
    yield* shell.expandInto(operand, fields, { ...setting, isSplit: true })
    return
  }
  const text = yield* shell.expandText(operand)
  if (kind === '=') {
    shell.assign(part.parameter, yield* shell.keyOf(part.parameter, part.index), text)
    fields.value(text, setting.isQuoted)
    return
  }
  const code = shell.unsetCode
  if (text !== '') throw new Fault(`${value.name}: ${text}`, code)
  throw shell.fault(operator === '?' ? 'unsetAsked' : 'unsetOrEmpty', value.name, code)
}

function* operated(shell: Shell, value: Value, operation: ParameterOperation): Task<Value> {
  if (operation.type === 'Slice') {
    const from = Number(yield* shell.calculate(operation.offset.text))
    const { length } = operation
    const count = length && Number(yield* shell.calculate(length.text))
    return { ...value, texts: sliced(shell, value, from, count) }
  }
  const pattern = yield* patternIn(shell, operation)
  const replacement =
    operation.type === 'Replace' ? yield* shell.expandText(operation.replacement) : ''
  const texts: string[] = []
  for (const text of value.texts) {
    yield* shell.rest(1 + (text.length >> 6))
    texts.push(changed(text, operation, { pattern, replacement }))
  }
  return { ...value, texts }
}

function* patternIn(shell: Shell, operation: ParameterOperation): Task<string> {
  let word: Word | undefined
  if (operation.type === 'Replace') word = operation.pattern
  else if (operation.type === 'Remove' || operation.type === 'CaseModification') {
    word = operation.operand
  }
  return word ? yield* shell.expandPattern(word) : ''
}

function sliced(shell: Shell, value: Value, from: number, count: number | undefined) {
  const isOfParameters = value.name === '@' || value.name === '*'
  const all = isOfParameters ? [shell.name, ...value.texts] : value.texts
  const { length } = value.list ? all : (all[0] ?? '')
  const begin = from < 0 ? length + from : from
  if (begin < 0) return value.list ? [] : ['']
  const end = count === undefined ? length : count < 0 ? length + count : begin + count
  if (end < begin) throw new Fault(`${count}: substring expression < 0`, 1, true)
  return value.list ? all.slice(begin, end) : [(all[0] ?? '').slice(begin, end)]
}

function addAll(shell: Shell, value: Value, fields: Fields, setting: Setting): void {
  const { texts, list } = value
  if (list === '*' && setting.isQuoted) {
    fields.quoted(texts.join(shell.variables.text('IFS')?.slice(0, 1) ?? ' '))
    return
  }
  for (const [position, text] of texts.entries()) {
    if (position > 0) fields.next()
    fields.value(text, setting.isQuoted)
  }
}
