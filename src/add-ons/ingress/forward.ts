import type { Clock } from '../../sim/process'
import { Future, firstOf, type Task, wait } from '../../sim/task'
import { type Micros, seconds } from '../../sim/time'
import type { HttpRequest, HttpResponse, Network, NetworkResult } from '../../userland/net/network'
import type { Endpoint } from './endpoints'

export interface Patience {
  readonly connect: Micros
  readonly read: Micros
}

/** By then most have answered: who has not may not be there at all. */
const doubtAfter: Micros = seconds(1)

/** Sends a request to an endpoint, and tells one that cannot be reached from one that is slow. */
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

/** Headers that are a connection's own. */
const ofConnection =
  /^(connection|keep-alive|proxy-connection|te|trailer|transfer-encoding|upgrade|content-length|date)$/i

/** What a server said, as a proxy hands it on. */
export function handedOn(
  headers: HttpResponse['headers'] = {},
  isHidden?: (name: string) => boolean,
): { [name: string]: string } {
  const kept = Object.entries(headers).filter(
    ([name]) => !ofConnection.test(name) && !isHidden?.(name),
  )
  return Object.fromEntries(kept)
}
