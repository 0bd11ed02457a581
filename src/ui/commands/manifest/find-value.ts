import { parseQuantity } from '../../../api/machinery/quantity'
import type { FieldPath } from './field-path'

/** The value to search for: its JSON type and, if the error message has it, its text. */
interface Wanted {
  readonly type: string
  readonly text?: string
}

/** Resolves a path without list indexes to the full path of the first matching value. */
export function findValue(from: unknown, steps: FieldPath, wanted: Wanted): FieldPath | undefined {
  const [step, ...rest] = steps
  if (step === undefined) {
    if (isWanted(from, wanted)) return []
    return firstOf(from, (value) => (isWanted(value, wanted) ? [] : undefined))
  }
  if (Array.isArray(from) && typeof step === 'string') {
    return firstOf(from, (item) => findValue(item, steps, wanted))
  }
  const found = findValue(own(from, step), rest, wanted)
  return found && [step, ...found]
}

const HOLDERS = ['requests', 'limits', 'overhead', 'hard', 'capacity', 'allocatable']
const QUANTITIES = ['sizeLimit', 'divisor']

/**
 * The path of the first invalid quantity in an object. The API server's error doesn't name the
 * field.
 */
export function findQuantityFault(from: unknown): FieldPath | undefined {
  const isFault = (value: unknown) =>
    typeof value === 'string' ? !parseQuantity(value).ok : typeof value !== 'number'
  return firstOf(from, (value, key) => {
    if (QUANTITIES.includes(String(key))) return isFault(value) ? [] : undefined
    if (!HOLDERS.includes(String(key))) return findQuantityFault(value)
    return firstOf(value, (quantity) => (isFault(quantity) ? [] : undefined))
  })
}

/**
 * Calls `search` for each entry of a list or map. Returns the first path found, prefixed with the
 * entry's key.
 */
function firstOf(
  from: unknown,
  ask: (value: unknown, key: string | number) => FieldPath | undefined,
): FieldPath | undefined {
  if (typeof from !== 'object' || from === null) return undefined
  const isList = Array.isArray(from)
  for (const [name, value] of Object.entries(from)) {
    const key = isList ? Number(name) : name
    const found = ask(value, key)
    if (found) return [key, ...found]
  }
  return undefined
}

function own(from: unknown, step: string | number): unknown {
  if (typeof from !== 'object' || from === null || !Object.hasOwn(from, step)) return undefined
  return (from as { readonly [field: string]: unknown })[step]
}

function isWanted(value: unknown, { type, text }: Wanted): boolean {
  const own = Array.isArray(value) ? 'array' : typeof value
  return own.startsWith(type) && (text === undefined || String(value) === text)
}
