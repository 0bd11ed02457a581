import type { ApiRequest, ApiResponse } from '../client/request'
import { apiServerPort, type WireRequest } from '../client/wire'
import type { ProcessEnv } from '../sim/process'
import { Future } from '../sim/task'
import { seconds } from '../sim/time'
import type { HttpRequest, HttpResponse } from '../userland/net/network'
import { rootCa } from './control-plane/root-ca'

const patience = seconds(60)
const methods = /^(GET|HEAD|POST|PUT|PATCH|DELETE)$/
const anonymous = { user: 'system:anonymous', groups: ['system:unauthenticated'] }

const names = ['kubernetes', 'kubernetes.default', 'kubernetes.default.svc']

/** What the API server shows to those who come over TLS: pods have its authority's certificate. */
const certificateFor = (host: string) => ({
  subject: 'CN = kube-apiserver',
  issuer: 'CN = kubernetes',
  // Its addresses are in it too: whoever came by one found it.
  names: [
    ...names,
    'kubernetes.default.svc.cluster.local',
    ...(/^[\d.]+$/.test(host) ? [host] : []),
  ],
  authority: rootCa,
})

/** The API server of this machine, as programs in pods ask it over HTTP. */
export function apiDoor(
  env: ProcessEnv,
  request: HttpRequest,
): Future<HttpResponse> | HttpResponse {
  if (request.tls === undefined) {
    return { status: 400, body: 'Client sent an HTTP request to an HTTPS server.\n' }
  }
  const certificate = certificateFor(request.tls)
  // Probes ask whether the process is there: it is, or nobody would answer.
  if (/^\/(healthz|livez|readyz)\b/.test(request.path)) {
    return {
      status: 200,
      headers: { 'Content-Type': 'text/plain; charset=utf-8' },
      body: 'ok',
      certificate,
    }
  }
  if (!methods.test(request.method)) return { status: 405, body: '', certificate }
  const answer = new Future<HttpResponse>()
  const wire: WireRequest = { request: apiRequest(request), identity: anonymous }
  const server = `localhost:${apiServerPort}`
  env.network.call(server, wire, patience, 'api.request').onDone((result) => {
    const given = result.ok ? answerOf(result.value as ApiResponse) : { status: 503, body: '' }
    answer.resolve({ ...given, certificate })
  })
  return answer
}

function apiRequest({ method, path, headers, body }: HttpRequest): ApiRequest {
  const [address = '/', search = ''] = path.split('?')
  const pairs = search.split('&').filter((pair) => pair !== '')
  const query = pairs.map((pair) => {
    const [name = '', ...value] = pair.split('=')
    return [decoded(name), decoded(value.join('='))] as const
  })
  const token = /^Bearer\s+(\S+)/i.exec(headers.authorization ?? '')?.[1]
  return {
    method: (method === 'HEAD' ? 'GET' : method) as ApiRequest['method'],
    path: decoded(address),
    // A watch would never come to its end.
    query: Object.fromEntries(query.filter(([name]) => name !== 'watch' && name !== 'follow')),
    contentType:
      headers['content-type']?.replace(
        /^application\/x-www-form-urlencoded.*/,
        'application/json',
      ) ?? 'application/json',
    userAgent: headers['user-agent'] ?? '',
    ...(body === '' ? {} : { body }),
    ...(token === undefined ? {} : { token }),
  }
}

function decoded(text: string): string {
  try {
    return decodeURIComponent(text.replaceAll('+', ' '))
  } catch {
    return text
  }
}

/** Readable, as the API server writes for curl. */
function answerOf({ status, body }: ApiResponse): HttpResponse {
  const isText = typeof body === 'string'
  const type = isText ? 'text/plain; charset=utf-8' : 'application/json'
  const text = isText ? body : JSON.stringify(body, null, 2)
  return { status, headers: { 'Content-Type': type }, body: text }
}
