import type { Identity } from '../../client/request'

/**
 * The request attributes that authorization is based on: upstream's `authorizer.Attributes`,
 * without the user.
 */
export interface AuthorizationAttributes {
  readonly verb: string
  readonly isResource: boolean
  readonly group: string
  readonly resource: string
  readonly subresource: string
  readonly namespace: string
  readonly name: string
  /** The URL path, for non-resource requests. */
  readonly path: string
}

export interface AccessDecision {
  readonly allowed: boolean
  readonly reason: string
}

const allowed: AccessDecision = { allowed: true, reason: '' }
const denied: AccessDecision = { allowed: false, reason: '' }
const publicPaths: ReadonlySet<string> = new Set(['/healthz', '/livez', '/readyz', '/version'])

/**
 * Authorizes a request. Authenticated users may do everything. Anonymous users may only GET the
 * health and version endpoints, as with the `system:public-info-viewer` role. RBAC objects are
 * stored but not evaluated.
 */
export function authorize(user: Identity, attributes: AuthorizationAttributes): AccessDecision {
  if (user.groups.includes('system:authenticated')) return allowed
  const root = `/${attributes.path.split('/')[1] ?? ''}`
  if (!attributes.isResource && attributes.verb === 'get' && publicPaths.has(root)) {
    return allowed
  }
  return denied
}

/**
 * Formats the message of a 403 response, such as `User "jane" cannot list resource "pods" in API
 * group "" in the namespace "x"`.
 */
export function forbiddenMessage(user: Identity, attributes: AuthorizationAttributes): string {
  const { verb, group, resource, subresource, namespace, path } = attributes
  const prefix = `User "${user.user}" cannot ${verb}`
  if (!attributes.isResource) return `${prefix} path "${path}"`
  const target = subresource === '' ? resource : `${resource}/${subresource}`
  const scope = namespace === '' ? 'at the cluster scope' : `in the namespace "${namespace}"`
  return `${prefix} resource "${target}" in API group "${group}" ${scope}`
}
