// The OpenAPI definitions of the built-in types, and the Go types compiled from them for decoding,
// patching and server-side apply.
import schemaData from '../data/schema.json'
import { EMBEDDED, NAMED_TYPES } from './go-types'
import type { DefinitionSchema, PropertySchema } from './openapi-types'
import { APIREGISTRATION_DEFINITIONS } from './schema-apiregistration'

type Definitions = { readonly [name: string]: DefinitionSchema | undefined }

const { definitions } = schemaData as unknown as { readonly definitions: Definitions }

/**
 * The schema of a built-in type by its OpenAPI name, such as `io.k8s.api.core.v1.Pod`. Undefined if
 * there is no such type.
 */
export const definition = (name: string): DefinitionSchema | undefined =>
  definitions[name] ?? APIREGISTRATION_DEFINITIONS[name]

export const definitionNames = (): readonly string[] => [
  ...Object.keys(definitions),
  ...Object.keys(APIREGISTRATION_DEFINITIONS),
]

type ScalarKind =
  | 'string'
  | 'int32'
  | 'int64'
  | 'double'
  | 'bool'
  | 'bytes'
  | 'quantity'
  | 'intOrString'
  | 'time'
  | 'microTime'
  | 'duration'
  | 'raw'

/** A Go type. `goName` is its name in error messages: `v1.Container`, `[]string`, `int32`. */
export type TypeNode = StructType | ListType | MapType | ScalarType

export interface ScalarType {
  readonly kind: ScalarKind
  readonly goName: string
}

export interface ListType {
  readonly kind: 'list'
  readonly goName: string
  readonly items: TypeNode
}

export interface MapType {
  readonly kind: 'map'
  readonly goName: string
  readonly values: TypeNode
}

export interface StructType {
  readonly kind: 'struct'
  /** The struct's name in Go's error messages, such as `v1.Container`. */
  readonly goName: string
  /** The last three parts of the struct's OpenAPI name, such as `core.v1.Container`. */
  readonly name: string
  /**
   * The struct's fields by JSON name. Compiled lazily, because types reference each other in
   * cycles.
   */
  readonly fields: ReadonlyMap<string, FieldNode>
  /** Describes every field outside `fields`. Defined only for the objects of a custom resource. */
  readonly otherFields?: FieldNode
}

export interface FieldNode {
  readonly name: string
  readonly type: TypeNode
  /**
   * The Go name of the embedded struct that declares this field, for error messages. Undefined if
   * the field is not embedded.
   */
  readonly embedded: string | undefined
  readonly required: boolean
  readonly enum: readonly string[] | undefined
  /** The field's default value, used when the field is a key of a list item and is absent. */
  readonly default: unknown
  readonly listType: 'map' | 'set' | 'atomic' | undefined
  readonly listMapKeys: readonly string[] | undefined
  /** True if server-side apply treats this map or struct as a single value. */
  readonly isAtomic: boolean
  readonly patchMergeKey: string | undefined
  readonly patchStrategies: readonly string[]
}

const SCALARS: { readonly [definition: string]: ScalarType } = {
  'api.resource.Quantity': { kind: 'quantity', goName: 'resource.Quantity' },
  'util.intstr.IntOrString': { kind: 'intOrString', goName: 'intstr.IntOrString' },
  'meta.v1.Time': { kind: 'time', goName: 'v1.Time' },
  'meta.v1.MicroTime': { kind: 'microTime', goName: 'v1.MicroTime' },
  'meta.v1.Duration': { kind: 'duration', goName: 'v1.Duration' },
}

const STRING: ScalarType = { kind: 'string', goName: 'string' }
const BYTES: ScalarType = { kind: 'bytes', goName: '[]uint8' }
const BOOL: ScalarType = { kind: 'bool', goName: 'bool' }
const INT32: ScalarType = { kind: 'int32', goName: 'int32' }
const INT64: ScalarType = { kind: 'int64', goName: 'int64' }
const DOUBLE: ScalarType = { kind: 'double', goName: 'float64' }

/** The one shared `TypeNode` of each OpenAPI definition, by name. `typeOf` adds it on first use. */
const typesByName = new Map<string, TypeNode>()

/**
 * Shortens an OpenAPI name to its last three parts: `io.k8s.api.core.v1.Pod` becomes `core.v1.Pod`.
 */
export function shortName(definition: string): string {
  return definition.split('.').slice(-3).join('.')
}

/** The compiled type for an OpenAPI name. Throws if there is no such definition. */
export function typeOf(openApiName: string): TypeNode {
  const known = typesByName.get(openApiName)
  if (known !== undefined) return known
  const schema = definition(openApiName)
  if (schema === undefined) throw new Error(`no definition ${openApiName}`)
  const name = shortName(openApiName)
  const scalar = SCALARS[name]
  const goName = name.slice(name.indexOf('.') + 1)
  const type: TypeNode =
    scalar ?? (schema.properties === undefined ? { kind: 'raw', goName } : new Struct(name, schema))
  typesByName.set(openApiName, type)
  return type
}

class Struct implements StructType {
  readonly kind = 'struct'
  readonly name: string
  readonly goName: string
  readonly #schema: DefinitionSchema
  #fields: ReadonlyMap<string, FieldNode> | undefined

  constructor(name: string, schema: DefinitionSchema) {
    this.name = name
    this.goName = name.slice(name.indexOf('.') + 1)
    this.#schema = schema
  }

  get fields(): ReadonlyMap<string, FieldNode> {
    this.#fields ??= compileFields(this.name, this.#schema)
    return this.#fields
  }
}

function compileFields(struct: string, schema: DefinitionSchema): ReadonlyMap<string, FieldNode> {
  const required = new Set(schema.required ?? [])
  const embedded = EMBEDDED[struct]
  const fields = new Map<string, FieldNode>()
  for (const [name, property] of Object.entries(schema.properties ?? {})) {
    const type = propertyType(property, packageOf(struct), NAMED_TYPES[struct]?.[name])
    fields.set(name, {
      name,
      type,
      embedded: embedded !== undefined && !embedded.own.has(name) ? embedded.goName : undefined,
      required: required.has(name),
      enum: property.enum,
      default: property.default,
      listType: property['x-kubernetes-list-type'],
      listMapKeys: property['x-kubernetes-list-map-keys'],
      isAtomic: property['x-kubernetes-map-type'] === 'atomic' || isAtomicType(property),
      patchMergeKey: property['x-kubernetes-patch-merge-key'],
      patchStrategies: property['x-kubernetes-patch-strategy']?.split(',') ?? [],
    })
  }
  return fields
}

function isAtomicType(property: PropertySchema): boolean {
  if (property.$ref === undefined) return false
  return definition(definitionOf(property.$ref))?.['x-kubernetes-map-type'] === 'atomic'
}

function definitionOf(reference: string): string {
  return reference.slice('#/definitions/'.length)
}

function packageOf(struct: string): string {
  return struct.split('.')[1] ?? ''
}

function propertyType(property: PropertySchema, version: string, named?: string): TypeNode {
  if (property.$ref !== undefined) return typeOf(definitionOf(property.$ref))
  const isNamedList = named?.startsWith('[]') ?? false
  if (property.type === 'array') {
    const items = propertyType(
      property.items ?? {},
      version,
      isNamedList ? named?.slice(2) : undefined,
    )
    return { kind: 'list', goName: `[]${items.goName}`, items }
  }
  const goName = named === undefined || isNamedList ? undefined : qualify(named, version)
  if (property.type === 'object') {
    const valueSchema = property.additionalProperties
    if (valueSchema === undefined)
      return { kind: 'raw', goName: goName ?? 'map[string]interface {}' }
    const values = propertyType(valueSchema, version)
    return { kind: 'map', goName: goName ?? `map[string]${values.goName}`, values }
  }
  if (property.type === 'string') {
    if (property.format === 'byte') return BYTES
    return goName === undefined ? STRING : { kind: 'string', goName }
  }
  if (property.type === 'boolean') return BOOL
  if (property.type === 'number') return DOUBLE
  if (property.type === 'integer') return property.format === 'int64' ? INT64 : INT32
  return { kind: 'raw', goName: 'interface {}' }
}

function qualify(named: string, version: string): string {
  return named.includes('.') ? named : `${version}.${named}`
}

/**
 * The OpenAPI packages of the groups that have types outside `io.k8s.api`. Other groups use their
 * first label: `rbac.authorization.k8s.io` is in `io.k8s.api.rbac`.
 */
const otherPackages: { readonly [group: string]: string } = {
  '': 'apimachinery.pkg.apis.meta',
  'apiextensions.k8s.io': 'apiextensions-apiserver.pkg.apis.apiextensions',
  'apiregistration.k8s.io': 'kube-aggregator.pkg.apis.apiregistration',
  'gateway.networking.k8s.io': 'networking.gateway',
}

/** The OpenAPI name of a kind. Undefined if the kind is not built in. */
export function definitionOfKind(group: string, version: string, kind: string): string | undefined {
  const [first] = group.split('.')
  const packages = [`api.${first || 'core'}`, otherPackages[group]]
  const names = packages.map((name) => `io.k8s.${name}.${version}.${kind}`)
  return names.find((name) => {
    const kinds = definition(name)?.['x-kubernetes-group-version-kind'] ?? []
    return kinds.length === 1 && kinds[0]?.group === group
  })
}

interface KnownKind {
  readonly group: string
  readonly version: string
  readonly type: StructType
}

/**
 * Caches the Go struct type of each built-in kind, which every write looks up. Keyed by kind name,
 * so the schema bounds its size. See `structRulesCache` in go-shape.ts for the measured gain of
 * both caches.
 */
const kindStructCache = new Map<string, KnownKind[]>()

/** The struct type of a kind. Undefined if the kind is not built in. */
export function structOfKind(group: string, version: string, kind: string): StructType | undefined {
  const versions = kindStructCache.get(kind) ?? []
  for (const cached of versions) {
    if (cached.group === group && cached.version === version) return cached.type
  }
  const name = definitionOfKind(group, version, kind)
  const type = name === undefined ? undefined : typeOf(name)
  if (type?.kind !== 'struct') return undefined
  kindStructCache.set(kind, [...versions, { group, version, type }])
  return type
}

/** A field of a `configStruct`: a Go type, the name of a scalar, or `[item]` for a list. */
type ConfigField = TypeNode | ScalarKind | readonly [ConfigField]

/**
 * Describes a struct of a component's configuration file, which OpenAPI lacks, for `decodeValue`.
 * `goName` has the package, as in `v1.Plugin`.
 */
export function configStruct(
  goName: string,
  types: { readonly [field: string]: ConfigField },
): StructType {
  const properties = Object.fromEntries(Object.keys(types).map((name) => [name, {}]))
  const fields = new Map<string, FieldNode>()
  for (const [name, field] of compileFields(goName, { properties })) {
    fields.set(name, { ...field, type: configFieldType(types[name] as ConfigField) })
  }
  return { kind: 'struct', goName, name: goName, fields }
}

function configFieldType(field: ConfigField): TypeNode {
  if (typeof field === 'string') return field === 'double' ? DOUBLE : { kind: field, goName: field }
  if ('kind' in field) return field
  const items = configFieldType(field[0])
  return { kind: 'list', goName: `[]${items.goName}`, items }
}
