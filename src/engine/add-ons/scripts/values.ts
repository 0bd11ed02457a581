// Checks the values that a script passes, which may be any JSON.

import type { ApiError } from '../../client/request'
import { isPlainObject } from '../../std/plain-object'

export type ScriptFields = { readonly [name: string]: unknown }

/** A failed call of `k8s`, which the script receives as an exception. */
export class CallError {
  readonly code: number
  readonly reason: string
  readonly message: string

  /** A string is a mistake that was found before any request. */
  constructor(error: string | Pick<ApiError, 'code' | 'reason' | 'message'>) {
    const fields = typeof error === 'string' ? { code: 0, reason: '', message: error } : error
    this.code = fields.code
    this.reason = fields.reason
    this.message = fields.message
  }
}

export const fieldsOf = (value: unknown): ScriptFields => (isPlainObject(value) ? value : {})

export const stringOf = (value: unknown): string => (typeof value === 'string' ? value : '')

const butGot = (value: unknown) => (value ? `, not ${JSON.stringify(value).slice(0, 60)}` : '')

export function requireFields(value: unknown, what: string): ScriptFields {
  if (isPlainObject(value)) return value
  throw new CallError(`${what} must be an object${butGot(value)}`)
}

export function requireString(value: unknown, what: string): string {
  if (typeof value === 'string' && value !== '') return value
  throw new CallError(`${what} must be a non-empty string${butGot(value)}`)
}

/** Above the API server's limit for most kinds, so that its message is the usual one. */
export const nameLengthMax = 1_024

/** Checks a part of a request's path, like client-go's `IsValidPathSegmentName`. */
export function requireName(value: unknown, what: string): string {
  const name = requireString(value, what)
  if (name.length > nameLengthMax)
    throw new CallError(`${what} is longer than ${nameLengthMax} characters`)
  if (!/[/%]|^\.\.?$/.test(name)) return name
  throw new CallError(`${what} may not contain '/' or '%', or be '.' or '..': "${name}"`)
}

/** Options can be left out, but an unknown one is an error. */
export function optionsOf(value: unknown, ...names: readonly string[]): ScriptFields {
  const form = `{ ${names.join(', ')} }`
  const options = requireFields(value ?? {}, `the options ${form}`)
  const unknown = Object.keys(options).find((name) => !names.includes(name))
  if (unknown === undefined) return options
  throw new CallError(`unknown option "${unknown}": the options are ${form}`)
}
