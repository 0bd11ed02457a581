import { memoize } from '../../std/memoize'

/**
 * The verb and target of a request, derived from its method and path: the API server's
 * `RequestInfo`. Routing and authorization use it.
 */
export interface RequestInfo {
  /** True if the path is under `/api` or `/apis` and names a resource. */
  readonly isResource: boolean
  /**
   * For a resource request, the Kubernetes verb, such as get, list, watch or deletecollection.
   * Otherwise the HTTP method in lower case.
   */
  readonly verb: string
  /** The first path segment of a resource request: `api` or `apis`. */
  readonly prefix: string
  readonly group: string
  readonly version: string
  readonly namespace: string
  readonly resource: string
  readonly subresource: string
  readonly name: string
  /**
   * The path after the subresource, without a leading slash, such as the target path of a proxy
   * request.
   */
  readonly rest: string
  readonly path: string
}

export type QueryParameters = { readonly [name: string]: string | undefined }

/**
 * The subresources of a Namespace. Any other segment after `/namespaces/NAME` is a resource in that
 * namespace.
 */
const NAMESPACE_SUBRESOURCES = new Set(['status', 'finalize'])

const COLLECTION_VERBS = new Set(['list', 'watch', 'deletecollection'])

const VERBS: { readonly [method: string]: string } = {
  POST: 'create',
  GET: 'get',
  HEAD: 'get',
  PUT: 'update',
  PATCH: 'patch',
  DELETE: 'delete',
}

/**
 * Parses a request's method, percent-encoded path and query. `GET /api/v1/pods?watch=1` is a watch.
 * On a collection, `fieldSelector=metadata.name=x` sets the name, as it does for the real API
 * server's authorizer.
 */
export function requestInfo(
  method: string,
  path: string,
  query: QueryParameters = {},
): RequestInfo {
  const target = parsePath(path)
  if (!target) return nonResourceRequest(method, path)
  let verb = target.verb || (VERBS[method] ?? '')
  let { name } = target
  if (name === '') {
    verb = collectionVerb(verb, query)
    if (COLLECTION_VERBS.has(verb)) name = nameFromSelector(query.fieldSelector)
  }
  const { prefix, group, version, namespace, resource, subresource, rest } = target
  return {
    isResource: true,
    verb,
    prefix,
    group,
    version,
    namespace,
    resource,
    subresource,
    name,
    rest,
    path,
  }
}

/**
 * Parses the path of a resource request. `verb` is empty unless the path has one. Undefined for any
 * other path. Memoized, because most requests of an idle cluster go to a few Leases.
 */
const parsePath = memoize((path): Omit<RequestInfo, 'isResource' | 'path'> | undefined => {
  const parts = segments(path)
  const [prefix = ''] = parts
  const isCore = prefix === 'api'
  const prefixLength = isCore ? 2 : 3
  if ((!isCore && prefix !== 'apis') || parts.length <= prefixLength) return undefined
  const group = isCore ? '' : decode(parts[1]!)
  const version = decode(parts[prefixLength - 1]!)
  let rest = parts.slice(prefixLength)
  if (path.includes('%')) rest = rest.map(decode)
  let verb = ''
  if (rest[0] === 'watch' || rest[0] === 'proxy') {
    if (rest.length === 1) return undefined
    verb = rest[0]
    rest = rest.slice(1)
  }
  let namespace = ''
  if (rest[0] === 'namespaces' && rest.length > 1) {
    namespace = rest[1]!
    if (rest.length > 2 && !NAMESPACE_SUBRESOURCES.has(rest[2]!)) rest = rest.slice(2)
  }
  const [resource = '', name = '', subresource = ''] = rest
  const tail = rest.length > 3 ? rest.slice(3).join('/') : ''
  return { verb, prefix, group, version, namespace, resource, subresource, name, rest: tail }
})

function segments(path: string): string[] {
  const found: string[] = []
  for (let from = 0; from < path.length;) {
    let to = path.indexOf('/', from)
    if (to < 0) to = path.length
    if (to > from) found.push(path.slice(from, to))
    from = to + 1
  }
  return found
}

function nonResourceRequest(method: string, path: string): RequestInfo {
  return {
    isResource: false,
    verb: method.toLowerCase(),
    prefix: '',
    group: '',
    version: '',
    namespace: '',
    resource: '',
    subresource: '',
    name: '',
    rest: '',
    path,
  }
}

function collectionVerb(verb: string, query: QueryParameters): string {
  if (verb === 'get') return isTrue(query.watch) ? 'watch' : 'list'
  return verb === 'delete' ? 'deletecollection' : verb
}

/**
 * Parses a boolean query parameter as apimachinery does: absent, `0` and `false` are false, and
 * anything else is true.
 */
export function isTrue(value: string | undefined): boolean {
  return value !== undefined && value !== '0' && value.toLowerCase() !== 'false'
}

function nameFromSelector(selector: string | undefined): string {
  if (!selector) return ''
  const match = /(?:^|,)metadata\.name==?([^,=!]+)(?:,|$)/.exec(selector)
  return match?.[1] ?? ''
}

function decode(part: string): string {
  if (!part.includes('%')) return part
  try {
    return decodeURIComponent(part)
  } catch {
    return part
  }
}
