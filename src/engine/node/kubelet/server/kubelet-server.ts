import {
  handshakeFailure,
  type KubeletRequest,
  type KubeletResponse,
  kubeletPort,
} from '../../../client/kubelet-api'
import type { Service, StreamEnd } from '../../../sim/network'
import type { ProcessEnv } from '../../../sim/process'
import type { Task } from '../../../sim/task'
import { bytesOf } from '../../../std/bytes'
import { type HostServer, hostServerName } from '../../../userland/net/host-server'
import type { HttpRequest, HttpResponse } from '../../../userland/net/network'
import { AuthFilter } from './auth-filter'
import { followLog, readLog } from './container-logs'
import { debuggingEndpoints, notFound, readOnlyEndpoints, runInContainer } from './endpoints'
import type { KubeletServerHost } from './server-host'
import { serveStreamingRequest } from './streaming-server'
import { serveSystemLog } from './system-logs'

const usualReadOnlyPort = 10_255
const debuggingDisabled: KubeletResponse = { status: 405, body: 'Debug endpoints are disabled.\n' }
const debuggingPaths =
  /^\/(attach|configz|containerLogs|exec|logs|portForward|run|runningpods)(\/|$)/

/**
 * The kubelet's HTTP servers (`pkg/kubelet/server`): its API on port 10250, the read-only port, and
 * the health check on the loopback interface.
 */
export class KubeletServer {
  readonly #env: ProcessEnv
  readonly #host: KubeletServerHost
  /** The filters of the run and of the read-only loop, each created at its first request. */
  #filters: Map<ProcessEnv, AuthFilter> | undefined

  constructor(env: ProcessEnv, host: KubeletServerHost) {
    this.#env = env
    this.#host = host
  }

  start(): void {
    const env = this.#env
    const { enableServer, healthzPort, readOnlyPort } = this.#host.options.configuration
    if (enableServer) {
      env.network.listen(kubeletPort, this.#service(env))
      env.readOnly.network.listen(kubeletPort, this.#service(env.readOnly))
      this.#listen(kubeletPort, { handle: (request) => env.spawn(this.#serveHttps(request)) })
    }
    this.#listen(readOnlyPort, {
      handle: (request) => toHttpResponse(this.#serveReadOnly(toKubeletRequest(request))),
    })
    // Another port number could belong to a component, whose messages this server can't parse.
    if (readOnlyPort === usualReadOnlyPort) {
      const onCall: Service['onCall'] = (request, reply) =>
        reply(this.#serveReadOnly(request as KubeletRequest))
      env.network.listen(readOnlyPort, { onCall })
    }
    this.#listen(healthzPort, {
      isLoopbackOnly: true,
      handle: ({ path }) =>
        toHttpResponse(path === '/healthz' ? { status: 200, body: 'ok' } : notFound),
    })
  }

  /** Serves HTTP clients such as curl on a port, unless the port is 0 or taken. */
  #listen(port: number, server: HostServer): void {
    const { host } = this.#env
    if (port !== 0 && !host.find(hostServerName(port))) host.provide(hostServerName(port), server)
  }

  /** Creates the service for the API server's calls, in the run or in the read-only loop. */
  #service(env: ProcessEnv): Service {
    return {
      onCall: (request, reply) =>
        env.spawn(this.#serve(env, request as KubeletRequest)).onDone(reply),
      onStream: (request, stream) =>
        env.spawn(this.#serveStream(env, request as KubeletRequest, stream)),
    }
  }

  *#check(env: ProcessEnv, request: KubeletRequest): Task<KubeletResponse | undefined> {
    const { certificates, options } = this.#host
    if (options.configuration.serverTLSBootstrap && !certificates.serving) {
      const error = 'no serving certificate available for the kubelet'
      env.note('program.output', `I log.go:245] http: TLS handshake error: ${error}`)
      return handshakeFailure
    }
    this.#filters ??= new Map()
    const filter =
      this.#filters.get(env) ?? new AuthFilter(env, certificates.createClient(env), options)
    this.#filters.set(env, filter)
    const refusal = yield* filter.check(request)
    if (refusal || options.configuration.enableDebuggingHandlers) return refusal
    return debuggingPaths.test(request.path) ? debuggingDisabled : undefined
  }

  *#serve(env: ProcessEnv, request: KubeletRequest): Task<KubeletResponse> {
    const refusal = yield* this.#check(env, request)
    if (refusal) return refusal
    const path = request.path.replace(/\/$/, '')
    if (path.startsWith('/run/') && request.method === 'POST') {
      return yield* runInContainer(this.#host, request)
    }
    if (request.method !== 'GET') return { status: 405, body: '405: Method Not Allowed' }
    if (path.startsWith('/containerLogs/')) return readLog(env, this.#host, request)
    if (`${path}/`.startsWith('/logs/'))
      return serveSystemLog(this.#env, this.#host, decodeFormValue(path.slice('/logs'.length)))
    const endpoint = readOnlyEndpoints.get(path) ?? debuggingEndpoints.get(path)
    return endpoint?.(this.#host, env, request) ?? notFound
  }

  #serveReadOnly(request: KubeletRequest): KubeletResponse {
    const path = request.path.replace(/\/$/, '')
    if (debuggingPaths.test(path)) return debuggingDisabled
    return readOnlyEndpoints.get(path)?.(this.#host, this.#env, request) ?? notFound
  }

  *#serveStream(env: ProcessEnv, request: KubeletRequest, stream: StreamEnd): Task<void> {
    // The client may send input while the kubelet waits for an access review.
    const pending: unknown[] = []
    stream.onMessage = (message) => pending.push(message)
    const refusal = yield* this.#check(env, request)
    stream.onMessage = () => {}
    if (!stream.open) return
    const isLog = request.method === 'GET'
    if (refusal) {
      stream.send(isLog ? { type: 'end', ...refusal } : { type: 'done', response: refusal })
      stream.close()
    } else if (isLog) followLog({ env, host: this.#host }, request, stream)
    else serveStreamingRequest(this.#env, this.#host, request, stream)
    for (const message of pending) if (stream.open) stream.onMessage(message)
  }

  *#serveHttps(request: HttpRequest): Task<HttpResponse> {
    if (request.tls === undefined) {
      return { status: 400, body: 'Client sent an HTTP request to an HTTPS server.\n' }
    }
    const { certificates } = this.#host
    const response = yield* this.#serve(this.#env, toKubeletRequest(request))
    if (response === handshakeFailure) return { ...response, tlsAlert: 'internal error' }
    // Without `serverTLSBootstrap`, no CA of the cluster has signed the serving certificate.
    const certificate = certificates.serving ?? certificates.defaultServing
    return { ...toHttpResponse(response), certificate }
  }
}

function toKubeletRequest(request: HttpRequest): KubeletRequest {
  const { method, headers, body, clientCertificate: certificate } = request
  const [path = '', search = ''] = request.path.split('?')
  const pairs = `${body}&${search}`.split('&').map((pair) => {
    const [name = '', ...value] = pair.split('=')
    return [name, decodeFormValue(value.join('='))]
  })
  const token = /^Bearer\s+(\S+)/i.exec(headers.authorization ?? '')?.[1]
  return { method, path, query: Object.fromEntries(pairs), certificate, token }
}

const decodeFormValue = (text: string): string =>
  text.replace(/\+|%[\da-f]{2}/gi, (code) =>
    code === '+' ? ' ' : String.fromCharCode(Number.parseInt(code.slice(1), 16)),
  )

function toHttpResponse({ status, body, contentType }: KubeletResponse): HttpResponse {
  const headers = { 'Content-Type': contentType ?? 'text/plain; charset=utf-8' }
  return { status, headers, body: bytesOf(body) }
}
