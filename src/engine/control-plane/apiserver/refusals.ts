// Records a refused request as a step. An accepted write becomes a step when etcd applies it.
import type { Status } from '../../api/generated/meta-v1'
import { type RequestInfo, requestInfo } from '../../api/machinery/request-info'
import type { KubeObject } from '../../api/object'
import type { RequestTrace } from '../../api/request-trace'
import type { Refusal } from '../../client/causes'
import type { ApiResponse } from '../../client/request'
import type { WireRequest } from '../../client/wire'
import { parseJson } from '../../std/json'
import type { Backend } from './handlers/backend'

interface FailedRequest {
  readonly wire: WireRequest
  readonly trace: RequestTrace
  readonly response: ApiResponse
}

/** Records a request that ended with an error. Returns false if the error is routine for its client. */
export function recordRefusal(backend: Backend, { wire, trace, response }: FailedRequest): boolean {
  const { causes, self } = backend.env
  const { request, sender } = wire
  const status = response.body as Status | undefined
  if (!sender || status?.kind !== 'Status') return false
  const isUser = sender.actor === 'user'
  if (!isUser && (response.status === 404 || response.status === 409)) return false
  const info = requestInfo(request.method, request.path, request.query)
  if (!(isUser ? concernsUser : concernsComponent)(info, response.status, trace)) return false
  const kind = backend.resources.find(info.group, info.version, info.resource)?.kind
  const name = info.name || nameIn(request.body)
  const namespace = kind === 'Namespace' ? '' : info.namespace
  const object = kind === undefined ? undefined : { kind, namespace, name }
  const detail: Refusal = { info, status, trace, apiServer: self.machine }
  causes.add({ ...sender, verb: 'refuse', object, detail })
  return true
}

/** A read fails routinely with NotFound, and a proxy's errors come from the pod. */
function concernsUser({ verb, subresource }: RequestInfo, code: number): boolean {
  const isRead = verb === 'get' || verb === 'list' || verb === 'watch'
  return isAccessError(code) || (!isRead && subresource !== 'proxy')
}

/** Components retry conflicts and timeouts all the time. Events and Leases are never recorded. */
function concernsComponent(info: RequestInfo, code: number, trace: RequestTrace): boolean {
  if (info.resource === 'events' || info.resource === 'leases') return false
  if (isAccessError(code) || (code === 422 && info.verb === 'create')) return true
  return trace.admission.some(({ outcome }) => outcome === 'denied')
}

function isAccessError(code: number): boolean {
  return code === 401 || code === 403
}

/** Returns the name in the body of a create. Empty if the name is generated, or malformed. */
export function nameIn(body: unknown): string {
  const parsed = typeof body === 'string' ? parseJson(body) : undefined
  const value = parsed?.ok ? parsed.value : body
  const name = (value as Partial<KubeObject> | null | undefined)?.metadata?.name
  return typeof name === 'string' ? name : ''
}
