import type { Identity } from '../../client/request'
import { apiServerPort, type WireRequest } from '../../client/wire'
import type { Peer } from '../../sim/network'
import type { Process, ProcessEnv, ProcessFactory } from '../../sim/process'
import { type Micros, millis, seconds } from '../../sim/time'
import { Forwarder } from './forwarder'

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
const intervalDefault: Micros = seconds(4)
const downInterval: Micros = seconds(2)
const fastInterval: Micros = millis(500)
const healthTimeout: Micros = seconds(1)
const failuresToDown = 2

const nobody: Identity = { user: 'system:anonymous', groups: ['system:unauthenticated'] }

interface Backend {
  readonly address: string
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

export class LoadBalancer implements Process {
  readonly #env: ProcessEnv
  readonly #options: LoadBalancerOptions
  readonly #backends: readonly Backend[]
  readonly #assigned = new Map<string, Backend>()
  /**
   * Caches each client's `machine/process` name, keyed weakly by its `Peer`, to avoid building the
   * string on every request.
   */
  readonly #names = new WeakMap<Peer, string>()
  readonly #requests: Forwarder<Backend>
  /** Forwards the read-only requests that run on the mirror, where they can't affect the run. */
  readonly #looks: Forwarder<Backend>

  constructor(env: ProcessEnv, options: LoadBalancerOptions) {
    this.#env = env
    this.#options = options
    this.#backends = options.backends.map((address) => ({
      address,
      healthy: false,
      failures: 0,
      clients: 0,
    }))
    const { listen = apiServerPort } = options
    this.#requests = new Forwarder(env, listen, {
      choose: (peer, not) => this.#choose(peer, not),
      leave: (peer, backend) => this.#leave(peer, backend),
    })
    this.#looks = new Forwarder(env.mirror, listen, {
      choose: (peer, not) => this.#best(peer, not),
      leave: () => {},
    })
  }

  start(): void {
    const { listen = apiServerPort } = this.#options
    this.#env.network.listen(listen, this.#requests)
    this.#env.mirror.network.listen(listen, this.#looks)
    for (const backend of this.#backends) this.#check(backend)
  }

  inspect(): unknown {
    return {
      backends: this.#backends.map((backend) => {
        const { address, healthy, clients } = backend
        return { address, healthy, clients, connections: this.#requests.connections(backend) }
      }),
    }
  }

  #check(backend: Backend): void {
    const { healthPath = '/readyz', healthInterval = intervalDefault } = this.#options
    const probe: WireRequest = { request: { method: 'GET', path: healthPath }, identity: nobody }
    const { network, clock } = this.#env
    network.call(backend.address, probe, healthTimeout, 'lb.health').onDone((answer) => {
      const status = answer.ok ? (answer.value as { readonly status?: number }).status : 0
      if (status === 200) this.#up(backend)
      else if (++backend.failures >= failuresToDown) this.#down(backend)
      const next = this.#isInDoubt(backend)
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
  #isInDoubt({ healthy, failures }: Backend): boolean {
    if (healthy) return failures > 0
    return !this.#backends.some((other) => other.healthy)
  }

  #up(backend: Backend): void {
    backend.failures = 0
    if (backend.healthy) return
    backend.healthy = true
    this.#env.note('lb.up', backend.address)
  }

  #down(backend: Backend): void {
    if (!backend.healthy) return
    backend.healthy = false
    this.#env.note('lb.down', backend.address)
    this.#release(backend)
    this.#requests.breakOff(backend)
    this.#looks.breakOff(backend)
  }

  #release(backend: Backend): void {
    for (const [client, assigned] of this.#assigned) {
      if (assigned === backend) this.#assigned.delete(client)
    }
    backend.clients = 0
  }

  #choose(peer: Peer, not: Backend | undefined): Backend | undefined {
    const best = this.#best(peer, not)
    const client = this.#nameOf(peer)
    const present = this.#assigned.get(client)
    if (!best || best === present) return best
    if (present) present.clients--
    best.clients++
    this.#assigned.set(client, best)
    return best
  }

  /**
   * Returns the client's current backend if it is usable, or else the healthy backend with the
   * fewest clients.
   */
  #best(peer: Peer, not: Backend | undefined): Backend | undefined {
    const present = this.#assigned.get(this.#nameOf(peer))
    if (present?.healthy && present !== not) return present
    let best: Backend | undefined
    for (const backend of this.#backends) {
      if (!backend.healthy || backend === not) continue
      if (!best || backend.clients < best.clients) best = backend
    }
    return best
  }

  /**
   * Moves a client to another backend after its connection was refused. If there is no other, the
   * client is left unassigned.
   */
  #leave(peer: Peer, backend: Backend): void {
    const other = this.#choose(peer, backend)
    if (!other) this.#assigned.delete(this.#nameOf(peer))
  }

  #nameOf(peer: Peer): string {
    let name = this.#names.get(peer)
    if (name === undefined) {
      name = `${peer.machine}/${peer.process}`
      this.#names.set(peer, name)
    }
    return name
  }
}
