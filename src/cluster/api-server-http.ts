import {
  type ApiRequest,
  type ApiResponse,
  anonymousUser,
  type Impersonation,
} from '../client/request'
import { apiServerPort, type WireRequest } from '../client/wire'
import type { ApiServer } from '../control-plane/apiserver/server'
import type { ProcessEnv, ProcessFactory } from '../sim/process'
import { Future } from '../sim/task'
import { seconds } from '../sim/time'
import { type HostServer, hostServerName } from '../userland/net/host-server'
import type { HttpRequest, HttpResponse } from '../userland/net/network'

const requestTimeout = seconds(60)
const methods = /^(GET|HEAD|POST|PUT|PATCH|DELETE)$/

/**
 * Handles an HTTP request from a program such as curl by forwarding it to the API server on this
 * machine.
 */
export function apiServerHttpHandler(
  env: ProcessEnv,
  request: HttpRequest,
): Future<HttpResponse> | HttpResponse {
  if (request.tls === undefined) {
    return { status: 400, body: 'Client sent an HTTP request to an HTTPS server.\n' }
  }
  const { authenticator } = (env.host.process('kube-apiserver')?.program ??
    {}) as Partial<ApiServer>
  if (!authenticator) return { status: 503, body: '' }
  const certificate = authenticator.certificates.serving
  if (request.acceptsServer?.(certificate) === false) return { status: 400, body: '', certificate }
  // The kubelet's probes succeed for as long as the API server's process runs.
  const isProbe = request.headers['user-agent']?.startsWith('kube-probe/')
  if (isProbe && authenticator.options.allowsAnonymous) {
    return {
      status: 200,
      headers: { 'Content-Type': 'text/plain; charset=utf-8' },
      body: 'ok',
      certificate,
    }
  }
  if (!methods.test(request.method)) return { status: 405, body: '', certificate }
  const response = new Future<HttpResponse>()
  const wireRequest: WireRequest = {
    request: toApiRequest(request),
    identity: anonymousUser,
    sender: { actor: 'http-client', machine: '' },
    certificate: request.clientCertificate,
  }
  const server = `localhost:${apiServerPort}`
  env.network.call(server, wireRequest, requestTimeout, 'api.request').onDone((result) => {
    const httpResponse = result.ok
      ? toHttpResponse(result.value as ApiResponse)
      : { status: 503, body: '' }
    response.resolve({ ...httpResponse, certificate })
  })
  return response
}

/** Makes an API server that runs outside a container serve programs such as curl. */
export function withHttpServer(apiServer: ProcessFactory): ProcessFactory {
  return (env) => {
    const server: HostServer = { handle: (request) => apiServerHttpHandler(env, request) }
    env.host.provide(hostServerName(apiServerPort), server)
    return apiServer(env)
  }
}

function toApiRequest({ method, path, headers, body }: HttpRequest): ApiRequest {
  const [address = '/', search = ''] = path.split('?')
  const pairs = search.split('&').filter((pair) => pair !== '')
  const query = pairs.map((pair) => {
    const [name = '', ...value] = pair.split('=')
    return [urlDecode(name), urlDecode(value.join('='))] as const
  })
  const token = /^Bearer\s+(\S+)/i.exec(headers.authorization ?? '')?.[1]
  const impersonate = parseImpersonation(headers)
  return {
    method: (method === 'HEAD' ? 'GET' : method) as ApiRequest['method'],
    path: urlDecode(address),
    // Drop `watch` and `follow`: this handler can't stream, so the response would never arrive.
    query: Object.fromEntries(query.filter(([name]) => name !== 'watch' && name !== 'follow')),
    contentType:
      headers['content-type']?.replace(
        /^application\/x-www-form-urlencoded.*/,
        'application/json',
      ) ?? 'application/json',
    userAgent: headers['user-agent'] ?? '',
    ...(body === '' ? {} : { body }),
    ...(token === undefined ? {} : { token }),
    ...(impersonate ? { impersonate } : {}),
  }
}

/** Undefined without an `Impersonate-User` header. */
function parseImpersonation(headers: HttpRequest['headers']): Impersonation | undefined {
  const { 'impersonate-user': user, 'impersonate-group': groups, 'impersonate-uid': uid } = headers
  if (user === undefined) return undefined
  const extra = Object.entries(headers).flatMap(([name, values]) => {
    const key = /^impersonate-extra-(.+)/.exec(name)?.[1]
    return key === undefined ? [] : [[urlDecode(key), values.split(', ')]]
  })
  return { user, groups: groups?.split(', '), uid, extra: Object.fromEntries(extra) }
}

function urlDecode(text: string): string {
  try {
    return decodeURIComponent(text.replaceAll('+', ' '))
  } catch {
    return text
  }
}

/** Converts an API response to HTTP. JSON is indented, as the API server does for curl. */
function toHttpResponse({ status, body, headers }: ApiResponse): HttpResponse {
  const isText = typeof body === 'string'
  const type = isText
    ? (headers?.['Content-Type'] ?? 'text/plain; charset=utf-8')
    : 'application/json'
  const text = isText ? body : JSON.stringify(body, null, 2)
  return { status, headers: { 'Content-Type': type }, body: text }
}
