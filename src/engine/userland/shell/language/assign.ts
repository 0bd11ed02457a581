import type { ArrayValue, Assignment } from 'unbash'
import type { Task } from '../../../sim/task'
import type { Shell } from './shell'
import { highestIndex } from './variables'

/**
 * Performs an assignment: `x=1`, `x+=1`, `x[2]=1` or `x=(1 2)`. Returns the text that `set -x`
 * prints for it.
 */
export function* assign(shell: Shell, { name, value, append, index }: Assignment): Task<string> {
  if (value.type === 'ArrayValue') {
    yield* assignArray(shell, name, value, append ?? false)
    return `${name}=(${value.elements.map(({ text }) => text).join(' ')})`
  }
  const text = yield* shell.expandText(value, true)
  const variable = shell.variables.find(name)
  const key = yield* shell.keyOf(name, index)
  if (key === undefined && variable?.value instanceof Map) shell.assign(name, '0', text, append)
  else shell.assign(name, key, text, append)
  return `${name}${append ? '+' : ''}=${text}`
}

function* assignArray(
  shell: Shell,
  name: string,
  array: ArrayValue,
  isAppend: boolean,
): Task<void> {
  const variable = shell.variables.getOrCreate(name)
  if (variable.isReadOnly) throw shell.newError('readOnly', name, 1)
  const old = variable.value
  const elements = new Map(isAppend && old instanceof Map ? old : [])
  if (isAppend && typeof old === 'string') elements.set('0', old)
  let next = variable.isAssociative ? 0 : highestIndex(elements) + 1
  const set = (key: string, text: string) => elements.set(key, text)
  for (const element of array.elements) {
    const [subscript, key] = /^\[((?:[^\][]|\[[^\]]*\])*)\]\+?=/.exec(element.text) ?? []
    if (subscript === undefined || key === undefined) {
      for (const text of yield* shell.expandWords([element])) set(String(next++), text)
      continue
    }
    const [elementValue = ''] = yield* shell.expandAsArguments(element.text.slice(subscript.length))
    const resolvedKey = variable.isAssociative
      ? ((yield* shell.expandAsArguments(key))[0] ?? '')
      : String(yield* shell.calculate(key))
    set(resolvedKey, elementValue)
    if (!variable.isAssociative) next = Number(resolvedKey) + 1
  }
  variable.value = elements
}
