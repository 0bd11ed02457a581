// Derives OpenAPI definitions from Go types, like kube-openapi's `openapi-gen`. Kubernetes' own
// swagger.json has no enums or defaults, and loses the order of the fields.
import type { GoField, GoType } from './go-package'

type Types = ReadonlyMap<string, GoType>

const meta = 'k8s.io/apimachinery/pkg/apis/meta/v1'
const stableType =
  /^k8s\.io\/(api\/(?!admission\/|apidiscovery\/)\w+|.*\/(meta|apiextensions))\/v\d+\./
const primitives: { readonly [type: string]: object } = {
  string: { type: 'string' },
  bool: { type: 'boolean' },
  int32: { type: 'integer', format: 'int32' },
  int64: { type: 'integer', format: 'int64' },
  float64: { type: 'number', format: 'double' },
  '[]byte': { type: 'string', format: 'byte' },
  'interface{}': { type: 'object' },
  'k8s.io/apimachinery/pkg/types.UID': { type: 'string' },
}
/** The structs that have their own `MarshalJSON`. */
const marshalers: { readonly [type: string]: object } = {
  [`${meta}.Duration`]: { type: 'string' },
  [`${meta}.MicroTime`]: { type: 'string', format: 'date-time' },
  [`${meta}.Time`]: { type: 'string', format: 'date-time' },
  'k8s.io/apimachinery/pkg/api/resource.Quantity': { type: 'string' },
  'k8s.io/apimachinery/pkg/runtime.RawExtension': { type: 'object' },
  'k8s.io/apimachinery/pkg/util/intstr.IntOrString': { type: 'string', format: 'int-or-string' },
}

const definitionName = (type: string) => type.replace('k8s.io', 'io.k8s').replaceAll('/', '.')

/** Returns the definitions of the stable API versions, by name. */
export function buildDefinitions(types: Types): [string, object][] {
  return [...types]
    .filter(
      ([name, type]) => marshalers[name] || (stableType.test(name) && type.underlying === 'struct'),
    )
    .map(([name]) => [definitionName(name), marshalers[name] ?? structSchema(name, types)])
}

function lookUp(name: string, types: Types): GoType {
  const type = types.get(name)
  if (!type)
    throw new Error(`unknown Go type ${name}: add it to primitives in ${import.meta.filename}`)
  return type
}

function jsonFields(name: string, types: Types): readonly GoField[] {
  return lookUp(name, types)
    .fields.filter(({ jsonName }) => jsonName !== undefined && jsonName !== '-')
    .flatMap((field) => (field.jsonName === '' ? jsonFields(field.type, types) : field))
}

function structSchema(name: string, types: Types): object {
  const { markers, group } = lookUp(name, types)
  const fields = jsonFields(name, types)
  const properties = Object.fromEntries(
    fields.map((one) => [one.jsonName, fieldSchema(one, types)]),
  )
  const required = fields
    .filter(({ markers, omitsEmpty }) => markers.required || !(markers.optional || omitsEmpty))
    .map(({ jsonName }) => jsonName)
  const [version, kind] = name.split(/[/.]/).slice(-2)
  const isKind = properties.kind && properties.metadata && !name.startsWith(meta)
  return {
    properties: fields.length > 0 ? properties : undefined,
    required: required.length > 0 ? required.sort() : undefined,
    type: 'object',
    'x-kubernetes-group-version-kind': isKind ? [{ group, kind, version }] : undefined,
    'x-kubernetes-map-type': markers.structType?.[0],
  }
}

function fieldSchema({ type, markers, tags }: GoField, types: Types): object {
  const defaultJson = markers.default?.[0]?.replace(/^ref\((.*)\)/, (_, name) =>
    constantJson(name, types),
  )
  return {
    ...typeSchema(type, types),
    default: defaultJson && JSON.parse(defaultJson),
    'x-kubernetes-list-type': markers.listType?.[0],
    'x-kubernetes-list-map-keys': markers.listMapKey,
    'x-kubernetes-map-type': (markers.mapType ?? markers.structType)?.[0],
    'x-kubernetes-patch-merge-key': tags.patchMergeKey,
    'x-kubernetes-patch-strategy': tags.patchStrategy,
  }
}

function typeSchema(name: string, types: Types): object {
  if (primitives[name]) return primitives[name]
  const [, prefix, element = ''] = /^(\*|\[\]|map\[.*?\])(.*)/.exec(name) ?? []
  if (prefix === '*') return typeSchema(element, types)
  if (prefix === '[]') return { type: 'array', items: typeSchema(element, types) }
  if (prefix) return { type: 'object', additionalProperties: typeSchema(element, types) }
  const { underlying, markers, constants } = lookUp(name, types)
  if (underlying === 'struct') return { $ref: `#/definitions/${definitionName(name)}` }
  if (!markers.enum) return typeSchema(underlying, types)
  const values = Object.values(constants).map((value) => JSON.parse(constantJson(value, types)))
  return { ...typeSchema(underlying, types), enum: [...new Set(values)].sort() }
}

/** Evaluates a quoted string or a constant's name, which must mean the same in all packages. */
function constantJson(expression: string, types: Types): string {
  if (expression.startsWith('"')) return expression
  const [value, other] = new Set(
    [...types.values()].flatMap((type) => type.constants[expression] ?? []),
  )
  if (!value?.startsWith('"') || other)
    throw new Error(`cannot evaluate the Go constant ${expression}`)
  return value
}
