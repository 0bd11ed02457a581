// Reads the patch strategies for `kubectl apply` from the API server's OpenAPI documents. kubectl's
// `gvkSupportsPatchOpenAPIV3` and apimachinery's `PatchMetaFromOpenAPIV3`.

import type { ResourceRef } from '#engine/api/object'
import { STRATEGIC_MERGE_PATCH } from '#engine/api/patch/patch'
import type { DefinitionSchema, GroupVersionKind } from '#engine/api/schema/openapi-types'
import type { FieldNode, TypeNode } from '#engine/api/schema/schema'
import type { ApiRequest, ApiResponse } from '#engine/client/request'

type Schemas = { readonly [name: string]: DefinitionSchema }

interface OpenApiDocument {
  readonly paths?: { readonly [path: string]: { readonly patch?: PatchOperation } }
  readonly components?: { readonly schemas?: Schemas }
}

interface PatchOperation {
  readonly 'x-kubernetes-group-version-kind'?: GroupVersionKind
  readonly requestBody?: { readonly content?: { readonly [mediaType: string]: unknown } }
}

/**
 * Returns a function that resolves with a kind's schema for a strategic merge patch, or with
 * undefined if the kind takes none, as custom resources don't. It falls back to `builtIn` if the
 * API server doesn't describe the kind, and fetches each group version's document once.
 */
export function patchSchemaReader(
  send: (request: ApiRequest) => Promise<ApiResponse>,
): (resource: ResourceRef, builtIn: TypeNode | undefined) => Promise<TypeNode | undefined> {
  const documents = new Map<string, ApiResponse>()
  return async (resource, builtIn) => {
    const { group, version } = resource
    const path = `/openapi/v3/${group === '' ? 'api' : `apis/${group}`}/${version}`
    const response = documents.get(path) ?? (await send({ method: 'GET', path }))
    documents.set(path, response)
    if (response.status !== 200) return builtIn
    const { paths = {}, components } = (response.body ?? {}) as OpenApiDocument
    const isKind = (other: GroupVersionKind | undefined) =>
      other?.group === group && other.version === version && other.kind === resource.kind
    const operation = Object.values(paths)
      .map(({ patch }) => patch)
      .find((patch) => isKind(patch?.['x-kubernetes-group-version-kind']))
    if (!operation) return builtIn
    if (!operation.requestBody?.content?.[STRATEGIC_MERGE_PATCH]) return undefined
    const schemas = components?.schemas ?? {}
    const schema = Object.values(schemas).find((candidate) =>
      candidate['x-kubernetes-group-version-kind']?.some(isKind),
    )
    return schema ? compileType(schema, schemas) : builtIn
  }
}

/** Compiles as much of a schema as a patch needs: its structure, merge keys and strategies. */
function compileType(schema: DefinitionSchema, schemas: Schemas): TypeNode {
  const reference = schema.$ref ?? schema.allOf?.[0]?.$ref
  const name = reference?.slice(reference.lastIndexOf('/') + 1) ?? ''
  const { items, properties, additionalProperties: values } = schemas[name] ?? schema
  if (items) return { kind: 'list', goName: name, items: compileType(items, schemas) }
  if (!properties && values)
    return { kind: 'map', goName: name, values: compileType(values, schemas) }
  if (!properties) return { kind: 'raw', goName: name }
  let fields: ReadonlyMap<string, FieldNode> | undefined
  return {
    kind: 'struct',
    name,
    goName: name,
    // Lazy, because schemas reference each other in cycles.
    get fields() {
      fields ??= new Map(
        Object.entries(properties).map(([key, field]) => [key, compileField(key, field, schemas)]),
      )
      return fields
    },
  }
}

function compileField(name: string, schema: DefinitionSchema, schemas: Schemas): FieldNode {
  return {
    name,
    type: compileType(schema, schemas),
    patchMergeKey: schema['x-kubernetes-patch-merge-key'],
    patchStrategies: schema['x-kubernetes-patch-strategy']?.split(',') ?? [],
    embedded: undefined,
    required: false,
    enum: undefined,
    default: undefined,
    listType: undefined,
    listMapKeys: undefined,
    isAtomic: false,
  }
}
