// The packet path for the user's read-only requests, in the read-only loop. It follows the same Service
// rules, routes, links and policies as the datapath, but tracks no connections and runs no program.

import type { ProcessEnv, ReadOnlyEnv } from '../../sim/process'
import { Future, type Task, wait } from '../../sim/task'
import type { Micros } from '../../sim/time'
import { type ReadOnlyServer, readOnlyServerName } from '../../userland/net/host-server'
import type { HttpRequest, HttpResponse } from '../../userland/net/network'
import { cloudRouteFault, forwardingFault } from './forwarding'
import { isServiceIp, type KernelNetwork } from './kernel'
import { machineIpOf } from './machine-ipv6'
import type { Packet } from './packet'
import type { NetworkPolicyEnforcer } from './policy-enforcer'
import { failureMessages } from './replies'
import type { RequestTarget } from './target'

/**
 * A response, or status 0 and an error. Undefined if only a request in the run reaches the server.
 */
export type ReadOnlyOutcome = (HttpResponse & { readonly error?: string }) | undefined

interface ReadOnlyDatapathOptions {
  readonly port: number
  readonly kernel: KernelNetwork
  readonly policyEnforcer: NetworkPolicyEnforcer
  /** The nodes through which a machine outside the cluster reaches it. Undefined on a node. */
  readonly gateways: (() => readonly string[]) | undefined
}

/** The number of gateways that receive a request at once, because any of them may be down. */
const gatewaysMax = 3

const failure = (reason: keyof typeof failureMessages): ReadOnlyOutcome => ({
  status: 0,
  body: '',
  error: failureMessages[reason],
})

export class ReadOnlyDatapath {
  readonly #env: ProcessEnv
  readonly #readOnly: ReadOnlyEnv
  readonly #options: ReadOnlyDatapathOptions

  constructor(env: ProcessEnv, options: ReadOnlyDatapathOptions) {
    this.#env = env
    this.#readOnly = env.readOnly
    this.#options = options
  }

  start(): void {
    this.#readOnly.network.listen(this.#options.port, {
      onCall: (packet, reply) =>
        this.#readOnly.spawn(this.#forward(packet as Packet)).onDone(reply),
    })
  }

  /** Sends a request from this machine to an IP address. */
  send(
    { host: ip, port }: RequestTarget,
    http: HttpRequest,
    timeout: Micros,
  ): Future<ReadOnlyOutcome> {
    const source = this.#env.self.ip
    const packet: Packet = { source, ip, port, payload: { http }, timeout, translated: false }
    const gateways = this.#options.gateways?.().slice(0, gatewaysMax)
    if (!gateways) return this.#readOnly.spawn(this.#forward(packet))
    const first = new Future<ReadOnlyOutcome>()
    let pending = gateways.length
    if (pending === 0) first.resolve(failure('no route'))
    for (const gateway of gateways) {
      const tunneled = this.#call(gateway, { ...packet, source: gateway, isFromTunnel: true })
      this.#readOnly.spawn(tunneled).onDone((outcome) => {
        if (--pending === 0 || outcome?.status !== 0) first.resolve(outcome)
      })
    }
    return first
  }

  *#forward(received: Packet): Task<ReadOnlyOutcome> {
    const { kernel, policyEnforcer } = this.#options
    const packet = received.translated ? received : this.#translate(received)
    if (!packet) return failure('refused')
    const { ip, port, payload, timeout } = packet
    const pod = kernel.pods.get(ip)
    if (!pod && machineIpOf(ip) !== this.#env.self.ip) {
      const host = machineIpOf(ip)
      const machine = kernel.routes.machineOf(ip) ?? (kernel.routes.hasMachine(host) && host)
      if (!machine && isServiceIp(kernel, ip)) return yield* this.#drop(timeout)
      if (!machine || machine === this.#env.self.ip) return failure('no route')
      if (cloudRouteFault(this.#env, kernel, packet)) return yield* this.#drop(timeout)
      return yield* this.#call(machine, packet)
    }
    if (pod && forwardingFault(this.#env, kernel, packet)) return yield* this.#drop(timeout)
    if (pod && !policyEnforcer.allowsToPod(pod, packet)) return yield* this.#drop(timeout)
    const server = this.#env.host.find<ReadOnlyServer>(readOnlyServerName(ip, port))
    if (server) return yield* wait(server.handle(payload.http as HttpRequest))
    return !pod || pod.listens(port, 'tcp') ? undefined : failure('refused')
  }

  *#drop(timeout: Micros): Task<ReadOnlyOutcome> {
    yield* wait(this.#readOnly.clock.sleep(timeout, 'http.timeout'))
    return failure('timeout')
  }

  /** Applies the Service rules. Undefined if the Service has no endpoint. */
  #translate(packet: Packet): Packet | undefined {
    const { rules, topology } = this.#options.kernel
    const destination = rules.byAddress(packet.ip, packet.port, 'TCP')
    if (!destination) return { ...packet, translated: true }
    const { endpoints, isLocal } = destination
    const backends = isLocal
      ? endpoints.localEndpoints(topology.node)
      : endpoints.clusterEndpoints(topology)
    const backend = backends.length > 0 && backends[this.#readOnly.random.below(backends.length)]
    return backend ? { ...packet, ip: backend.ip, port: backend.port, translated: true } : undefined
  }

  *#call(machine: string, packet: Packet): Task<ReadOnlyOutcome> {
    const to = `${machine}:${this.#options.port}`
    const result = yield* wait(
      this.#readOnly.network.call(to, packet, packet.timeout, 'http.request'),
    )
    return result.ok ? (result.value as ReadOnlyOutcome) : failure(result.error)
  }
}
