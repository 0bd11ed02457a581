import type { Clock } from '../../sim/process'
import { Future, firstOf, type Task, wait } from '../../sim/task'
import { type Micros, seconds } from '../../sim/time'
import type { HttpRequest, HttpResponse, Network, NetworkResult } from '../../userland/net/network'
import type { Endpoint } from './endpoints'

export interface Patience {
  readonly connect: Micros
  readonly read: Micros
}

/**
 * How long to wait for a response before checking that the endpoint is reachable. Most responses
 * arrive sooner.
 */
const doubtAfter: Micros = seconds(1)

/**
 * Sends a request to an endpoint. If the response is late, a separate connection attempt
 * distinguishes an unreachable endpoint (connect timeout) from a slow one (read timeout).
 */
export function* forward(
  place: { readonly network: Network; readonly clock: Clock },
  { host, port }: Endpoint,
  request: HttpRequest,
  patience: Patience,
): Task<NetworkResult<HttpResponse>> {
  const { network, clock } = place
  const answer = network.http(host, port, request, patience.read)
  const doubt = new Future<void>()
  const timer = clock.after(doubtAfter, () => doubt.resolve(undefined), 'proxy.doubt')
  yield* wait(firstOf(answer, doubt))
  timer.cancel()
  if (answer.value) return answer.value
  const reached = network.connect(host, port, Math.max(1, patience.connect - doubtAfter))
  yield* wait(firstOf(answer, reached))
  if (!answer.done && reached.value && !reached.value.ok) return reached.value
  return yield* wait(answer)
}

/** Hop-by-hop headers, and the headers that the proxy sets itself. */
const ofConnection =
  /^(connection|keep-alive|proxy-connection|te|trailer|transfer-encoding|upgrade|content-length|date)$/i

/** Returns the headers of an upstream response that a proxy passes on to the client. */
export function handedOn(
  headers: HttpResponse['headers'] = {},
  isHidden?: (name: string) => boolean,
): { [name: string]: string } {
  const kept = Object.entries(headers).filter(
    ([name]) => !ofConnection.test(name) && !isHidden?.(name),
  )
  return Object.fromEntries(kept)
}
