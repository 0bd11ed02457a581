import { withPort } from '../../api/networking/address-range'
import { hash32 } from '../../sim/random'
import { type Micros, minutes } from '../../sim/time'
import type { IpProtocol } from '../../userland/net/network'
import type { ServiceBackend } from './endpoints'

/** An entry in the IPVS connection table. `client`, `virtual` and `server` are `address:port`. */
export interface IpvsConnection {
  readonly protocol: IpProtocol
  readonly client: string
  readonly virtual: string
  readonly server: string
  readonly startedAt: Micros
  /** When the connection was closed. Undefined while it is open. */
  closedAt?: Micros | undefined
}

/**
 * The cumulative counters of one real server behind one virtual address, as in `ipvsadm --stats`.
 */
export interface IpvsTotals {
  connections: number
  requests: number
  responses: number
  bytesIn: number
  bytesOut: number
}

const noTotals: IpvsTotals = { connections: 0, requests: 0, responses: 0, bytesIn: 0, bytesOut: 0 }
const connectionsMax = 4096
/**
 * The IPVS default timeouts for an open TCP connection, a closed TCP connection and a UDP entry.
 */
const tcpTimeout = minutes(15)
const tcpFinTimeout = minutes(2)
const udpTimeout = minutes(5)
const firstPort = 32_768
const portCount = 28_232

export const ipvsSchedulers = [
  'rr',
  'wrr',
  'lc',
  'wlc',
  'lblc',
  'lblcr',
  'sh',
  'dh',
  'sed',
  'nq',
  'mh',
]

export const serverAddress = ({ ip, port }: Pick<ServiceBackend, 'ip' | 'port'>): string =>
  withPort(ip, port)

interface SchedulingRequest {
  /** The key of the virtual service, such as `10.96.0.10:53/UDP`. */
  readonly key: string
  readonly client: string
  readonly address: string
  readonly now: Micros
}

/**
 * The Linux kernel's IP Virtual Server (IPVS): its connection table and schedulers. All real
 * servers have weight 1.
 */
export class VirtualServers {
  /** The real server that was chosen last, by virtual service key. */
  readonly #last = new Map<string, string>()
  readonly #totals = new Map<string, IpvsTotals>()
  #connections: IpvsConnection[] = []
  #port = 0

  /** Chooses a real server with the named IPVS scheduler. `backends` must not be empty. */
  choose(
    scheduler: string,
    backends: readonly ServiceBackend[],
    request: SchedulingRequest,
  ): ServiceBackend {
    const { key, client, address } = request
    const first = backends[0] as ServiceBackend
    const at = (index: number) => backends[index % backends.length] as ServiceBackend
    switch (scheduler) {
      case 'sh':
        return at(bucketOf(client))
      case 'dh':
        return at(bucketOf(address))
      case 'mh':
        // Rendezvous hashing stands in for Maglev: adding or removing a server moves only its own
        // clients.
        return minBy(backends, (backend) => -hash32(`${client} ${serverAddress(backend)}`))
      case 'lc':
      case 'wlc':
      case 'sed':
      case 'nq': {
        const load = this.#loads(request)
        if (scheduler === 'lc' || scheduler === 'wlc') return minBy(backends, overhead(load))
        const active = (backend: ServiceBackend) => load.get(serverAddress(backend))?.active ?? 0
        const idle = scheduler === 'nq' && backends.find((backend) => active(backend) === 0)
        return idle || minBy(backends, active)
      }
      case 'lblc':
      case 'lblcr': {
        const load = this.#loads(request)
        const current = backends.find((backend) => serverAddress(backend) === this.#last.get(key))
        const active = (backend: ServiceBackend) => load.get(serverAddress(backend))?.active ?? 0
        const isOverloaded =
          current && active(current) > 1 && backends.some((backend) => active(backend) === 0)
        const chosen = current && !isOverloaded ? current : minBy(backends, overhead(load))
        this.#last.set(key, serverAddress(chosen))
        return chosen
      }
      default: {
        const last = this.#last.get(key)
        const before = backends.findIndex((backend) => serverAddress(backend) === last)
        const next = before < 0 ? first : at(before + 1)
        this.#last.set(key, serverAddress(next))
        return next
      }
    }
  }

  open(fields: Omit<IpvsConnection, 'client' | 'closedAt'>, client: string): IpvsConnection {
    const { startedAt: now } = fields
    if (this.#connections.length >= connectionsMax) {
      const unexpired = this.#connections.filter((connection) => expiryOf(connection) > now)
      this.#connections = unexpired.slice(-connectionsMax / 2)
    }
    // Packets carry no source port, so each connection is assigned the next ephemeral port.
    const port = firstPort + (this.#port++ % portCount)
    const connection: IpvsConnection = { ...fields, client: withPort(client, port) }
    this.#connections.push(connection)
    const key = totalsKey(connection)
    const totals = this.#totals.get(key) ?? { ...noTotals }
    this.#totals.delete(key)
    if (this.#totals.size >= connectionsMax) {
      this.#totals.delete(this.#totals.keys().next().value ?? '')
    }
    this.#totals.set(key, totals)
    totals.connections++
    return connection
  }

  /** Counts a request on a connection, and marks the connection as open. */
  count(connection: IpvsConnection, bytes: number): void {
    connection.closedAt = undefined
    const totals = this.#totals.get(totalsKey(connection))
    if (!totals) return
    totals.requests++
    totals.bytesIn += bytes
  }

  close(connection: IpvsConnection, now: Micros, bytes: number): void {
    connection.closedAt = now
    const totals = this.#totals.get(totalsKey(connection))
    if (!totals) return
    totals.responses++
    totals.bytesOut += bytes
  }

  /** Returns the connection entries that have not expired. */
  connections(now: Micros): readonly IpvsConnection[] {
    return this.#connections.filter((connection) => expiryOf(connection) > now)
  }

  totals(of: Pick<IpvsConnection, 'protocol' | 'virtual' | 'server'>): Readonly<IpvsTotals> {
    return this.#totals.get(totalsKey(of)) ?? noTotals
  }

  #loads({ key, now }: SchedulingRequest): ReadonlyMap<string, ConnectionCounts> {
    return loadsOf(this.connections(now).filter((connection) => keyOf(connection) === key))
  }
}

export interface ConnectionCounts {
  readonly active: number
  readonly inactive: number
}

/**
 * Counts the active and inactive connections of each real server. UDP entries count as inactive.
 */
export function loadsOf(
  connections: readonly IpvsConnection[],
): ReadonlyMap<string, ConnectionCounts> {
  const loads = new Map<string, ConnectionCounts>()
  for (const { server, protocol, closedAt } of connections) {
    const { active, inactive } = loads.get(server) ?? { active: 0, inactive: 0 }
    const isActive = protocol !== 'udp' && closedAt === undefined
    loads.set(server, {
      active: active + (isActive ? 1 : 0),
      inactive: inactive + (isActive ? 0 : 1),
    })
  }
  return loads
}

/** Returns the time at which a connection entry expires. */
export function expiryOf({ protocol, startedAt, closedAt }: IpvsConnection): Micros {
  if (protocol === 'udp') return startedAt + udpTimeout
  return closedAt === undefined ? startedAt + tcpTimeout : closedAt + tcpFinTimeout
}

const keyOf = ({ virtual, protocol }: Pick<IpvsConnection, 'protocol' | 'virtual'>): string =>
  `${virtual}/${protocol.toUpperCase()}`
const totalsKey = (of: Pick<IpvsConnection, 'protocol' | 'virtual' | 'server'>): string =>
  `${keyOf(of)} ${of.server}`

/**
 * The load measure of IPVS's least-connection schedulers: an active connection weighs as much as
 * 256 inactive ones.
 */
const overhead = (loads: ReadonlyMap<string, ConnectionCounts>) => (backend: ServiceBackend) => {
  const { active = 0, inactive = 0 } = loads.get(serverAddress(backend)) ?? {}
  return active * 256 + inactive
}

function minBy(
  backends: readonly ServiceBackend[],
  weigh: (backend: ServiceBackend) => number,
): ServiceBackend {
  let [best, lowest] = [backends[0] as ServiceBackend, Number.POSITIVE_INFINITY]
  for (const backend of backends) {
    const weight = weigh(backend)
    if (weight < lowest) [best, lowest] = [backend, weight]
  }
  return best
}

/**
 * Maps an address to one of the 256 buckets of the `sh` and `dh` schedulers. Servers are assigned
 * to the buckets in turn.
 */
const bucketOf = (address: string): number => hash32(address) >>> 24
