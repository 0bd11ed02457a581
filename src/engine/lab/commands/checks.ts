// Validators for untrusted JSON: lab commands, cluster specs and stored runs.
import { parseQuantity, quantityValue } from '../../api/machinery/quantity'
import { isPlainObject } from '../../std/plain-object'

/**
 * Validates a value. Returns the error as the rest of a sentence that starts with the value's name,
 * such as "must be a list". Undefined if the value is valid.
 */
export interface Check {
  (value: unknown): string | undefined
  /** The valid values, for Tab completion. Undefined unless there are only a few. */
  readonly choices?: readonly string[] | undefined
}

export type Checks = { readonly [field: string]: Check }

/**
 * The largest CPU or memory quantity of a machine: a pebibyte, which is also more than any number
 * of cores.
 */
const sizeMax = 2 ** 50

export const nonEmptyString: Check = (value) =>
  typeof value === 'string' && value !== '' ? undefined : 'must be a non-empty string'

export const boolean: Check = (value) =>
  typeof value === 'boolean' ? undefined : 'must be true or false'

export function optional(check: Check): Check {
  const validate: Check = (value) => (value === undefined ? undefined : check(value))
  return Object.assign(validate, { choices: check.choices })
}

export const integerBetween =
  (min: number, max: number, description = `a whole number from ${min} to ${max}`): Check =>
  (value) =>
    typeof value === 'number' && Number.isInteger(value) && value >= min && value <= max
      ? undefined
      : `must be ${description}`

export const anything: Check = () => undefined

export const count = integerBetween(0, 2 ** 31 - 1)

/** Accepts a binary string, which has one character for each byte. */
export const bytes: Check = (value) =>
  typeof value === 'string' && !/[^\0-\xff]/.test(value) ? undefined : 'must be bytes'

export const listOf =
  (check: Check): Check =>
  (value) => {
    if (!Array.isArray(value)) return 'must be a list'
    const index = value.findIndex((item) => check(item) !== undefined)
    return index < 0 ? undefined : `has a wrong item ${index}: it ${check(value[index])}`
  }

/** Accepts an object that has the given fields and no others. */
export const fields =
  (checks: Checks): Check =>
  (value) => {
    if (!isPlainObject(value)) return 'must be an object'
    const error = validateFields('', value, checks)
    return error && `is invalid: ${error.replace(/^[.:] ?/, '')}`
  }

export const time = integerBetween(0, Number.MAX_SAFE_INTEGER, 'a whole number of microseconds')

export function oneOf(...choices: readonly string[]): Check {
  const validate: Check = (value) =>
    choices.includes(value as string)
      ? undefined
      : `must be one of ${choices.map((choice) => `"${choice}"`).join(', ')}`
  return Object.assign(validate, { choices })
}

/** Accepts a machine's CPU or memory size: a positive Kubernetes quantity of at most `sizeMax`. */
export const size: Check = (value) => {
  const parsed = typeof value === 'string' ? parseQuantity(value) : undefined
  const amount = parsed?.ok ? quantityValue(parsed.quantity) : 0
  return amount > 0 && amount <= sizeMax
    ? undefined
    : 'must be a quantity above zero, such as "4" or "8Gi"'
}

/** Accepts a non-empty Kubernetes label value, such as a node's zone. */
export const label: Check = (value) =>
  typeof value === 'string' && /^[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$/.test(value)
    ? undefined
    : 'must be a label value: up to 63 letters, digits, "-", "_" or "."'

/**
 * Returns an error message for the first field that is unknown or invalid. Undefined if all fields
 * are valid. Fields listed in `ignored` are allowed without being checked.
 */
export function validateFields(
  name: string,
  value: { readonly [field: string]: unknown },
  checks: Checks,
  ...ignored: readonly string[]
): string | undefined {
  for (const field of Object.keys(value)) {
    if (!ignored.includes(field) && !Object.hasOwn(checks, field)) {
      return `${name}: unknown field "${field}"`
    }
  }
  for (const [field, check] of Object.entries(checks)) {
    const error = check(value[field])
    if (error) return `${name}.${field} ${error}`
  }
  return undefined
}
