import type { Clock } from '../../sim/process'
import { Future, firstOf, type Task, wait } from '../../sim/task'
import { type Micros, seconds } from '../../sim/time'
import type {
  HttpRequest,
  HttpResponse,
  NetworkResult,
  SocketNetwork,
} from '../../userland/net/network'
import type { ProxyEndpoint } from './endpoints'

export interface ProxyTimeouts {
  readonly connect: Micros
  readonly read: Micros
}

export type ForwardResult = NetworkResult<HttpResponse> & {
  /** Whether the connection was established, so that the endpoint may have acted on the request. */
  readonly wasSent: boolean
}

/**
 * How long to wait for a response before checking that the endpoint is reachable. Most responses
 * arrive sooner.
 */
const connectCheckDelay: Micros = seconds(1)

/**
 * Sends a request to an endpoint. If the response is late, a separate connection attempt
 * distinguishes an unreachable endpoint (connect timeout) from a slow one (read timeout).
 */
export function* forward(
  deps: { readonly network: SocketNetwork; readonly clock: Clock },
  { host, port }: ProxyEndpoint,
  request: HttpRequest,
  timeouts: ProxyTimeouts,
): Task<ForwardResult> {
  const { network, clock } = deps
  const response = network.http(host, port, request, timeouts.read)
  const connectCheckDue = new Future<void>()
  const delay = Math.min(connectCheckDelay, Math.floor(timeouts.read / 2))
  const timer = clock.after(delay, () => connectCheckDue.resolve(undefined), 'proxy.doubt')
  yield* wait(firstOf(response, connectCheckDue))
  timer.cancel()
  if (response.value) return withSent(response.value, false)
  const timeLeft = Math.max(1, timeouts.connect - delay)
  const connected = network.connect(host, port, timeLeft, { isCheck: true })
  yield* wait(firstOf(response, connected))
  if (!response.done && connected.value && !connected.value.ok) {
    request.trace?.recordTimeout()
    return withSent(connected.value, false)
  }
  return withSent(yield* wait(response), connected.value?.ok === true)
}

const withSent = (result: NetworkResult<HttpResponse>, isConnected: boolean): ForwardResult => ({
  ...result,
  wasSent: isConnected || result.ok || result.fault === 'reset',
})

/** Hop-by-hop headers, and the headers that the proxy sets itself. */
const unforwardedHeaders =
  /^(connection|keep-alive|proxy-connection|te|trailer|transfer-encoding|upgrade|content-length|date)$/i

/** Returns the headers of an upstream response that a proxy passes on to the client. */
export function forwardableHeaders(
  headers: HttpResponse['headers'] = {},
  isHidden?: (name: string) => boolean,
): { [name: string]: string } {
  const forwarded = Object.entries(headers).filter(
    ([name]) => !unforwardedHeaders.test(name) && !isHidden?.(name),
  )
  return Object.fromEntries(forwarded)
}
