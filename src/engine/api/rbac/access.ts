import { goQuote } from '../../std/go-text'
import type { Status } from '../generated/meta-v1'
import { forbiddenStatus } from '../machinery/status'

/** The part of upstream's `user.Info` that authorizers read. */
export interface UserInfo {
  readonly user: string
  readonly groups: readonly string[]
}

/** What a request asks for: upstream's `authorizer.Attributes`, without the user. */
export interface AccessAttributes {
  readonly verb: string
  readonly isResource: boolean
  readonly group: string
  readonly resource: string
  readonly subresource: string
  /** Empty at the cluster scope, which includes a list across all namespaces. */
  readonly namespace: string
  readonly name: string
  /** The URL path of a non-resource request. */
  readonly path: string
}

export interface AccessDecision {
  readonly allowed: boolean
  /** The authorizer's reason, as in a SubjectAccessReview's status. May be empty. */
  readonly reason: string
}

/** The group whose members bypass all authorizers. */
export const privilegedGroup = 'system:masters'

/** Returns the attributes of a resource request. Omitted fields are empty. */
export function resourceAccess(
  fields: Pick<AccessAttributes, 'verb' | 'resource'> & Partial<AccessAttributes>,
): AccessAttributes {
  const { verb, resource, group = '', subresource = '', namespace = '', name = '' } = fields
  return { verb, isResource: true, group, resource, subresource, namespace, name, path: '' }
}

/** Returns the attributes of a non-resource request, whose verb is the lowercase HTTP method. */
export function pathAccess(verb: string, path: string): AccessAttributes {
  return { ...resourceAccess({ verb, resource: '' }), isResource: false, path }
}

/** The resource as a rule names it: `pods`, or `pods/log` for a subresource. */
export function combinedResource({ resource, subresource }: AccessAttributes): string {
  return subresource === '' ? resource : `${resource}/${subresource}`
}

const htmlEscapes: { readonly [char: string]: string } = { '&': '&amp;', '<': '&lt;', '>': '&gt;' }

/**
 * The 403 for a request that no authorizer allowed: `pods is forbidden: User "jane" cannot list
 * resource "pods" in API group "" in the namespace "x"`. Upstream's `ForbiddenStatusError`.
 */
export function accessDeniedStatus(
  user: UserInfo,
  access: AccessAttributes,
  reason: string,
): Status {
  const message = `User ${goQuote(user.user)} cannot ${access.verb} ${describeTarget(access)}`
  const escaped = message.replace(/[&<>]/g, (char) => htmlEscapes[char] as string)
  const resource = { group: access.group, name: access.resource }
  return forbiddenStatus(resource, access.name, reason === '' ? escaped : `${escaped}: ${reason}`)
}

function describeTarget(access: AccessAttributes): string {
  if (!access.isResource) return `path ${goQuote(access.path)}`
  const { group, namespace } = access
  const scope = namespace === '' ? 'at the cluster scope' : `in the namespace ${goQuote(namespace)}`
  return `resource ${goQuote(combinedResource(access))} in API group ${goQuote(group)} ${scope}`
}
