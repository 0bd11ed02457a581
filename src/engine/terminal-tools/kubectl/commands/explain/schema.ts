// Fetches and navigates the OpenAPI v3 schemas for `kubectl explain`, as
// k8s.io/kubectl/pkg/explain/v2 does.

import { groupVersionOf, type ResourceVersionInfo } from '../../../../client/discovery'
import type { Task } from '../../../../sim/task'
import { CliFailure } from '../../../cobra/failure'
import type { Call } from '../../call'

/** The parts of an OpenAPI v3 schema that `kubectl explain` reads. */
export interface ExplainSchema {
  readonly $ref?: string
  readonly allOf?: readonly ExplainSchema[]
  readonly type?: string
  readonly description?: string
  readonly enum?: readonly (string | null)[]
  readonly required?: readonly string[]
  readonly properties?: { readonly [name: string]: ExplainSchema }
  readonly items?: ExplainSchema
  readonly additionalProperties?: ExplainSchema | boolean
  readonly 'x-kubernetes-group-version-kind'?: readonly {
    readonly group: string
    readonly version: string
    readonly kind: string
  }[]
}

interface OpenApiIndex {
  readonly paths: { readonly [path: string]: { readonly serverRelativeURL: string } }
}

interface OpenApiDocument {
  readonly components?: { readonly schemas?: { readonly [name: string]: ExplainSchema } }
}

/** All OpenAPI schemas of one API group and version. */
export class Schemas {
  readonly #all: { readonly [name: string]: ExplainSchema }

  constructor(all: { readonly [name: string]: ExplainSchema }) {
    this.#all = all
  }

  ofKind({ group, version, kind }: ResourceVersionInfo): ExplainSchema {
    const found = Object.values(this.#all).find((schema) =>
      schema['x-kubernetes-group-version-kind']?.some(
        (item) => item.group === group && item.version === version && item.kind === kind,
      ),
    )
    if (found) return found
    throw new CliFailure(`GVR (${group}/${version}, Resource=${kind}) not found in OpenAPI schema`)
  }

  /**
   * Resolves a `$ref`, including one that is wrapped in a single-element `allOf`. A schema with
   * neither is returned unchanged.
   */
  resolve(schema: ExplainSchema): ExplainSchema {
    const inner = schema.$ref ? schema : schema.allOf?.[0]
    if (!inner) return schema
    const name = refName(inner)
    return name === undefined ? inner : (this.#all[name] ?? {})
  }

  /**
   * Returns the type name that `explain` prints for a schema, such as `PodSpec`, `[]string` or
   * `map[string]string`.
   */
  typeOf(schema: ExplainSchema): string {
    const target = schema.$ref ? schema : (schema.allOf?.[0] ?? schema)
    const name = refName(target)
    if (name !== undefined) {
      const found = this.#all[name]
      const isNamed = found?.type === undefined || found.type === 'object'
      return isNamed ? (name.split('.').at(-1) as string) : (found.type as string)
    }
    if (schema.type === 'array') return `[]${this.typeOf(schema.items ?? {})}`
    const { additionalProperties: values } = schema
    if (values && typeof values === 'object') return `map[string]${this.typeOf(values)}`
    return schema.type === undefined || schema.type === 'object' ? 'Object' : schema.type
  }

  /**
   * Follows references, array items and map values down to the schema that declares a value's
   * fields.
   */
  elementOf(schema: ExplainSchema): ExplainSchema {
    const found = this.resolve(schema)
    if (found.items) return this.elementOf(found.items)
    const { additionalProperties: values } = found
    return values && typeof values === 'object' ? this.elementOf(values) : found
  }

  /**
   * Returns the descriptions of a field, of its type and of its element type, outermost first. A
   * missing description is `''`.
   */
  descriptionsOf(schema: ExplainSchema): readonly string[] {
    const { description = '', $ref, allOf = [], items, additionalProperties: values } = schema
    const inner = $ref ? this.resolve(schema) : (allOf[0] ?? items ?? values)
    const ownDescriptions = $ref && allOf.length === 0 ? [] : [description]
    return typeof inner === 'object'
      ? [...ownDescriptions, ...this.descriptionsOf(inner)]
      : ownDescriptions
  }
}

const refName = ({ $ref }: ExplainSchema) => $ref?.slice($ref.lastIndexOf('/') + 1)

export function* fetchSchemas(call: Call, resource: ResourceVersionInfo): Task<Schemas> {
  const { client } = call
  const { paths } = yield* client.request<OpenApiIndex>({ method: 'GET', path: '/openapi/v3' })
  const name = `${resource.group ? 'apis' : 'api'}/${groupVersionOf(resource)}`
  const url = paths[name]?.serverRelativeURL
  if (url === undefined) {
    throw new CliFailure(
      `couldn't find resource for "${resource.group}/${resource.version}, Resource=${resource.resource}"`,
    )
  }
  const [path = '', query = ''] = url.split('?')
  const document = yield* client.request<OpenApiDocument>({
    method: 'GET',
    path,
    query: Object.fromEntries(query.split('&').map((part) => part.split('=') as [string, string])),
  })
  return new Schemas(document.components?.schemas ?? {})
}
