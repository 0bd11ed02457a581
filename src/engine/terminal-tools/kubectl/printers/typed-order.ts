import type { KubeObject } from '../../../api/object'
import { structOfKind, type TypeNode } from '../../../api/schema/schema'

/**
 * Returns a copy of an object or list with its keys in the field order of its Go struct. An object
 * of an unknown kind is returned unchanged.
 */
export function typedOrder<T extends object>(object: T): T {
  const { apiVersion = '', kind = '' } = object as Partial<KubeObject>
  const [version = '', group = ''] = apiVersion.split('/').reverse()
  const type = structOfKind(group, version, kind)
  return type ? (orderFields(type, object) as T) : object
}

function orderFields(type: TypeNode, value: unknown): unknown {
  if (value === null || typeof value !== 'object') return value
  if (type.kind === 'list')
    return (value as readonly unknown[]).map((item) => orderFields(type.items, item))
  const fields = value as { readonly [key: string]: unknown }
  if (type.kind === 'map') {
    const keys = Object.keys(fields).sort()
    return Object.fromEntries(keys.map((key) => [key, orderFields(type.values, fields[key])]))
  }
  if (type.kind !== 'struct') return value
  const declared = [...type.fields.values()].filter(({ name }) => fields[name] !== undefined)
  const rest = Object.entries(fields).filter(([key]) => !type.fields.has(key))
  return Object.fromEntries([
    ...declared.map(({ name, type: inner }) => [name, orderFields(inner, fields[name])] as const),
    ...rest,
  ])
}
