// Builds the `paths` section of the OpenAPI documents from discovery data.
import type { ApiResource } from '../machinery/discovery'
import { definitionOfKind } from './schema'

interface OpenApiParameter {
  readonly name: string
  readonly in: 'query' | 'path'
  readonly required?: boolean
  readonly description?: string
  readonly schema: { readonly type: string; readonly uniqueItems?: boolean }
}

interface Content {
  readonly [mediaType: string]: { readonly schema: { readonly $ref?: string } }
}

export interface OpenApiOperation {
  readonly operationId: string
  readonly tags: readonly string[]
  readonly parameters?: readonly OpenApiParameter[]
  readonly requestBody?: { readonly required: boolean; readonly content: Content }
  readonly responses: {
    readonly [code: string]: { readonly description: string; readonly content?: Content }
  }
  readonly 'x-kubernetes-action': string
  readonly 'x-kubernetes-group-version-kind': {
    readonly group: string
    readonly version: string
    readonly kind: string
  }
}

type PathItem = { readonly [method: string]: OpenApiOperation | readonly OpenApiParameter[] }

export interface GroupVersion {
  /** The path of the group version, such as `api/v1` or `apis/apps/v1`. */
  readonly path: string
  readonly group: string
  readonly version: string
  readonly resources: readonly ApiResource[]
  /** The definition names of a custom kind and of its list. Undefined for built-in kinds. */
  readonly custom?: { readonly object: string; readonly list: string }
}

function queryParameter(name: string, type = 'string'): OpenApiParameter {
  return { name, in: 'query', schema: { type, uniqueItems: true } }
}

function pathParameter(name: string, description: string): OpenApiParameter {
  return { name, in: 'path', required: true, description, schema: { type: 'string' } }
}

const NAME_PARAMETER = pathParameter('name', 'The name of the object.')
const NAMESPACE_PARAMETER = pathParameter('namespace', 'The namespace of the object.')

const WRITE_PARAMETERS = [
  queryParameter('dryRun'),
  queryParameter('fieldManager'),
  queryParameter('fieldValidation'),
]
const LIST_PARAMETERS = [
  queryParameter('allowWatchBookmarks', 'boolean'),
  queryParameter('continue'),
  queryParameter('fieldSelector'),
  queryParameter('labelSelector'),
  queryParameter('limit', 'integer'),
  queryParameter('resourceVersion'),
  queryParameter('resourceVersionMatch'),
  queryParameter('sendInitialEvents', 'boolean'),
  queryParameter('timeoutSeconds', 'integer'),
  queryParameter('watch', 'boolean'),
]
const DELETE_PARAMETERS = [
  queryParameter('dryRun'),
  queryParameter('gracePeriodSeconds', 'integer'),
  queryParameter('orphanDependents', 'boolean'),
  queryParameter('propagationPolicy'),
]

interface Verb {
  readonly verb: string
  readonly method: string
  /** The value of the operation's `x-kubernetes-action` extension. */
  readonly action: string
  readonly parameters: readonly OpenApiParameter[]
  readonly onCollection: boolean
}

const VERBS: readonly Verb[] = [
  { verb: 'list', method: 'get', action: 'list', parameters: LIST_PARAMETERS, onCollection: true },
  {
    verb: 'create',
    method: 'post',
    action: 'post',
    parameters: WRITE_PARAMETERS,
    onCollection: true,
  },
  {
    verb: 'deletecollection',
    method: 'delete',
    action: 'deletecollection',
    parameters: [...DELETE_PARAMETERS, ...LIST_PARAMETERS],
    onCollection: true,
  },
  { verb: 'get', method: 'get', action: 'get', parameters: [], onCollection: false },
  {
    verb: 'update',
    method: 'put',
    action: 'put',
    parameters: WRITE_PARAMETERS,
    onCollection: false,
  },
  {
    verb: 'patch',
    method: 'patch',
    action: 'patch',
    parameters: [...WRITE_PARAMETERS, queryParameter('force', 'boolean')],
    onCollection: false,
  },
  {
    verb: 'delete',
    method: 'delete',
    action: 'delete',
    parameters: DELETE_PARAMETERS,
    onCollection: false,
  },
]

const CUSTOM_PATCH_TYPES = [
  'application/apply-patch+yaml',
  'application/json-patch+json',
  'application/merge-patch+json',
]
const PATCH_TYPES = [...CUSTOM_PATCH_TYPES, 'application/strategic-merge-patch+json']

/** The OpenAPI paths of one group version. `prefix` is prepended to definition names in `$ref`. */
export function openApiPathsOf(
  version: GroupVersion,
  prefix: string,
): { readonly [path: string]: PathItem } {
  const paths: { [path: string]: PathItem } = {}
  for (const resource of version.resources) {
    const scope = resource.namespaced ? '/namespaces/{namespace}' : ''
    const shared = resource.namespaced ? [NAMESPACE_PARAMETER] : []
    const collection = `/${version.path}${scope}/${resource.name}`
    const add = (path: string, target: ApiResource, onCollection: boolean): void => {
      const item: { [method: string]: OpenApiOperation | readonly OpenApiParameter[] } = {}
      for (const verb of VERBS) {
        if (verb.onCollection !== onCollection || !target.verbs.includes(verb.verb)) continue
        item[verb.method] = operation(version, target, verb, { path, prefix })
      }
      if (Object.keys(item).length === 0) return
      const parameters = onCollection ? shared : [...shared, NAME_PARAMETER]
      if (parameters.length > 0) item.parameters = parameters
      paths[path] = item
    }
    add(collection, resource, true)
    add(`${collection}/{name}`, resource, false)
    for (const sub of resource.subresources ?? []) {
      const path = `${collection}/{name}/${sub.name}`
      add(path, sub, false)
      if (sub.verbs.includes('create')) addCreateOperation(paths, version, sub, { path, prefix })
    }
    if (resource.namespaced && resource.verbs.includes('list')) {
      const path = `/${version.path}/${resource.name}`
      paths[path] = { get: operation(version, resource, VERBS[0]!, { path, prefix }) }
    }
  }
  return paths
}

/** Adds the POST operation of a subresource, such as a binding, an eviction or a token. */
function addCreateOperation(
  paths: { [path: string]: PathItem },
  version: GroupVersion,
  sub: ApiResource,
  location: { readonly path: string; readonly prefix: string },
): void {
  const parameters = sub.namespaced ? [NAMESPACE_PARAMETER, NAME_PARAMETER] : [NAME_PARAMETER]
  paths[location.path] = {
    ...paths[location.path],
    post: operation(version, sub, VERBS[1]!, location),
    parameters,
  }
}

function operation(
  version: GroupVersion,
  resource: ApiResource,
  verb: Verb,
  location: { readonly path: string; readonly prefix: string },
): OpenApiOperation {
  const gvk = {
    group: resource.group ?? version.group,
    version: resource.version ?? version.version,
    kind: resource.kind,
  }
  const kind = verb.verb === 'list' ? `${gvk.kind}List` : gvk.kind
  const { custom } = version
  const definition =
    definitionOfKind(gvk.group, gvk.version, kind) ??
    custom?.[verb.verb === 'list' ? 'list' : 'object']
  const patchTypes = custom ? CUSTOM_PATCH_TYPES : PATCH_TYPES
  const json = (name: string | undefined): Content => ({
    'application/json': { schema: name === undefined ? {} : { $ref: location.prefix + name } },
  })
  const body =
    verb.verb === 'patch'
      ? Object.fromEntries(patchTypes.map((type) => [type, { schema: {} }]))
      : verb.method === 'delete'
        ? json('io.k8s.apimachinery.pkg.apis.meta.v1.DeleteOptions')
        : verb.method === 'get'
          ? undefined
          : json(definition)
  const responseDefinition =
    verb.method === 'delete' ? 'io.k8s.apimachinery.pkg.apis.meta.v1.Status' : definition
  return {
    operationId:
      verb.action + location.path.replace(/[^A-Za-z0-9]+(\w?)/g, (_, c: string) => c.toUpperCase()),
    tags: [`${version.group.split('.')[0] || 'core'}_${version.version}`],
    ...(verb.parameters.length === 0 ? undefined : { parameters: verb.parameters }),
    ...(body === undefined
      ? undefined
      : { requestBody: { required: verb.method !== 'delete', content: body } }),
    responses: { '200': { description: 'OK', content: json(responseDefinition) } },
    'x-kubernetes-action': verb.action,
    'x-kubernetes-group-version-kind': gvk,
  }
}
