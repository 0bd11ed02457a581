// Forwards a request to an aggregated API server: kube-aggregator's `proxyHandler`.
import { findCondition } from '../../../api/machinery/conditions'
import type { ApiRequest, ApiResponse, Identity } from '../../../client/request'
import type { Task } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { parseJson } from '../../../std/json'
import { encodeUrlPart } from '../../../std/url-query'
import type { Backend } from '../handlers/backend'
import { callService, type ServiceRequest } from '../outbound/call-service'
import type { RemoteApi } from './remote-api'

const timeout = seconds(60)

const unavailable = (text: string): ApiResponse => ({ status: 503, body: `${text}\n` })

/** The headers through which the server learns the user that kube-apiserver has authenticated. */
export function userHeaders({ user, groups, extra = {} }: Identity): ServiceRequest['headers'] {
  const extras = Object.entries(extra).map(([key, values]) => [
    `x-remote-extra-${encodeUrlPart(key).toLowerCase()}`,
    values.join(', '),
  ])
  return {
    'x-remote-user': user,
    'x-remote-group': groups.join(', '),
    ...Object.fromEntries(extras),
  }
}

export function* proxyRequest(
  backend: Backend,
  api: RemoteApi,
  { request, user }: { readonly request: ApiRequest; readonly user: Identity },
): Task<ApiResponse> {
  if (findCondition(api.object, 'Available')?.status !== 'True') {
    return unavailable('service unavailable')
  }
  const { method, path, query = {}, body = '', accept, contentType, userAgent } = request
  const pairs = Object.entries(query).map((pair) => pair.map(encodeUrlPart).join('='))
  const forwarded: ServiceRequest = {
    method,
    suffix: pairs.length > 0 ? `${path}?${pairs.join('&')}` : path,
    headers: {
      accept: accept ?? 'application/json',
      'content-type': contentType ?? 'application/json',
      'user-agent': userAgent ?? '',
      ...userHeaders(user),
    },
    body: typeof body === 'string' ? body : JSON.stringify(body),
    clientCertificate: backend.frontProxy?.certificate,
  }
  const response = yield* callService(backend, api.target, forwarded, timeout)
  if (!response.ok) return unavailable(`error trying to reach service: ${response.cause}`)
  const parsed = parseJson(response.body)
  const isObject = parsed.ok && typeof parsed.value === 'object' && parsed.value !== null
  return { status: response.status, body: isObject ? parsed.value : response.body }
}
