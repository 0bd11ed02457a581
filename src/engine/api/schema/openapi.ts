// The documents that the API server serves at `/openapi/v2` and `/openapi/v3`. Kubernetes builds
// them with kube-openapi.

import { fnv1a32 } from '../../std/hash'
import { API_GROUPS, VERSION_INFO } from '../machinery/discovery'
import { type Descriptions, descriptions } from './descriptions'
import { type GroupVersion, type OpenApiOperation, openApiPathsOf } from './openapi-paths'
import type { DefinitionSchema, PropertySchema } from './openapi-types'
import { definition, definitionNames } from './schema'

/** The OpenAPI 3 document of one group version. */
export interface OpenApiDocument {
  readonly openapi: '3.0.0'
  readonly info: { readonly title: string; readonly version: string }
  readonly paths: { readonly [path: string]: { readonly [method: string]: unknown } }
  readonly components: { readonly schemas: { readonly [name: string]: unknown } }
}

type Definitions = { readonly [name: string]: unknown }

interface SwaggerDocument {
  readonly swagger: '2.0'
  readonly info: OpenApiDocument['info']
  readonly paths: object
  readonly definitions: Definitions
}

/** One served version of one CRD. Several can have the same path. */
export interface CustomGroupVersion extends GroupVersion {
  /** Changes whenever the CRD's spec does. */
  readonly revision: string
  definitions(openApiVersion: 2 | 3): Definitions
}

const INFO = { title: 'Kubernetes', version: VERSION_INFO.gitVersion ?? '' }
const V3_PATH = '/openapi/v3/'
const V2_PREFIX = '#/definitions/'
const V3_PREFIX = '#/components/schemas/'

const GROUP_VERSIONS: readonly GroupVersion[] = API_GROUPS.flatMap((group) =>
  group.versions.map(({ version, resources }) => ({
    path: group.name === '' ? `api/${version}` : `apis/${group.name}/${version}`,
    group: group.name,
    version,
    resources,
  })),
)

/**
 * The index at `/openapi/v3`, with the URL of each group version's document. The hash in a URL
 * changes with the Kubernetes version, and with the CRDs of the group version.
 */
function openApiIndex(custom: readonly CustomGroupVersion[] = []): {
  readonly paths: { readonly [path: string]: { readonly serverRelativeURL: string } }
} {
  return {
    paths: Object.fromEntries(
      [...GROUP_VERSIONS, ...custom].map(({ path }) => {
        const revisions = custom.flatMap((other) => (other.path === path ? [other.revision] : []))
        const content = `${path}@${INFO.version}${revisions}`
        const hash = fnv1a32(content).toString(16).toUpperCase().padStart(8, '0')
        return [path, { serverRelativeURL: `/openapi/v3/${path}?hash=${hash}` }]
      }),
    ),
  }
}

/**
 * The OpenAPI documents, with a given set of API field descriptions filled in. Each document is
 * built on first use.
 */
class OpenApiDocuments {
  readonly #descriptions: Descriptions
  readonly #byGroupVersion = new Map<string, OpenApiDocument>()
  readonly #schemas = new Map<string, unknown>()
  #swagger: SwaggerDocument | undefined

  constructor(source: Descriptions) {
    this.#descriptions = source
  }

  isBuiltFrom(source: Descriptions): boolean {
    return source === this.#descriptions
  }

  get(groupVersion: GroupVersion): OpenApiDocument {
    let document = this.#byGroupVersion.get(groupVersion.path)
    if (document === undefined) {
      document = this.build([groupVersion], {})
      this.#byGroupVersion.set(groupVersion.path, document)
    }
    return document
  }

  /** Builds one OpenAPI 3 document, with the built-in definitions that the others reference. */
  build(parts: readonly GroupVersion[], custom: Definitions): OpenApiDocument {
    const paths = Object.assign({}, ...parts.map((part) => openApiPathsOf(part, V3_PREFIX)))
    const builtIn = referencedDefinitions([paths, custom]).map((name) => [
      name,
      this.#v3Schema(name),
    ])
    const schemas = { ...custom, ...Object.fromEntries(builtIn) }
    return { openapi: '3.0.0', info: INFO, paths, components: { schemas } }
  }

  get swagger(): SwaggerDocument {
    if (this.#swagger !== undefined) return this.#swagger
    const paths = v2Paths(GROUP_VERSIONS)
    const definitions = definitionNames().map((name) => [name, this.#withDescriptions(name)])
    this.#swagger = {
      swagger: '2.0',
      info: INFO,
      paths,
      definitions: Object.fromEntries(definitions),
    }
    return this.#swagger
  }

  #v3Schema(name: string): unknown {
    let schema = this.#schemas.get(name)
    if (schema === undefined) {
      schema = withV3References(this.#withDescriptions(name))
      this.#schemas.set(name, schema)
    }
    return schema
  }

  #withDescriptions(name: string): DefinitionSchema {
    const schema = definition(name)!
    const fieldDescriptions = this.#descriptions[name]
    if (fieldDescriptions === undefined) return schema
    const { '': description } = fieldDescriptions
    const fields = Object.entries(schema.properties ?? {}).map(([field, property]) => {
      const text = fieldDescriptions[field]
      return [field, text === undefined ? property : { description: text, ...property }]
    })
    return {
      ...(description === undefined ? undefined : { description }),
      ...schema,
      ...(schema.properties === undefined
        ? undefined
        : { properties: Object.fromEntries(fields) as DefinitionSchema['properties'] }),
    }
  }
}

/**
 * Caches the OpenAPI documents until the API field descriptions change. Without this cache, each
 * schema request from kubectl takes 30 to 80 ms more CPU time.
 */
let openApiCache: OpenApiDocuments | undefined

function documents(): OpenApiDocuments {
  const source = descriptions()
  if (!openApiCache?.isBuiltFrom(source)) openApiCache = new OpenApiDocuments(source)
  return openApiCache
}

/** The document at `/openapi/v3/<path>`. Undefined if that group version does not exist. */
function openApiDocument(path: string): OpenApiDocument | undefined {
  const found = GROUP_VERSIONS.find((candidate) => candidate.path === path)
  return found && documents().get(found)
}

/** The JSON document at `/openapi/v2`, which covers all kinds. */
export function swaggerDocument(): object {
  return documents().swagger
}

/** The response to a path under `/openapi`. Undefined if there is no such document. */
export function openApiBody(path: string): object | undefined {
  if (path === '/openapi/v3') return openApiIndex()
  if (path === '/openapi/v2') return swaggerDocument()
  return path.startsWith(V3_PATH) ? openApiDocument(path.slice(V3_PATH.length)) : undefined
}

/** The OpenAPI documents of a cluster that has CRDs. Each is built on first use. */
export class OpenApiWithCustomKinds {
  readonly #custom: readonly CustomGroupVersion[]
  readonly #byPath = new Map<string, object>()

  constructor(custom: readonly CustomGroupVersion[]) {
    this.#custom = custom
  }

  /** Like `openApiBody`. */
  body(path: string): object | undefined {
    const body = this.#byPath.get(path) ?? this.#build(path)
    if (body) this.#byPath.set(path, body)
    return body
  }

  #build(path: string): object | undefined {
    const all = this.#custom
    const definitionsOf = (parts: readonly CustomGroupVersion[], version: 2 | 3): Definitions =>
      Object.assign({}, ...parts.map((part) => part.definitions(version)))
    if (path === '/openapi/v3') return openApiIndex(all)
    if (path === '/openapi/v2' && all.length > 0) {
      const { swagger } = documents()
      const paths = { ...swagger.paths, ...v2Paths(all) }
      return {
        ...swagger,
        paths,
        definitions: { ...definitionsOf(all, 2), ...swagger.definitions },
      }
    }
    const isRequested = (part: GroupVersion) => V3_PATH + part.path === path
    const custom = all.filter(isRequested)
    if (custom.length === 0) return openApiBody(path)
    const parts = [...GROUP_VERSIONS.filter(isRequested), ...custom]
    return documents().build(parts, definitionsOf(custom, 3))
  }
}

function v2Paths(groupVersions: readonly GroupVersion[]): object {
  const paths: { [path: string]: unknown } = {}
  for (const groupVersion of groupVersions) {
    for (const [path, item] of Object.entries(openApiPathsOf(groupVersion, V2_PREFIX))) {
      paths[path] = Object.fromEntries(
        Object.entries(item).map(([method, operation]) => [method, v2Operation(operation)]),
      )
    }
  }
  return paths
}

function v2Operation(operation: unknown): unknown {
  if (Array.isArray(operation)) return operation.map(v2Parameter)
  const { parameters = [], requestBody, responses, ...rest } = operation as OpenApiOperation
  const schema = requestBody?.content['application/json']?.schema
  const body = { name: 'body', in: 'body', required: requestBody?.required, schema }
  const v2Responses = Object.entries(responses).map(([code, { description, content }]) => [
    code,
    { description, schema: content?.['application/json']?.schema },
  ])
  return {
    ...rest,
    parameters: [...(schema ? [body] : []), ...parameters.map(v2Parameter)],
    responses: Object.fromEntries(v2Responses),
  }
}

function v2Parameter(parameter: { readonly schema: object }): object {
  const { schema, ...rest } = parameter
  return { ...rest, ...schema }
}

/** The sorted names of all definitions that a value references, directly or transitively. */
function referencedDefinitions(paths: unknown): string[] {
  const found = new Set<string>()
  const visit = (value: unknown): void => {
    if (typeof value !== 'object' || value === null) return
    for (const [key, item] of Object.entries(value)) {
      if (key !== '$ref' || typeof item !== 'string') {
        visit(item)
        continue
      }
      const name = item.slice(item.lastIndexOf('/') + 1)
      const schema = found.has(name) ? undefined : definition(name)
      if (schema === undefined) continue
      found.add(name)
      visit(schema)
    }
  }
  visit(paths)
  return [...found].sort()
}

function withV3References(schema: DefinitionSchema): unknown {
  if (schema.properties === undefined) return schema
  return {
    ...schema,
    properties: Object.fromEntries(
      Object.entries(schema.properties).map(([name, property]) => [name, v3Property(property)]),
    ),
  }
}

/**
 * Converts a property to OpenAPI 3. That version ignores the siblings of `$ref`, so a reference
 * that has siblings is wrapped in `allOf`.
 */
function v3Property(property: PropertySchema): PropertySchema {
  const { $ref, items, additionalProperties, ...rest } = property
  const reference = $ref && { $ref: V3_PREFIX + $ref.slice(V2_PREFIX.length) }
  const isAlone = Object.keys(rest).length === 0
  return {
    ...rest,
    ...(reference && (isAlone ? reference : { allOf: [reference] })),
    ...(items === undefined ? undefined : { items: v3Property(items) }),
    ...(additionalProperties === undefined
      ? undefined
      : { additionalProperties: v3Property(additionalProperties) }),
  }
}
