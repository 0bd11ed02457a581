// Field paths and validation errors: apimachinery's `util/validation/field`.

import { goJson, goQuote } from '../../std/go-text'
import type { Status, StatusCause } from '../generated/meta-v1'

/** An immutable path to a field, printed as Kubernetes does: `spec.containers[0].image`. */
export class Path {
  /** The path of the object itself. Its children are printed without a leading dot. */
  static readonly root: Path = new Path(undefined, '')

  readonly #parent: Path | undefined
  readonly #part: string

  private constructor(parent: Path | undefined, part: string) {
    this.#parent = parent
    this.#part = part
  }

  /**
   * Builds a field path from the object's root: `Path.of('spec', 'template')` is `spec.template`.
   */
  static of(...names: readonly string[]): Path {
    return Path.root.child(...names)
  }

  /** The path of a child field: appends `.name`. */
  child(...names: readonly string[]): Path {
    let path: Path = this
    for (const name of names) path = new Path(path, name)
    return path
  }

  /** The path of a list item: appends `[3]`. */
  index(position: number): Path {
    return new Path(this, `[${position}]`)
  }

  /** The path of a map entry: appends `[app.kubernetes.io/name]`. */
  key(name: string): Path {
    return new Path(this, `[${name}]`)
  }

  toString(): string {
    if (this.#parent === undefined) return ''
    const before = this.#parent.toString()
    return before === '' || this.#part.startsWith('[')
      ? before + this.#part
      : `${before}.${this.#part}`
  }
}

/** The field path in errors that concern the whole object instead of one field. */
export const wholeObject = '[]'

type FieldErrorType =
  | 'FieldValueNotFound'
  | 'FieldValueRequired'
  | 'FieldValueDuplicate'
  | 'FieldValueInvalid'
  | 'FieldValueNotSupported'
  | 'FieldValueForbidden'
  | 'FieldValueTooLong'
  | 'FieldValueTooMany'
  | 'InternalError'
  | 'FieldValueTypeInvalid'

const HEADINGS: { readonly [type in FieldErrorType]: string } = {
  FieldValueNotFound: 'Not found',
  FieldValueRequired: 'Required value',
  FieldValueDuplicate: 'Duplicate value',
  FieldValueInvalid: 'Invalid value',
  FieldValueNotSupported: 'Unsupported value',
  FieldValueForbidden: 'Forbidden',
  FieldValueTooLong: 'Too long',
  FieldValueTooMany: 'Too many',
  InternalError: 'Internal error',
  FieldValueTypeInvalid: 'Invalid value',
}

/**
 * A validation error for one field: Go's `field.Error`. `type` becomes the reason of the Status
 * cause.
 */
export interface FieldError {
  readonly type: FieldErrorType
  readonly field: string
  /**
   * The rejected value. Undefined for error types that print no value; for the other types, `null`
   * and `undefined` print as `null`.
   */
  readonly badValue?: unknown
  readonly detail: string
}

/** A `badValue` that the message leaves out: Go's `field.OmitValueType`. */
export const OMITTED = Symbol('omitted')

/** A field path, as a `Path` or as its string form. */
export type PathLike = Path | string

function fieldError(
  type: FieldErrorType,
  path: PathLike,
  detail: string,
  badValue?: unknown,
): FieldError {
  return { type, field: path.toString(), badValue, detail }
}

/** A missing field: `spec.x: Required value`, followed by the detail if there is one. */
export function required(path: PathLike, detail = ''): FieldError {
  return fieldError('FieldValueRequired', path, detail)
}

/** An invalid value: `spec.x: Invalid value: "y": detail`. */
export function invalid(path: PathLike, badValue: unknown, detail: string): FieldError {
  return fieldError('FieldValueInvalid', path, detail, badValue)
}

/**
 * A value outside an enumeration: `Unsupported value: "x": supported values: "A", "B"`. The
 * supported values keep the caller's order.
 */
export function notSupported(
  path: PathLike,
  badValue: unknown,
  supported: readonly string[],
): FieldError {
  const detail =
    supported.length === 0 ? '' : `supported values: ${supported.map(goQuote).join(', ')}`
  return fieldError('FieldValueNotSupported', path, detail, badValue)
}

/** A value that must be unique and is not: `Duplicate value: "x"`. */
export function duplicate(path: PathLike, badValue: unknown): FieldError {
  return fieldError('FieldValueDuplicate', path, '', badValue)
}

/** A reference to something that does not exist: `Not found: "x"`. */
export function notFound(path: PathLike, badValue: unknown): FieldError {
  return fieldError('FieldValueNotFound', path, '', badValue)
}

/** A well-formed value that is not allowed here: `Forbidden: detail`. */
export function forbidden(path: PathLike, detail: string): FieldError {
  return fieldError('FieldValueForbidden', path, detail)
}

/**
 * A value that exceeds its length limit: `Too long: may not be more than 63 bytes`. The value is
 * not printed.
 */
export function tooLong(path: PathLike, maxBytes: number, unit = 'bytes'): FieldError {
  const detail = maxBytes >= 0 ? `may not be more than ${maxBytes} ${unit}` : 'value is too long'
  return fieldError('FieldValueTooLong', path, detail)
}

/** A list that exceeds its size limit: `Too many: 5: must have at most 3 items`. */
export function tooMany(path: PathLike, actual: number, max: number): FieldError {
  const detail =
    max >= 0 ? `must have at most ${max} ${max === 1 ? 'item' : 'items'}` : 'has too many items'
  return fieldError('FieldValueTooMany', path, detail, actual)
}

/** The message of a field error without its path, as it appears in a Status cause. */
function fieldErrorBody(error: FieldError): string {
  let text = HEADINGS[error.type]
  switch (error.type) {
    case 'FieldValueRequired':
    case 'FieldValueForbidden':
    case 'FieldValueTooLong':
    case 'InternalError':
      break
    default:
      if (error.badValue !== OMITTED) text += `: ${formatBadValue(error.badValue)}`
  }
  return error.detail === '' ? text : `${text}: ${error.detail}`
}

function formatBadValue(value: unknown): string {
  return typeof value === 'string' ? goQuote(value) : goJson(value)
}

/** The full message of a field error: `spec.x: Invalid value: "y": detail`. */
export function fieldErrorText(error: FieldError): string {
  return `${error.field}: ${fieldErrorBody(error)}`
}

/**
 * Joins messages as `errors.NewAggregate` does: duplicates are dropped, and more than one is
 * printed as `[a, b]`.
 */
export function aggregateMessages(messages: readonly string[]): string {
  const unique = [...new Set(messages)]
  return unique.length === 1 ? unique[0]! : `[${unique.join(', ')}]`
}

/** The 422 Status for a list of field errors: `Kind.group "name" is invalid: …`. */
export function invalidStatus(
  kind: { readonly group: string; readonly kind: string },
  name: string,
  errors: readonly FieldError[],
): Status {
  const causes: StatusCause[] = errors.map((error) => ({
    reason: error.type,
    message: fieldErrorBody(error),
    field: error.field,
  }))
  const qualified = kind.group === '' ? kind.kind : `${kind.kind}.${kind.group}`
  const head = `${qualified} ${goQuote(name)} is invalid`
  return {
    kind: 'Status',
    apiVersion: 'v1',
    metadata: {},
    status: 'Failure',
    message:
      errors.length === 0 ? head : `${head}: ${aggregateMessages(errors.map(fieldErrorText))}`,
    reason: 'Invalid',
    details: {
      ...(name === '' ? undefined : { name }),
      ...(kind.group === '' ? undefined : { group: kind.group }),
      ...(kind.kind === '' ? undefined : { kind: kind.kind }),
      ...(causes.length === 0 ? undefined : { causes }),
    },
    code: 422,
  }
}
