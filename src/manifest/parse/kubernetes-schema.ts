/** The parts of an OpenAPI definition that patching and completion use. */
export interface SchemaNode {
  readonly type?: string
  readonly $ref?: string
  readonly format?: string
  readonly enum?: readonly string[]
  readonly properties?: { readonly [name: string]: SchemaNode }
  readonly required?: readonly string[]
  readonly items?: SchemaNode
  readonly additionalProperties?: SchemaNode | boolean
  readonly 'x-kubernetes-patch-strategy'?: string
  readonly 'x-kubernetes-patch-merge-key'?: string
  readonly 'x-kubernetes-preserve-unknown-fields'?: boolean
  readonly 'x-kubernetes-int-or-string'?: boolean
  readonly 'x-kubernetes-embedded-resource'?: boolean
  readonly 'x-kubernetes-group-version-kind'?: readonly {
    readonly group: string
    readonly version: string
    readonly kind: string
  }[]
}

export interface SchemaData {
  readonly definitions: { readonly [name: string]: SchemaNode }
}

/** Loads the Kubernetes OpenAPI schema lazily, as a separate chunk. */
export async function loadSchema(): Promise<SchemaData> {
  const module: unknown = await import('../../engine/api/data/schema.json')
  return (module as { default: SchemaData }).default
}

/** Resolves a node's `$ref` to its definition. A node without one is returned unchanged. */
export function resolveNode(
  schema: SchemaData,
  node: SchemaNode | undefined,
): SchemaNode | undefined {
  const name = node?.$ref?.slice('#/definitions/'.length)
  return name === undefined ? node : schema.definitions[name]
}

export function definitionOf(
  schema: SchemaData,
  apiVersion: string,
  kind: string,
): SchemaNode | undefined {
  const slash = apiVersion.indexOf('/')
  const group = slash < 0 ? '' : apiVersion.slice(0, slash)
  const version = apiVersion.slice(slash + 1)
  return Object.values(schema.definitions).find((definition) =>
    definition['x-kubernetes-group-version-kind']?.some(
      (gvk) => gvk.group === group && gvk.version === version && gvk.kind === kind,
    ),
  )
}

/** Every `apiVersion` in which a kind exists. */
export function versionsOf(schema: SchemaData, kind: string): readonly string[] {
  return Object.values(schema.definitions)
    .filter(({ properties }) => properties?.metadata)
    .flatMap((definition) => definition['x-kubernetes-group-version-kind'] ?? [])
    .filter((gvk) => gvk.kind === kind)
    .map(({ group, version }) => (group === '' ? version : `${group}/${version}`))
}
