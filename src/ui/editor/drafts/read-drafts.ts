// Turns the editor's text, which may be half typed, into objects that the graph can read safely.

import type { CustomResourceDefinition } from '#engine/api/generated/apiextensions-v1'
import type { KubeObject } from '#engine/api/object'
import { typeOf } from '#engine/explain/references/object-type'
import { callsAnnotation } from '#engine/lab/calls/annotation'
import { behaviorAnnotation } from '#engine/lab/calls/behavior'
import { type Fields, fieldOf, isPlainObject } from '#engine/std/plain-object'
import {
  definitionOf,
  loadSchema,
  resolveNode,
  type SchemaData,
  type SchemaNode,
} from '#manifest/parse/kubernetes-schema'
import type { ManifestClient } from '../../commands/manifest/manifest-client'
import { idOf } from '../../kinds/graph/node-id'
import { customKindFor } from '../../session/objects/object-path'
import { BUILT_IN_RESOURCES } from '../../session/objects/other-kinds'
import type { Draft } from '../../session/work/editor-link'
import { flattenLists, type LocatedObject } from '../run/objects'

interface ReadOptions {
  /** Must not be used for another text until the result has resolved. */
  readonly client: Pick<ManifestClient, 'parse' | 'locate'>
  readonly defaultNamespace: string
  /** The drafts of the text before the edit. */
  readonly previous?: readonly Draft[]
}

/** In a text with more fields, the innermost get the lines of their parents. */
const LOCATED_FIELDS_MAX = 50_000
const OBJECT_META = { $ref: '#/definitions/io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta' }

/**
 * Returns the objects of a manifest that have a kind and a name. While a document has a syntax error,
 * its previous draft stays, so that the references to it don't break with every keystroke.
 */
export async function readDrafts(text: string, options: ReadOptions): Promise<readonly Draft[]> {
  const { client, defaultNamespace, previous = [] } = options
  const [schema, { documents, errors }] = await Promise.all([loadSchema(), client.parse(text)])
  const items = documents.flatMap(({ index, value, range, lines }) =>
    flattenLists(value, { document: index, itemPath: [], range, lines }),
  )
  const objects = items.map(({ value }) => decodeObject(value, schema))
  const definitions = objects.filter(
    (object) => object && typeOf(object) === 'CustomResourceDefinition',
  ) as CustomResourceDefinition[]
  const rangesOf = (
    { document, itemPath }: LocatedObject,
    paths: readonly LocatedObject['itemPath'][],
  ) => client.locate(paths.map((path) => ({ document, path: [...itemPath, ...path] })))
  const located = items.map(async (item, index): Promise<Draft[]> => {
    const object = objects[index]
    if (!object) return []
    const paths = pathsIn(item.value, LOCATED_FIELDS_MAX / items.length)
    const [start, ...ranges] = await rangesOf(item, [[], ...paths])
    const first = start?.startLine ?? item.lines.first
    const fields = paths.map((path, at) => [path.join('.'), ranges[at]] as const)
    const next = items[index + 1]
    const [following] = next?.document === item.document ? await rangesOf(next, [[]]) : []
    const end = following?.startLine ?? item.lines.last + 1
    const { name, labels, namespace } = object.metadata
    const own = Object.entries(object.metadata.annotations ?? {}).filter(
      ([key]) => key === callsAnnotation || key === behaviorAnnotation,
    )
    const annotations = own.length > 0 && { annotations: Object.fromEntries(own) }
    const scope = isNamespaced(object, definitions) && { namespace: namespace || defaultNamespace }
    return [
      {
        object: {
          ...object,
          metadata: { name, ...scope, ...(labels && { labels }), ...annotations },
        },
        manifest: {
          ...item.value,
          metadata: { ...(item.value.metadata as object), name, ...scope },
        },
        ...(scope && !namespace && { followsKubectl: true }),
        text,
        place: { document: item.document, path: item.itemPath },
        lines: { first, last: Math.max(first, end - 1) },
        fieldLines: Object.fromEntries(fields.map(([path, range]) => [path, range?.startLine])),
        fieldRanges: Object.fromEntries(fields),
      },
    ]
  })
  const drafts = (await Promise.all(located)).flat()
  const ids = new Set(drafts.map(({ object }) => idOf(object)))
  const lost = errors.length > 0 ? previous.filter(({ object }) => !ids.has(idOf(object))) : []
  // An object whose name has left the text was renamed or deleted.
  const words = new Set(lost.length > 0 ? text.split(/[\s"',{}]+/) : [])
  const kept = lost.filter(({ object }) => words.has(object.metadata.name))
  return [...drafts, ...kept.map(({ object, followsKubectl }) => ({ object, followsKubectl }))]
}

/** Returns the paths of a value's fields and items, the outer ones first. */
function pathsIn(value: unknown, countMax: number): readonly LocatedObject['itemPath'][] {
  const found: (readonly [LocatedObject['itemPath'], unknown])[] = [[[], value]]
  for (const [path, parent] of found) {
    const children = Array.isArray(parent)
      ? parent.entries()
      : Object.entries(isPlainObject(parent) ? parent : {})
    for (const [key, child] of children)
      if (found.length < countMax) found.push([[...path, key], child])
  }
  return found.map(([path]) => path)
}

function isNamespaced(
  object: KubeObject,
  definitions: readonly CustomResourceDefinition[],
): boolean {
  const type = typeOf(object)
  const known = BUILT_IN_RESOURCES.get(type) ?? customKindFor(object)
  const defined = definitions.find(({ spec }) => `${spec?.names.kind}.${spec?.group}` === type)
  return known?.namespaced ?? defined?.spec.scope !== 'Cluster'
}

/** Undefined if the value has no name, or no kind that a cluster could serve. */
export function decodeObject(value: Fields, schema: SchemaData): KubeObject | undefined {
  const { apiVersion, kind } = value
  if (typeof apiVersion !== 'string' || typeof kind !== 'string' || !/^\w+$/.test(kind))
    return undefined
  const type = typeOf({ apiVersion, kind })
  const definition = definitionOf(schema, apiVersion, kind)
  if (!definition && !type.includes('.') && type !== 'APIService') return undefined
  const decoded = decode(value, definition ?? { properties: { metadata: OBJECT_META } }, schema)
  const object = { ...(decoded as KubeObject), apiVersion, kind }
  return object.metadata?.name ? object : undefined
}

/**
 * Coerces a value to its schema. Unknown and null fields are dropped. A value of the wrong type and a
 * missing required field become zero values, so that list indexes stay the same.
 */
function decode(value: unknown, reference: SchemaNode | undefined, schema: SchemaData): unknown {
  const node = resolveNode(schema, reference) ?? {}
  if (node.type === 'array') {
    return Array.isArray(value) ? value.map((item) => decode(item, node.items, schema)) : []
  }
  if (node.type === 'boolean') return value === true
  if (node.type === 'integer' || node.type === 'number')
    return typeof value === 'number' ? value : 0
  if (typeof value === 'number' && reference?.$ref?.endsWith('IntOrString')) return value
  if (node.type === 'string') return typeof value === 'object' ? '' : String(value ?? '')
  const fields = isPlainObject(value) ? value : {}
  const { properties, additionalProperties, required = [] } = node
  // A null in a map is an empty string, as in a ConfigMap's `key:`.
  const present = Object.keys(fields).filter((name) => !properties || fields[name] !== null)
  const entries = [...new Set([...present, ...required])].flatMap((name) => {
    const field = fieldOf(properties, name) ?? additionalProperties
    return isPlainObject(field) ? [[name, decode(fields[name], field, schema)]] : []
  })
  return Object.fromEntries(entries)
}
