import { faultCause } from '../../client/causes'
import { anonymousUser } from '../../client/request'
import { apiServerPort, type WireRequest } from '../../client/wire'
import { type EventCause, leadershipKey, unknownCause } from '../../sim/causes'
import type { Peer } from '../../sim/network'
import type { MachineProcess, ProcessEnv, ProcessFactory } from '../../sim/process'
import { type Micros, millis, seconds } from '../../sim/time'
import { datapathPort } from './datapath'
import { Forwarder } from './forwarder'
import type { Packet, PacketReply } from './packet'
import { loopback } from './proxy-settings'
import { failed, failureMessages, refused } from './replies'

export interface LoadBalancerOptions {
  /** The `host:port` of each API server. */
  readonly backends: readonly string[]
  readonly listen?: number
  readonly healthPath?: string
  readonly healthInterval?: Micros
}

/**
 * The health check intervals: HAProxy's `inter`, `downinter` and `fastinter`. A backend that has
 * failed one check is rechecked at the fast interval.
 */
const defaultInterval: Micros = seconds(4)
const downInterval: Micros = seconds(2)
const fastInterval: Micros = millis(500)
const healthTimeout: Micros = seconds(1)
const failuresToDown = 2

/**
 * How long a lab command can take to change a health check's result: a fault is detected within
 * seconds, and a repaired master may first have to boot. An older command isn't the cause.
 */
const detectionMax: Micros = seconds(20)
const recoveryMax: Micros = seconds(90)

interface Backend {
  readonly address: string
  readonly machine: string
  healthy: boolean
  failures: number
  clients: number
}

/**
 * The TCP load balancer in front of the API servers, modeled on HAProxy. Each client (a process on
 * a machine) sticks to the healthy backend that had the fewest clients when it first connected.
 * After two consecutive failed health checks, a backend's in-flight requests are reset and its
 * clients move elsewhere.
 */
export function loadBalancer(options: LoadBalancerOptions): ProcessFactory {
  return (env) => new LoadBalancer(env, options)
}

export class LoadBalancer implements MachineProcess {
  readonly #env: ProcessEnv
  readonly #options: LoadBalancerOptions
  readonly #backends: readonly Backend[]
  readonly #assigned = new Map<string, Backend>()
  /**
   * Caches each client's `machine/process` name, keyed weakly by its `Peer`, to avoid building the
   * string on every request.
   */
  readonly #clientNameCache = new WeakMap<Peer, string>()
  readonly #requests: Forwarder<Backend>
  /** Forwards the read-only requests that run on the read-only loop, where they can't affect the run. */
  readonly #readOnlyRequests: Forwarder<Backend>

  constructor(env: ProcessEnv, options: LoadBalancerOptions) {
    this.#env = env
    this.#options = options
    this.#backends = options.backends.map((address) => ({
      address,
      machine: address.slice(0, address.lastIndexOf(':')),
      healthy: false,
      failures: 0,
      clients: 0,
    }))
    const { listen = apiServerPort } = options
    this.#requests = new Forwarder(env, listen, {
      choose: (peer, excluded) => this.#choose(peer, excluded),
      onRefused: (peer, backend) => this.#reassign(peer, backend),
    })
    this.#readOnlyRequests = new Forwarder(env.readOnly, listen, {
      choose: (peer, excluded) => this.#best(peer, excluded),
      onRefused: () => {},
    })
  }

  start(): void {
    const { listen = apiServerPort } = this.#options
    this.#env.network.listen(listen, this.#requests)
    this.#env.readOnly.network.listen(listen, this.#readOnlyRequests)
    this.#env.network.listen(datapathPort, {
      onCall: (packet, reply, peer) => this.#forwardPacket(packet as Packet, peer, reply),
    })
    for (const backend of this.#backends) this.#check(backend)
  }

  /** Forwards the connection of a program such as curl, which arrives through the datapath. */
  #forwardPacket(
    { port, payload, timeout }: Packet,
    peer: Peer,
    reply: (reply: PacketReply) => void,
  ): void {
    const { listen = apiServerPort } = this.#options
    const backend = port === listen ? this.#best(peer, undefined) : undefined
    if (!backend) {
      reply(port === listen ? failed(failureMessages.reset) : refused)
      return
    }
    const { network, self } = this.#env
    const packet: Packet = {
      source: self.ip,
      ip: loopback,
      port,
      payload,
      timeout,
      translated: true,
    }
    network
      .call(`${backend.machine}:${datapathPort}`, packet, timeout, 'http.request')
      .onDone((result) => {
        reply(result.ok ? (result.value as PacketReply) : failed(failureMessages[result.error]))
      })
  }

  inspect(): unknown {
    return {
      backends: this.#backends.map((backend) => {
        const { address, healthy, clients } = backend
        return { address, healthy, clients, connections: this.#requests.connections(backend) }
      }),
    }
  }

  /** The result of the health checks for each backend's machine. */
  targets(): readonly { readonly machine: string; readonly isHealthy: boolean }[] {
    return this.#backends.map(({ machine, healthy }) => ({ machine, isHealthy: healthy }))
  }

  #check(backend: Backend): void {
    const { healthPath = '/readyz', healthInterval = defaultInterval } = this.#options
    const probe: WireRequest = {
      request: { method: 'GET', path: healthPath },
      identity: anonymousUser,
    }
    const { network, clock } = this.#env
    network.call(backend.address, probe, healthTimeout, 'lb.health').onDone((result) => {
      const status = result.ok ? (result.value as { readonly status?: number }).status : 0
      if (status === 200) this.#markUp(backend)
      else if (++backend.failures >= failuresToDown) this.#markDown(backend)
      const next = this.#needsFastCheck(backend)
        ? fastInterval
        : backend.healthy
          ? healthInterval
          : downInterval
      clock.after(next, () => this.#check(backend), 'lb.check')
    })
  }

  /**
   * Whether to check a backend at the fast interval: it is healthy but failed its last check, or no
   * backend is healthy at all.
   */
  #needsFastCheck({ healthy, failures }: Backend): boolean {
    if (healthy) return failures > 0
    return !this.#backends.some((other) => other.healthy)
  }

  #markUp(backend: Backend): void {
    backend.failures = 0
    if (backend.healthy) return
    backend.healthy = true
    this.#env.note('lb.up', backend.address)
    this.#recordHealth(backend)
  }

  #markDown(backend: Backend): void {
    if (!backend.healthy) return
    backend.healthy = false
    this.#env.note('lb.down', backend.address)
    this.#recordHealth(backend)
    this.#release(backend)
    this.#requests.resetConnections(backend)
    this.#readOnlyRequests.resetConnections(backend)
  }

  #recordHealth(backend: Backend): void {
    const { causes, self } = this.#env
    const result = backend.healthy ? 'healthy' : 'unhealthy'
    causes.within(this.#causeOfChange(backend), () =>
      causes.add({
        actor: 'load-balancer',
        verb: backend.healthy ? 'markHealthy' : 'markUnhealthy',
        machine: self.machine,
        object: { kind: 'Machine', namespace: '', name: backend.machine },
        text: `marked the API server on ${backend.machine} as ${result}`,
      }),
    )
  }

  /**
   * Returns the recent change that explains a backend's new health: one to its machine, or else to
   * etcd's leadership, on which every API server's readiness depends.
   */
  #causeOfChange({ machine, healthy }: Backend): EventCause {
    const { causes, clock } = this.#env
    const since = clock.monotonic() - (healthy ? recoveryMax : detectionMax)
    const recentStep = ({ steps }: EventCause) => {
      const step = causes.step(steps[0] ?? 0)
      return step && step.time >= since ? step : undefined
    }
    const fault = faultCause(causes, machine, ['kube-apiserver', 'etcd'])
    const changes = ['kube-apiserver', 'etcd'].map((name) =>
      causes.faults.latestChange([machine], name),
    )
    const own = healthy ? changes.find((change) => change !== fault && recentStep(change)) : fault
    if (own && recentStep(own)) return own
    const leadership = causes.find(leadershipKey)
    const step = recentStep(leadership)
    return step && (step.verb === 'elect') === healthy ? leadership : unknownCause
  }

  #release(backend: Backend): void {
    for (const [client, assigned] of this.#assigned) {
      if (assigned === backend) this.#assigned.delete(client)
    }
    backend.clients = 0
  }

  #choose(peer: Peer, excluded: Backend | undefined): Backend | undefined {
    const best = this.#best(peer, excluded)
    const client = this.#nameOf(peer)
    const current = this.#assigned.get(client)
    if (!best || best === current) return best
    if (current) current.clients--
    best.clients++
    this.#assigned.set(client, best)
    return best
  }

  /**
   * Returns the client's current backend if it is usable, or else the healthy backend with the
   * fewest clients.
   */
  #best(peer: Peer, excluded: Backend | undefined): Backend | undefined {
    const current = this.#assigned.get(this.#nameOf(peer))
    if (current?.healthy && current !== excluded) return current
    let best: Backend | undefined
    for (const backend of this.#backends) {
      if (!backend.healthy || backend === excluded) continue
      if (!best || backend.clients < best.clients) best = backend
    }
    return best
  }

  /**
   * Moves a client to another backend after its connection was refused. If there is no other, the
   * client is left unassigned.
   */
  #reassign(peer: Peer, backend: Backend): void {
    const other = this.#choose(peer, backend)
    if (!other) this.#assigned.delete(this.#nameOf(peer))
  }

  #nameOf(peer: Peer): string {
    let name = this.#clientNameCache.get(peer)
    if (name === undefined) {
      name = `${peer.machine}/${peer.process}`
      this.#clientNameCache.set(peer, name)
    }
    return name
  }
}
