// Decides which of the page's requests may reach a real cluster. `docs/reference/attach.md` lists them.
import { findResource } from '#engine/api/machinery/discovery'
import { type RequestInfo, requestInfo } from '#engine/api/machinery/request-info'
import type { ApiRequest } from '#engine/client/request'
import { type Attachment, redactedValue } from '#engine/lab/host/attachment'

export type Permissions = Pick<Attachment, 'namespaces' | 'allowsWrites'>

const readablePaths = /^\/(version|readyz|livez|api(\/.*)?|apis(\/.*)?|openapi\/(v2|v3(\/.*)?))$/

/** The reviews in which users ask about themselves. They are POSTs, but nothing is stored. */
const selfReviews = new Set([
  'selfsubjectaccessreviews.authorization.k8s.io',
  'selfsubjectrulesreviews.authorization.k8s.io',
  'selfsubjectreviews.authentication.k8s.io',
])

const jsonPatch = 'application/json-patch+json'
const contentTypes = new Set([
  'application/json',
  'application/apply-patch+yaml',
  'application/merge-patch+json',
  'application/strategic-merge-patch+json',
  jsonPatch,
])

/** Returns why a request may not be sent to the cluster. Undefined if it may. */
export function refusalOf(request: ApiRequest, permissions: Permissions): string | undefined {
  const { method, path, query } = request
  if (!isCanonical(path)) return `the malformed path ${JSON.stringify(path)}`
  if (request.impersonate) return 'impersonation'
  const info = requestInfo(method, path, query)
  if (!info.isResource) {
    return method === 'GET' && readablePaths.test(path) ? undefined : `${method} ${path}`
  }
  if (method === 'POST' && isSelfReview(info)) return undefined
  const isRead = method === 'GET'
  const what = `${info.verb || method} on ${[info.resource, info.subresource].filter(Boolean).join('/')}`
  if (!(isRead ? isAllowedRead(info) : isAllowedWrite(info, method))) return what
  if (!isRead && !permissions.allowsWrites) return `${what} without --allow-writes`
  if (!isInScope(info, isRead, permissions.namespaces)) {
    return `${what} outside --namespace ${permissions.namespaces.join(',')}`
  }
  return isRead ? undefined : refusalOfBody(request, info)
}

export const isSecretRequest = ({ group, resource }: RequestInfo): boolean =>
  group === '' && resource === 'secrets'

/** Whether a request only asks a question, though it is not a GET. */
function isSelfReview({ resource, group, name }: RequestInfo): boolean {
  return name === '' && selfReviews.has(`${resource}.${group}`)
}

/**
 * Whether the API server, and any proxy before it, will split the path as `requestInfo` does. They
 * decode it first, and may resolve dots and drop empty segments.
 */
function isCanonical(path: string): boolean {
  if (!/^(\/[\w.~:@%+=,!*'()$&-]+)+$/.test(path)) return false
  try {
    const segments = path.slice(1).split('/').map(decodeURIComponent)
    return segments.every((segment) => !/^\.\.?$|[/\\%;?#\p{Cc}]/u.test(segment))
  } catch {
    return false
  }
}

/** `exec`, `attach`, `portforward` and `proxy` are GETs too, so the subresources are listed. */
function isAllowedRead({ verb, group, resource, subresource, rest }: RequestInfo): boolean {
  if (!['get', 'list', 'watch'].includes(verb) || rest !== '') return false
  const isLog = group === '' && resource === 'pods' && subresource === 'log'
  return isLog || ['', 'status', 'scale'].includes(subresource)
}

function isAllowedWrite(info: RequestInfo, method: string): boolean {
  const { verb, group, resource, subresource, name, rest } = info
  if (rest !== '') return false
  const isUpdate =
    (method === 'PUT' && verb === 'update') || (method === 'PATCH' && verb === 'patch')
  if (subresource === 'scale') return isUpdate
  if (subresource === 'eviction') return verb === 'create' && group === '' && resource === 'pods'
  if (subresource !== '') return false
  return name === '' ? verb === 'create' : isUpdate || verb === 'delete'
}

/** Outside the given namespaces, only the cluster-scoped kinds that Kubarium knows are readable. */
function isInScope(info: RequestInfo, isRead: boolean, namespaces: readonly string[]): boolean {
  const { group, version, resource, namespace, name } = info
  if (namespaces.length === 0) return true
  if (namespace !== '') return namespaces.includes(namespace)
  if (!isRead) return false
  if (group === '' && resource === 'namespaces') return namespaces.includes(name)
  if (group === 'metrics.k8s.io') return resource === 'nodes'
  return findResource(group, version, resource)?.namespaced === false
}

function refusalOfBody({ contentType, body }: ApiRequest, info: RequestInfo): string | undefined {
  if (contentType !== undefined && !contentTypes.has(contentType)) {
    return `the content type ${JSON.stringify(contentType)}`
  }
  if (!isSecretRequest(info)) return undefined
  // Its `copy`, `move` and `test` operations could reveal a value.
  if (contentType === jsonPatch) return 'a JSON patch of a Secret'
  const hasPlaceholder = JSON.stringify(body ?? '').includes(redactedValue)
  return hasPlaceholder ? `writing the placeholder ${redactedValue} to a Secret` : undefined
}
