// Checks an applied configuration against its schema: structured-merge-diff's
// `validatingObjectWalker`, without `AllowDuplicates`.
import { compareText, goQuote, goValue } from '../../std/go-text'
import { type Fields, fieldOf, isPlainObject } from '../../std/plain-object'
import { typeName } from '../json-path/evaluate'
import type { FieldNode, ListType, MapType, StructType, TypeNode } from '../schema/schema'

interface Position {
  readonly type: TypeNode
  readonly field?: FieldNode | undefined
  /** In the notation of field sets, such as `.spec.containers[name="web"]`. */
  readonly path: string
}

/** Why a configuration doesn't fit its type. Undefined if it fits. */
export function configurationError(type: TypeNode, configuration: unknown): string | undefined {
  const errors = valueErrors({ type, path: '' }, configuration)
  return errors.length > 1 ? ['errors:', ...errors].join('\n  ') : errors[0]
}

function valueErrors({ type, field, path }: Position, value: unknown): readonly string[] {
  if (value === null || value === undefined) return []
  const expect = (name: string, actual = `&{${goValue(value)}}`) => [
    `${path}: expected ${name}, got ${actual}`,
  ]
  switch (type.kind) {
    case 'struct':
    case 'map':
      return isPlainObject(value) ? fieldErrors(type, path, value) : expect('map')
    case 'list':
      return Array.isArray(value) ? itemErrors({ type, field, path }, value) : expect('list')
    case 'string':
    case 'bytes':
    case 'duration':
      if (typeof value === 'string') return []
      return expect('string', `&value.valueUnstructured{Value:${goSyntax(value)}}`)
    case 'int32':
    case 'int64':
    case 'double':
      return typeof value === 'number' ? [] : expect('numeric (int or float)', typeName(value))
    case 'bool':
      return typeof value === 'boolean' ? [] : expect('boolean')
    case 'quantity':
    case 'time':
    case 'microTime':
      return typeof value === 'object' ? expect('any scalar') : []
    default:
      return []
  }
}

function fieldErrors(type: StructType | MapType, parent: string, fields: Fields): string[] {
  const errors: string[] = []
  for (const [name, value] of Object.entries(fields)) {
    if (value === undefined) continue
    const path = `${parent}.${name}`
    const field = type.kind === 'struct' ? (type.fields.get(name) ?? type.otherFields) : undefined
    const childType = type.kind === 'map' ? type.values : field?.type
    // Upstream stops at the first undeclared field of each object.
    if (!childType) return [...errors, `${path}: field not declared in schema`]
    for (const error of valueErrors({ type: childType, field, path }, value)) errors.push(error)
  }
  return errors
}

function itemErrors(
  { type, field, path }: Position & { readonly type: ListType },
  items: readonly unknown[],
): string[] {
  const errors: string[] = []
  const keys = new Set<string>()
  for (const [index, item] of items.entries()) {
    const key = itemKey(type.items, field, item) ?? `[${index}]`
    if (typeof key !== 'string') return [...errors, `${path}: element ${index}: ${key.error}`]
    if (keys.has(key)) errors.push(`${path}: duplicate entries for key ${key}`)
    keys.add(key)
    for (const error of valueErrors({ type: type.items, path: path + key }, item))
      errors.push(error)
  }
  return errors
}

/** Formats the key of a list item: `listItemToPathElement`. Undefined if the list is atomic. */
function itemKey(
  type: TypeNode,
  list: FieldNode | undefined,
  item: unknown,
): string | { readonly error: string } | undefined {
  const reject = (problem: string) => ({ error: `associative list ${problem}` })
  if (list?.listType === 'set') {
    if (item === null) return reject("without keys has an element that's an explicit null")
    if (isPlainObject(item)) return reject("without keys has an element that's a map type")
    if (!Array.isArray(item)) return `[=${JSON.stringify(item)}]`
    return { error: 'not supported: associative list with lists as elements' }
  }
  if (list?.listType !== 'map') return undefined
  if (item === null) return reject('with keys may not have a null element')
  if (!isPlainObject(item)) return reject('with keys may not have non-map elements')
  const names = list.listMapKeys ?? []
  const parts = [...names].sort(compareText).flatMap((name) => {
    const given = fieldOf(item, name)
    const value = given === undefined ? keyDefault(type, name) : given
    return value === undefined ? [] : `${name}=${JSON.stringify(value)}`
  })
  if (parts.length > 0) return `[${parts.join(',')}]`
  return reject(
    `with keys has an element that omits all key fields [${names.map(goQuote).join(' ')}] (and doesn't have default values for any key fields)`,
  )
}

/** In the API server's OpenAPI v3 schema, a required field of a Go type defaults to its zero value. */
function keyDefault(type: TypeNode, name: string): unknown {
  const field = type.kind === 'struct' ? type.fields.get(name) : undefined
  return field?.default ?? (field?.required ? (field.type.kind === 'string' ? '' : 0) : undefined)
}

/** Formats a JSON value as Go's `%#v` does. */
function goSyntax(value: unknown): string {
  if (value === null) return 'interface {}(nil)'
  if (Array.isArray(value)) return `[]interface {}{${value.map(goSyntax).join(', ')}}`
  if (!isPlainObject(value)) return JSON.stringify(value)
  const names = Object.keys(value).sort(compareText)
  return `map[string]interface {}{${names.map((name) => `${goQuote(name)}:${goSyntax(value[name])}`).join(', ')}}`
}
