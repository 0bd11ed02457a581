import { addFields } from '../api/kinds/copy-on-write'
import { refuseWatch, toApiRequest, toHttpResponse } from '../client/http-conversion'
import { type ApiResponse, anonymousUser } from '../client/request'
import { apiServerPort, type WireRequest } from '../client/wire'
import {
  type ApiServer,
  type ApiServerOptions,
  kubeApiserver,
} from '../control-plane/apiserver/server'
import { listenHttp } from '../node/runtime/component'
import type { ProcessFactory } from '../sim/process'
import { Future } from '../sim/task'
import type { HttpRequest, HttpResponse } from '../userland/net/network'
import { bind, httpsRequired, listenFailure } from './control-plane/secure-serving'

const methods = /^(GET|HEAD|POST|PUT|PATCH|DELETE)$/
const healthPaths = /^\/(healthz|livez|readyz)$/

/** An API server that also serves the kubelet's probes, and programs such as curl. */
export function apiServerWithHttp(address: string, options: ApiServerOptions): ProcessFactory {
  const { port = apiServerPort } = options
  return (env) => {
    const binding = bind(env, address, port)
    if (typeof binding === 'string') return listenFailure(`${address}:${port}`, binding)(env)
    const { isLoopbackOnly } = binding
    const server = kubeApiserver({ ...options, isLoopbackOnly })(env)
    listenHttp(env, port, {
      isLoopbackOnly,
      handle: (request, from) => serveHttp(server, request, from),
    })
    return server
  }
}

export function serveHttp(
  server: ApiServer,
  request: HttpRequest,
  from: string,
): Future<HttpResponse> | HttpResponse {
  if (request.tls === undefined) return httpsRequired
  const certificate = server.authenticator.certificates.serving
  if (request.acceptsServer?.(certificate) === false) return { status: 400, body: '', certificate }
  if (!methods.test(request.method)) return { status: 405, body: '', certificate }
  const apiRequest = toApiRequest(request)
  const refusal = refuseWatch(apiRequest, server)
  if (refusal) return { ...refusal, certificate }
  const response = new Future<HttpResponse>()
  const isProbe = request.headers['user-agent']?.startsWith('kube-probe/')
  const wireRequest: WireRequest = {
    request: apiRequest,
    identity: anonymousUser,
    sender: isProbe ? undefined : { actor: 'http-client', machine: '' },
    certificate: request.clientCertificate,
  }
  const isStillHealthy = healthPaths.test(apiRequest.path) ? () => server.seemsHealthy : undefined
  server.serve(wireRequest, from, (reply) => {
    const httpResponse = toHttpResponse(reply as ApiResponse, apiRequest)
    response.resolve(addFields(httpResponse, { certificate, isStillHealthy }))
  })
  return response
}
