// kube-apiserver's errors about immutable fields print its internal Go types, which have no JSON tags.

import { changesBetween, formatUnifiedDiff } from '../../std/diff'
import { goJson } from '../../std/go-text'
import data from '../data/internal-types.json'

/**
 * The fields of the structs in `pkg/apis/core` (Kubernetes v1.36, Apache-2.0), in order, each as
 * `GoName/jsonName:type`. The JSON name is left out if only its case differs. The type is a struct or
 * a zero value in JSON, after `*` if the field can be nil. It is left out for a string.
 * The file is kept by hand.
 */
const structs: { readonly [name: string]: string } = data

type InternalType = keyof typeof data

/** Converts a v1 value, or a list of them, to an internal type. */
export function internalForm(type: InternalType, value: object | undefined): unknown {
  if (value === undefined) return null
  if (Array.isArray(value)) return value.map((item) => internalForm(type, item))
  const given = new Map(Object.entries(value).map(([name, field]) => [name.toLowerCase(), field]))
  const fields = data[type].split(' ').map((entry) => {
    const [names = '', fieldType = '""'] = entry.split(':')
    const [goName = '', jsonName = goName] = names.split('/')
    return [goName, internalField(fieldType, given.get(jsonName.toLowerCase()) ?? undefined)]
  })
  return Object.fromEntries(fields)
}

function internalField(type: string, value: object | undefined): unknown {
  if (value === undefined && type.startsWith('*')) return null
  const name = type.replace('*', '')
  return structs[name]
    ? internalForm(name as InternalType, value ?? {})
    : (value ?? JSON.parse(name))
}

/** Returns a unified diff of two values' internal forms, like apimachinery's `diff.Diff`. */
export function internalDiff(type: InternalType, before: object, after: object): string {
  const linesOf = (value: object) =>
    JSON.stringify(JSON.parse(goJson(internalForm(type, value))), null, 1)
      .split('\n')
      .map((line) => `${line}\n`)
  const [a, b] = [linesOf(before), linesOf(after)]
  return formatUnifiedDiff(a, b, changesBetween(a, b), 3)
}
