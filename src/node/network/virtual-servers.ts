import { withPort } from '../../api/machinery/address-range'
import { type Micros, minutes } from '../../sim/time'
import type { Transport } from '../../userland/net/network'
import type { Backend } from './endpoints'

/** An entry in the IPVS connection table. `client`, `virtual` and `server` are `address:port`. */
export interface Connection {
  readonly protocol: Transport
  readonly client: string
  readonly virtual: string
  readonly server: string
  readonly began: Micros
  /** When the connection was closed. Undefined while it is open. */
  ended?: Micros | undefined
}

/**
 * The cumulative counters of one real server behind one virtual address, as in `ipvsadm --stats`.
 */
export interface Totals {
  connections: number
  requests: number
  answers: number
  bytesIn: number
  bytesOut: number
}

const noTotals: Totals = { connections: 0, requests: 0, answers: 0, bytesIn: 0, bytesOut: 0 }
const connectionsMax = 4096
/**
 * The IPVS default timeouts for an open TCP connection, a closed TCP connection and a UDP entry.
 */
const silenceMax = minutes(15)
const afterClose = minutes(2)
const afterPacket = minutes(5)
const firstPort = 32_768
const portCount = 28_232

export const schedulers = ['rr', 'wrr', 'lc', 'wlc', 'lblc', 'lblcr', 'sh', 'dh', 'sed', 'nq', 'mh']

export const serverText = ({ ip, port }: Pick<Backend, 'ip' | 'port'>): string => withPort(ip, port)

interface Asked {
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
  readonly #totals = new Map<string, Totals>()
  #connections: Connection[] = []
  #port = 0

  /** Chooses a real server with the named IPVS scheduler. `backends` must not be empty. */
  choose(scheduler: string, backends: readonly Backend[], asked: Asked): Backend {
    const { key, client, address } = asked
    const first = backends[0] as Backend
    const at = (index: number) => backends[index % backends.length] as Backend
    switch (scheduler) {
      case 'sh':
        return at(bucketOf(client))
      case 'dh':
        return at(bucketOf(address))
      case 'mh':
        // Rendezvous hashing stands in for Maglev: adding or removing a server moves only its own
        // clients.
        return least(backends, (backend) => -hash(`${client} ${serverText(backend)}`))
      case 'lc':
      case 'wlc':
      case 'sed':
      case 'nq': {
        const load = this.#loads(asked)
        if (scheduler === 'lc' || scheduler === 'wlc') return least(backends, overhead(load))
        const active = (backend: Backend) => load.get(serverText(backend))?.active ?? 0
        const idle = scheduler === 'nq' && backends.find((backend) => active(backend) === 0)
        return idle || least(backends, active)
      }
      case 'lblc':
      case 'lblcr': {
        const load = this.#loads(asked)
        const present = backends.find((backend) => serverText(backend) === this.#last.get(key))
        const active = (backend: Backend) => load.get(serverText(backend))?.active ?? 0
        const isOverloaded =
          present && active(present) > 1 && backends.some((backend) => active(backend) === 0)
        const chosen = present && !isOverloaded ? present : least(backends, overhead(load))
        this.#last.set(key, serverText(chosen))
        return chosen
      }
      default: {
        const last = this.#last.get(key)
        const before = backends.findIndex((backend) => serverText(backend) === last)
        const next = before < 0 ? first : at(before + 1)
        this.#last.set(key, serverText(next))
        return next
      }
    }
  }

  open(made: Omit<Connection, 'client' | 'ended'>, client: string): Connection {
    const { began: now } = made
    if (this.#connections.length >= connectionsMax) {
      const known = this.#connections.filter((each) => expiryOf(each) > now)
      this.#connections = known.slice(-connectionsMax / 2)
    }
    // Packets carry no source port, so each connection is assigned the next ephemeral port.
    const port = firstPort + (this.#port++ % portCount)
    const connection: Connection = { ...made, client: withPort(client, port) }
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
  count(connection: Connection, bytes: number): void {
    connection.ended = undefined
    const totals = this.#totals.get(totalsKey(connection))
    if (!totals) return
    totals.requests++
    totals.bytesIn += bytes
  }

  close(connection: Connection, now: Micros, bytes: number): void {
    connection.ended = now
    const totals = this.#totals.get(totalsKey(connection))
    if (!totals) return
    totals.answers++
    totals.bytesOut += bytes
  }

  /** Returns the connection entries that have not expired. */
  connections(now: Micros): readonly Connection[] {
    return this.#connections.filter((connection) => expiryOf(connection) > now)
  }

  totals(of: Pick<Connection, 'protocol' | 'virtual' | 'server'>): Readonly<Totals> {
    return this.#totals.get(totalsKey(of)) ?? noTotals
  }

  #loads({ key, now }: Asked): ReadonlyMap<string, Load> {
    return loadsOf(this.connections(now).filter((each) => keyOf(each) === key))
  }
}

export interface Load {
  readonly active: number
  readonly inactive: number
}

/**
 * Counts the active and inactive connections of each real server. UDP entries count as inactive.
 */
export function loadsOf(connections: readonly Connection[]): ReadonlyMap<string, Load> {
  const loads = new Map<string, Load>()
  for (const { server, protocol, ended } of connections) {
    const { active, inactive } = loads.get(server) ?? { active: 0, inactive: 0 }
    const isActive = protocol !== 'udp' && ended === undefined
    loads.set(server, {
      active: active + (isActive ? 1 : 0),
      inactive: inactive + (isActive ? 0 : 1),
    })
  }
  return loads
}

/** Returns the time at which a connection entry expires. */
export function expiryOf({ protocol, began, ended }: Connection): Micros {
  if (protocol === 'udp') return began + afterPacket
  return ended === undefined ? began + silenceMax : ended + afterClose
}

const keyOf = ({ virtual, protocol }: Pick<Connection, 'protocol' | 'virtual'>): string =>
  `${virtual}/${protocol.toUpperCase()}`
const totalsKey = (of: Pick<Connection, 'protocol' | 'virtual' | 'server'>): string =>
  `${keyOf(of)} ${of.server}`

/**
 * The load measure of IPVS's least-connection schedulers: an active connection weighs as much as
 * 256 inactive ones.
 */
const overhead = (loads: ReadonlyMap<string, Load>) => (backend: Backend) => {
  const { active = 0, inactive = 0 } = loads.get(serverText(backend)) ?? {}
  return active * 256 + inactive
}

function least(backends: readonly Backend[], weigh: (backend: Backend) => number): Backend {
  let [best, lowest] = [backends[0] as Backend, Number.POSITIVE_INFINITY]
  for (const backend of backends) {
    const weight = weigh(backend)
    if (weight < lowest) [best, lowest] = [backend, weight]
  }
  return best
}

/** Hashes a string with 32-bit FNV-1a. */
function hash(text: string): number {
  let value = 0x811c9dc5
  for (let i = 0; i < text.length; i++) {
    value = Math.imul(value ^ text.charCodeAt(i), 0x01000193)
  }
  return value >>> 0
}

/**
 * Maps an address to one of the 256 buckets of the `sh` and `dh` schedulers. Servers are assigned
 * to the buckets in turn.
 */
const bucketOf = (address: string): number => hash(address) >>> 24
