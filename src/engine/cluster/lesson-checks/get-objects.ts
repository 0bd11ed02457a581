// Answers a check's `get` and `old` from etcd's keys, as `kubectl get -o json` would.
import { fail } from '../../api/cel/values'
import { matchesFields, unsupportedFieldMessage } from '../../api/machinery/selectable-fields'
import { matchesLabels } from '../../api/machinery/selectors'
import type { KubeObject } from '../../api/object'
import { fullName } from '../../client/discovery'
import type { ServedResource } from '../../control-plane/apiserver/resources'
import type { KeyValue } from '../../control-plane/etcd/rpc'
import { type GetArguments, parseGetArguments } from '../../lab/lesson-checks/get-arguments'
import { compareNaturally } from '../../terminal-tools/kubectl/printers/natural-order'
import { type ListKeys, resolveType } from './stored-resources'

export type ObjectName = { readonly [field in 'kind' | 'namespace' | 'name']: string }

export function nameOf({ kind = '', metadata }: KubeObject): ObjectName {
  return { kind, namespace: metadata.namespace ?? '', name: metadata.name ?? '' }
}

/**
 * Returns the object if the arguments name exactly one, and otherwise a `List`. Null if that one is
 * missing with `--ignore-not-found`. Throws an `ErrorValue` where kubectl would fail.
 */
export function getObjects(args: GetArguments, list: ListKeys): unknown {
  const items = listObjects(args, list)
  if (args.selections.length === 1 && args.selections[0]?.name !== undefined)
    return items[0] ?? null
  return { apiVersion: 'v1', items, kind: 'List', metadata: { resourceVersion: '' } }
}

export const objectsOf = <T extends KubeObject>(args: string, list: ListKeys): T[] =>
  listObjects(parseGetArguments(args), list) as T[]

export function listObjects(args: GetArguments, list: ListKeys): KubeObject[] {
  const { selections, sortBy } = args
  const items = selections.flatMap(({ type, name }) =>
    resolveType(type, list).flatMap((resource) =>
      name === undefined ? select(resource, args, list) : find(resource, { ...args, name }, list),
    ),
  )
  if (sortBy) items.sort((a, b) => compareValues(valueAt(a, sortBy), valueAt(b, sortBy)))
  return items
}

function prefixOf({ prefix, namespaced }: ServedResource, { namespace }: GetArguments): string {
  return namespaced && namespace !== undefined ? `${prefix}${namespace}/` : prefix
}

function find(
  resource: ServedResource,
  args: GetArguments & { readonly name: string },
  list: ListKeys,
): KubeObject[] {
  if (resource.namespaced && args.namespace === undefined) {
    fail('a resource cannot be retrieved by name across all namespaces')
  }
  const key = prefixOf(resource, args) + args.name
  const [first] = list(key)
  if (first?.key === key) return [toObject(first, resource, args)]
  return args.ignoresNotFound ? [] : fail(`${fullName(resource)} "${args.name}" not found`)
}

function select(resource: ServedResource, args: GetArguments, list: ListKeys): KubeObject[] {
  const { labels, fields } = args
  const customFields = resource.custom?.selectableFields
  const builtInFields = fields.filter(({ field }) => !customFields?.has(field))
  const error = unsupportedFieldMessage(resource.group, resource.kind, builtInFields)
  if (error !== undefined) fail(error)
  return list(prefixOf(resource, args))
    .filter(({ value }) => matchesLabels(labels, (value as KubeObject).metadata?.labels))
    .map((stored) => toObject(stored, resource, args))
    .filter((object) => matchesFields(fields, object, customFields))
}

function toObject(
  { key, value, modRevision }: KeyValue,
  { conversion }: ServedResource,
  { showsManagedFields }: GetArguments,
): KubeObject {
  const stored = value as KubeObject
  // `etcdctl put` can store any bytes under an object's key.
  if (!stored.metadata) fail(`the value of ${key} is not an API object`)
  const object = conversion?.fromStored(stored) ?? stored
  const { managedFields: _, ...shortMetadata } = object.metadata
  const metadata = showsManagedFields ? object.metadata : shortMetadata
  return { ...object, metadata: { ...metadata, resourceVersion: String(modRevision) } }
}

function valueAt(object: KubeObject, path: readonly string[]): unknown {
  let value: unknown = object
  for (const name of path)
    value = (value as { readonly [name: string]: unknown } | undefined)?.[name]
  return value
}

function compareValues(a: unknown, b: unknown): number {
  if (typeof a === 'number' && typeof b === 'number') return a - b
  return compareNaturally(String(a ?? ''), String(b ?? ''))
}
