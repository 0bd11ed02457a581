import { structOfKind, type TypeNode } from '#engine/api/schema/schema'

/**
 * Builds a JSON value of a type with every field set. `ancestors` holds the enclosing struct types,
 * so that a recursive type stops at its first repetition.
 */
function fullValue(type: TypeNode, name: string, ancestors: readonly string[]): unknown {
  switch (type.kind) {
    case 'struct': {
      if (ancestors.includes(type.name)) return undefined
      const nestedAncestors = [...ancestors, type.name]
      // In protobuf, a nested object has no `apiVersion` or `kind`.
      const isObject = type.fields.has('metadata') || type.name.endsWith('Options')
      const includedFields = [...type.fields.values()].filter(
        ({ name }) => !(isObject && typeMetaFields.has(name)),
      )
      const fields = includedFields.map((field) => {
        const value = field.enum?.[0] ?? fullValue(field.type, field.name, nestedAncestors)
        return [field.name, value] as const
      })
      return Object.fromEntries(fields.filter(([, value]) => value !== undefined))
    }
    case 'list': {
      const item = fullValue(type.items, name, ancestors)
      return item === undefined ? undefined : [item]
    }
    case 'map': {
      const value = fullValue(type.values, name, ancestors)
      return value === undefined ? undefined : { [`${name}-key`]: value }
    }
    case 'raw':
      return schemalessSamples[type.goName] ?? scalars.raw(name)
    default:
      return scalars[type.kind](name)
  }
}

/** Sample values for the CustomResourceDefinition types whose shape OpenAPI doesn't describe. */
const schemalessSamples: { readonly [type: string]: unknown } = {
  'v1.CustomResourceSubresourceStatus': {},
  'v1.JSONSchemaPropsOrBool': true,
  'v1.JSONSchemaPropsOrArray': [{ type: 'string' }],
  'v1.JSONSchemaPropsOrStringArray': ['a'],
}

const typeMetaFields: ReadonlySet<string> = new Set(['apiVersion', 'kind'])

/**
 * Builds a sample of each scalar type from a field's name. No sample is its type's zero value, and
 * samples differ between fields where possible.
 */
const scalars = {
  string: (name: string): string => `${name.toLowerCase()}-text`,
  bytes: (name: string): string => btoa(name),
  bool: (): boolean => true,
  int32: (name: string): number => -name.length,
  int64: (name: string): number => 2 ** 40 + name.length,
  double: (name: string): number => name.length + 0.5,
  quantity: (name: string): string => `${name.length}m`,
  intOrString: (name: string): string | number => (name.length % 2 ? name.length : `${name}%`),
  time: (name: string): string => `2026-01-01T00:00:${10 + name.length}Z`,
  microTime: (name: string): string => `2026-01-01T00:00:${10 + name.length}.000100Z`,
  duration: (name: string): string => `${name.length}s`,
  raw: (name: string): unknown => ({ [name]: [1, null, { deep: 'é' }] }),
}

interface TypeMeta {
  readonly apiVersion: string
  readonly kind: string
}

/**
 * Builds an object with a value in every field of its kind. Most such objects don't pass
 * validation.
 */
export function everyField({
  apiVersion,
  kind,
}: TypeMeta): TypeMeta & { readonly [key: string]: unknown } {
  const [version = '', group = ''] = apiVersion.split('/').reverse()
  const type = structOfKind(group, version, kind)
  if (type === undefined) throw new Error(`no schema of ${apiVersion} ${kind}`)
  return { ...(fullValue(type, kind, []) as object), apiVersion, kind }
}
