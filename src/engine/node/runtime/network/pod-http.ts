// The kubelet's connections for probes and hooks, like those of `pkg/probe/http` and `pkg/probe/tcp`.
import type { ProcessEnv } from '../../../sim/process'
import { Future } from '../../../sim/task'
import { type Micros, millis } from '../../../sim/time'
import { textOf } from '../../../std/bytes'
import { closedError, type HttpResponse, type NetworkPayload } from '../../../userland/net/network'
import { type ParsedUrl, parseUrl, resolveRedirect } from '../../../userland/net/url'
import { type Endpoint, type PodHttpRequest, type PodHttpResult, plainResponseError } from '../cri'
import type { Shim } from '../shim'

/** The node that probes a sandbox. */
export interface ProbeSource {
  readonly env: ProcessEnv
  readonly shim: Shim
  readonly sandboxId: string
  /** Undefined if the runtime has no record of the sandbox. */
  readonly podIp: string | undefined
}

type Reply = HttpResponse | 'refused' | 'timeout' | 'name'

const requestsMax = 10
const redirectStatuses = [301, 302, 303, 307, 308]

const addressOf = ({ host, port }: Endpoint) => `${host.includes(':') ? `[${host}]` : host}:${port}`
const isLoopback = (host: string) =>
  host === 'localhost' || host === '::1' || host.startsWith('127.')
/** The node doesn't use the cluster's DNS, so it can't resolve the name of a Service. */
const isServiceName = (host: string) => !/[.:]/.test(host) || /\.svc(\.|$)/.test(host)

/** Sends a payload from the node. The loopback is the node's, and only reaches hostNetwork pods. */
function send(
  { env, shim, sandboxId, podIp }: ProbeSource,
  { host, port, timeout }: Endpoint & { readonly timeout: Micros },
  payload: NetworkPayload,
): Future<Reply> {
  const result = new Future<Reply>()
  const { clock, self } = env
  const to = isLoopback(host) ? self.ip : host
  const isOpen = to === podIp && shim.listens(sandboxId, port, 'tcp', !isLoopback(host))
  if (to !== podIp && isServiceName(to)) result.resolve('name')
  else if (to !== podIp || (to === self.ip && !isOpen)) {
    shim.network.request(self.ip, { host, port }, payload, timeout).onDone((outcome) => {
      const { status, error = '' } = outcome
      if (status > 0 || error.startsWith(closedError)) result.resolve(outcome)
      else
        result.resolve(
          /refused/.test(error) ? 'refused' : /resolve/.test(error) ? 'name' : 'timeout',
        )
    })
  } else if (!isOpen) result.resolve('refused')
  else if (!payload.http) result.resolve({ status: 200, body: '' })
  else {
    const reply = shim.handle(sandboxId, port, payload, self.ip)
    if (reply && !(reply instanceof Future)) {
      clock.after(Math.min(timeout, millis(1)), () => result.resolve(reply), 'pod.http')
    } else {
      const timer = clock.after(timeout, () => result.resolve('timeout'), 'pod.http')
      reply?.onDone((response) => {
        timer.cancel()
        result.resolve(response)
      })
    }
  }
  return result
}

function dialError(failure: Exclude<Reply, HttpResponse>, to: Endpoint): string {
  if (failure === 'name') return `dial tcp: lookup ${to.host}: no such host`
  const address = addressOf(to.host === 'localhost' ? { ...to, host: '127.0.0.1' } : to)
  return `dial tcp ${address}: ${failure === 'refused' ? 'connect: connection refused' : 'i/o timeout'}`
}

export function dialPod(
  source: ProbeSource,
  to: Endpoint,
  timeout: Micros,
): Future<string | undefined> {
  const result = new Future<string | undefined>()
  send(source, { ...to, timeout }, {}).onDone((reply) =>
    result.resolve(typeof reply === 'string' ? dialError(reply, to) : undefined),
  )
  return result
}

/** Sends a GET request, and follows redirects to the same host as `RedirectChecker` does. */
export function sendPodHttp(
  source: ProbeSource,
  request: PodHttpRequest,
  timeout: Micros,
): Future<PodHttpResult> {
  const result = new Future<PodHttpResult>()
  const { clock } = source.env
  const deadline = clock.monotonic() + timeout
  const fail = (url: string, reason: string) =>
    result.resolve({ ok: false, error: `Get "${url}": ${reason}` })
  const get = (url: ParsedUrl, count: number): void => {
    const { host, port, path, text } = url
    const tls = url.scheme === 'https' ? host : undefined
    const headers = { host: addressOf(url), ...request.headers }
    const http = { method: 'GET', path, headers, body: '', tls }
    const remaining = Math.max(0, deadline - clock.monotonic())
    send(source, { host, port, timeout: remaining }, { http }).onDone((reply) => {
      if (reply === 'timeout') {
        return fail(
          text,
          'context deadline exceeded (Client.Timeout exceeded while awaiting headers)',
        )
      }
      if (typeof reply === 'string') return fail(text, dialError(reply, url))
      const { status, body, certificate, tlsAlert } = reply
      if (status === 0) return fail(text, 'EOF')
      // Another pod's server can exit without ending this pod's probes.
      const isOwn = source.shim.listens(source.sandboxId, port, 'tcp')
      const isStillHealthy = isOwn ? reply.isStillHealthy : undefined
      if (tls && !certificate) return fail(text, plainResponseError)
      if (tlsAlert) return fail(text, `remote error: tls: ${tlsAlert}`)
      const location = redirectStatuses.includes(status) ? locationOf(reply) : undefined
      const next = location === undefined ? undefined : parseUrl(resolveRedirect(url, location))
      if (next?.host !== host)
        return result.resolve({ ok: true, status, body: textOf(body), isStillHealthy })
      if (count < requestsMax) return get(next, count + 1)
      return fail(location ?? text, `stopped after ${requestsMax} redirects`)
    })
  }
  const first = parseUrl(request.url)
  if (first) get(first, 1)
  else fail(request.url, 'http: no Host in request URL')
  return result
}

function locationOf({ headers = {} }: HttpResponse): string | undefined {
  return Object.entries(headers).find(([name]) => name.toLowerCase() === 'location')?.[1]
}
