// Checks the text of a document against YAML and against Kubernetes' schema.
import { isAlias, isMap, isNode, isScalar, isSeq, type Scalar, type YAMLMap } from 'yaml'
import { streamDocuments } from '#engine/api/machinery/documents'
import { parseQuantity } from '#engine/api/machinery/quantity'
import { closestWord } from '#engine/std/closest-word'
import { fieldOf } from '#engine/std/plain-object'
import type { YamlPath } from '../parse/field-path'
import {
  definitionOf,
  resolveNode,
  type SchemaData,
  type SchemaNode,
} from '../parse/kubernetes-schema'
import { explainRefusal } from '../parse/syntax-error'
import { lineCounterOf, yamlDocuments } from '../parse/syntax-trees'

/** The types of faults. Each can be the cause of the later ones, and so is repaired before them. */
export const FAULT_TYPES = [
  'syntax',
  'structure',
  'repeated',
  'misspelled',
  'missing',
  'value',
] as const

/** A mistake in a document. `line` counts from 0 at the document's start. */
export interface SyntaxFault {
  readonly type: (typeof FAULT_TYPES)[number]
  readonly line: number
}

/** A key or an item of a list, with its value. */
export interface YamlField {
  readonly path: YamlPath
  readonly line: number
  /** Whether the schema declares this key. False for a free-form key, such as a label's name. */
  readonly isDeclared: boolean
  /** Undefined if the kind isn't known, or has no such field. */
  readonly schema: SchemaNode | undefined
  /** Undefined unless the value is a scalar. */
  readonly scalar?: Scalar.Parsed
  /** Where a scalar begins on its line, and the line on which it ends. */
  readonly column: number
  readonly lastLine: number
}

export interface YamlInspection {
  readonly faults: readonly SyntaxFault[]
  /** Empty after a syntax error. */
  readonly fields: readonly YamlField[]
  /** Whether each document is a map with `apiVersion` and `kind`. */
  readonly isManifest: boolean
}

interface Walk {
  readonly schema: SchemaData
  readonly faults: SyntaxFault[]
  readonly fields: YamlField[]
  readonly anchors: Set<string>
  lineAt(offset: number): number
  columnAt(offset: number): number
}

/** What is known of a field before its value is read. */
type FieldSlot = Pick<YamlField, 'path' | 'line' | 'isDeclared' | 'schema'>

/** A text has a syntax fault if kubectl refuses it, or if the positions of its fields are unknown. */
export function inspect(text: string, schema: SchemaData): YamlInspection {
  const lines = lineCounterOf(text)
  const documents = yamlDocuments(text)
  const lineAt = (offset: number) => Math.max(0, lines.linePos(offset).line - 1)
  const [error] = documents.flatMap(({ errors }) => errors)
  const offset = error?.pos[0] ?? refusedOffset(text)
  if (offset !== undefined) {
    const faults = [{ type: 'syntax', line: lineAt(offset) } as const]
    return { faults, fields: [], isManifest: false }
  }
  const columnAt = (offset: number) => lines.linePos(offset).col - 1
  const walk: Walk = { schema, faults: [], fields: [], anchors: new Set(), lineAt, columnAt }
  const roots = documents.map(({ contents }) => contents)
  for (const root of roots) {
    const line = lineAt(root?.range[0] ?? 0)
    visit(walk, root, { path: [], line, isDeclared: true, schema: objectSchema(schema, root) })
  }
  return { faults: walk.faults, fields: walk.fields, isManifest: roots.every(hasType) }
}

/** Returns the offset of kubectl's syntax error. Undefined if there is none, or if its message locates nothing. */
function refusedOffset(text: string): number | undefined {
  const refused = [...streamDocuments(text)].find(({ error }) =>
    /line \d|separator/.test(error ?? ''),
  )
  return refused && explainRefusal(refused, text).start
}

const hasType = (node: unknown): node is YAMLMap =>
  isMap(node) && typeof node.get('apiVersion') === 'string' && typeof node.get('kind') === 'string'

const OBJECT_META = { $ref: '#/definitions/io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta' }
const ANY_OBJECT: SchemaNode = {
  type: 'object',
  properties: { apiVersion: { type: 'string' }, kind: { type: 'string' }, metadata: OBJECT_META },
  additionalProperties: true,
  required: ['apiVersion', 'kind'],
}

/** Schema definitions by `apiVersion` and kind. Finding one scans the schema, and each repair attempt needs it. */
const definitionCache = new Map<string, SchemaNode>()

function objectSchema(schema: SchemaData, node: unknown): SchemaNode {
  if (!hasType(node)) return ANY_OBJECT
  const [apiVersion, kind] = [String(node.get('apiVersion')), String(node.get('kind'))]
  const type = `${apiVersion} ${kind}`
  const definition = definitionCache.get(type) ?? definitionOf(schema, apiVersion, kind)
  if (!definition || kind.endsWith('List')) return ANY_OBJECT
  definitionCache.set(type, definition)
  return definition
}

/** The schema declares these as objects, although they hold other values too. */
const UNTYPED = /\.(JSON|JSONSchemaPropsOr\w+|RawExtension|FieldsV1)$/

function visit(walk: Walk, node: unknown, slot: FieldSlot): void {
  const { path, line } = slot
  const isListed = path.length === 2 && path[0] === 'items' && hasType(node)
  const reference = isListed ? objectSchema(walk.schema, node) : slot.schema
  const schema = UNTYPED.test(reference?.$ref ?? '')
    ? undefined
    : resolveNode(walk.schema, reference)
  const scalar = isScalar(node) ? (node as Scalar.Parsed) : undefined
  const lastLine = scalar ? Math.max(line, walk.lineAt(scalar.range[1] - 1)) : line
  walk.fields.push({ ...slot, scalar, column: walk.columnAt(scalar?.range[0] ?? 0), lastLine })
  if (isNode(node) && node.anchor) walk.anchors.add(node.anchor)
  const report = (type: SyntaxFault['type']) => walk.faults.push({ type, line })
  if (isAlias(node)) {
    if (!walk.anchors.has(node.source)) report('structure')
    return
  }
  if (!node || scalar?.value === null) {
    if (isRequiredMetadata(path) || (slot.isDeclared && schema?.required)) report('missing')
    return
  }
  const shape = isMap(node) ? 'object' : isSeq(node) ? 'array' : 'scalar'
  const wanted = schema?.type === 'object' || schema?.type === 'array' ? schema.type : 'scalar'
  const fitting = schema?.type && shape === wanted ? schema : undefined
  if (schema?.type && !fitting) report('structure')
  if (scalar && fitting && !isFittingScalar(scalar.value, fitting, reference)) report('value')
  if (isMap(node)) visitMap(walk, node, { ...slot, schema: fitting })
  if (!isSeq(node)) return
  for (const [index, item] of node.items.entries()) {
    const start = walk.lineAt(isNode(item) ? (item.range?.[0] ?? 0) : 0)
    const own = { path: [...path, index], line: start, isDeclared: slot.isDeclared }
    visit(walk, item, { ...own, schema: fitting?.items })
  }
}

export const isQuantity = (reference: SchemaNode | undefined): boolean =>
  reference?.$ref?.endsWith('.Quantity') === true

function isFittingScalar(value: unknown, { type, format }: SchemaNode, reference?: SchemaNode) {
  if (isQuantity(reference)) return parseQuantity(String(value)).ok
  if (format === 'int-or-string') return typeof value !== 'boolean'
  return typeof value === (type === 'integer' ? 'number' : type)
}

const isRequiredMetadata = (path: YamlPath) => path.length === 1 && path[0] === 'metadata'

/** The API server requires some fields that its schema doesn't. */
function requiredIn(map: YAMLMap, { path, schema }: FieldSlot): readonly string[] {
  if (isRequiredMetadata(path)) return map.has('generateName') ? [] : ['name']
  const isContainer = typeof path.at(-1) === 'number' && schema?.properties?.imagePullPolicy
  return [...(schema?.required ?? []), ...(isContainer ? ['image'] : [])]
}

function visitMap(walk: Walk, map: YAMLMap, slot: FieldSlot): void {
  const { properties, additionalProperties } = slot.schema ?? {}
  const names = map.items.map(({ key }) => (isScalar(key) ? (key.source ?? '') : undefined))
  const seen = new Set<string | undefined>()
  for (const [index, { key, value }] of map.items.entries()) {
    const name = names[index]
    const line = walk.lineAt(isNode(key) ? (key.range?.[0] ?? 0) : 0)
    const declared = fieldOf(properties, name ?? '') as SchemaNode | undefined
    const isUnknown = properties && !declared && !additionalProperties
    // No key in Kubernetes has a space, but `- a b: c` and `-name: a` are maps for YAML.
    const isMalformed = !name || (slot.schema && /\s|^-/.test(name))
    if (name !== '<<' && (isUnknown || isMalformed)) {
      const absent = Object.keys(properties ?? {}).filter((one) => !map.has(one))
      const isMisspelled = !isMalformed && isUnknown && closestWord(name, absent)
      walk.faults.push({ type: isMisspelled ? 'misspelled' : 'structure', line })
    }
    if (name !== '<<' && seen.has(name)) walk.faults.push({ type: 'repeated', line })
    seen.add(name)
    const other = typeof additionalProperties === 'object' ? additionalProperties : undefined
    const schema = name === '<<' ? undefined : (declared ?? other)
    const path = [...slot.path, name ?? '']
    visit(walk, value, { path, line, isDeclared: declared !== undefined, schema })
  }
  if (!slot.schema || seen.has('<<')) return
  const line = walk.lineAt(map.range?.[0] ?? 0)
  for (const name of requiredIn(map, slot))
    if (!seen.has(name)) walk.faults.push({ type: 'missing', line })
}
