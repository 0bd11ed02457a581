// Sends requests from outside the cluster through a gateway node.
import type { ProcessEnv } from '../../sim/process'
import { hash32 } from '../../sim/random'
import { Future } from '../../sim/task'
import { type Micros, millis } from '../../sim/time'
import type { Packet, PacketReply } from './packet'
import { failed, failureMessages } from './replies'
import type { OutgoingRequest } from './request'
import type { RequestTarget } from './target'

/**
 * A request that a machine outside the cluster hands to a gateway node, which resolves the target
 * and sends the request on.
 */
export interface TunnelRequest extends OutgoingRequest {
  readonly tunnelTarget: RequestTarget
}

export function isTunnelRequest(message: unknown): message is TunnelRequest {
  return (message as Partial<TunnelRequest>).tunnelTarget !== undefined
}

/**
 * The timeout for probing a gateway node. Three unanswered probes fit within
 * the datapath's `connectTimeout`.
 */
const gatewayTimeout: Micros = millis(1_500)
const gatewayTriesMax = 3
export const gatewayProbe = 'gateway'

export class GatewayClient {
  readonly #env: ProcessEnv
  readonly #port: number
  #gatewayIndex = 0
  /** The node at which the tunnel ends. It stays the same for as long as that node responds. */
  #tunnelGateway = ''

  constructor(env: ProcessEnv, port: number) {
    this.#env = env
    this.#port = port
  }

  send(request: TunnelRequest | Packet, gateways: readonly string[]): Future<PacketReply> {
    return this.#try(request, gateways, { first: this.#choose(request, gateways), tries: 0 })
  }

  #choose(request: TunnelRequest | Packet, gateways: readonly string[]): number {
    if (isTunnelRequest(request)) return Math.max(0, gateways.indexOf(this.#tunnelGateway))
    // As with equal-cost routes, the messages of one connection all take the same gateway.
    const session = request.payload.protocolMessage?.session
    return session ? hash32(session) : this.#gatewayIndex++
  }

  #try(
    request: TunnelRequest | Packet,
    gateways: readonly string[],
    { first, tries }: { readonly first: number; readonly tries: number },
  ): Future<PacketReply> {
    const gateway = gateways[(first + tries) % Math.max(1, gateways.length)]
    if (gateway === undefined) return Future.resolved(failed(failureMessages['no route']))
    const result = new Future<PacketReply>()
    const { network } = this.#env
    const to = `${gateway}:${this.#port}`
    // Check that the gateway node is reachable first, because retrying the request itself on
    // another node could deliver it twice.
    network.call(to, gatewayProbe, gatewayTimeout, 'net.gateway').onDone((probe) => {
      if (probe.ok) {
        if (isTunnelRequest(request)) this.#tunnelGateway = gateway
        network.call(to, request, request.timeout, 'http.tunnel').onDone((outcome) => {
          const reply = outcome.ok
            ? (outcome.value as PacketReply)
            : failed(failureMessages[outcome.error])
          result.resolve(reply)
        })
      } else if (tries + 1 < Math.min(gateways.length, gatewayTriesMax)) {
        const retry = this.#try(request, gateways, { first, tries: tries + 1 })
        retry.onDone((reply) => result.resolve(reply))
      } else result.resolve(failed(failureMessages[probe.error]))
    })
    return result
  }
}
