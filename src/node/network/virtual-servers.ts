import { withPort } from '../../api/machinery/address-range'
import { type Micros, minutes } from '../../sim/time'
import type { Transport } from '../../userland/net/network'
import type { Backend } from './endpoints'

/** What IPVS noted of a connection that it led to a server. Addresses have their ports. */
export interface Connection {
  readonly protocol: Transport
  readonly client: string
  readonly virtual: string
  readonly server: string
  readonly began: Micros
  /** Missing: it is still open. */
  ended?: Micros | undefined
}

/** Of all connections that a server ever got by way of one address. */
export interface Totals {
  connections: number
  requests: number
  answers: number
  bytesIn: number
  bytesOut: number
}

const noTotals: Totals = { connections: 0, requests: 0, answers: 0, bytesIn: 0, bytesOut: 0 }
const connectionsMax = 4096
/** Nothing is heard of an open connection for so long: it is forgotten. */
const silenceMax = minutes(15)
const afterClose = minutes(2)
const afterPacket = minutes(5)
const firstPort = 32_768
const portCount = 28_232

export const schedulers = ['rr', 'wrr', 'lc', 'wlc', 'lblc', 'lblcr', 'sh', 'dh', 'sed', 'nq', 'mh']

export const serverText = ({ ip, port }: Pick<Backend, 'ip' | 'port'>): string => withPort(ip, port)

interface Asked {
  /** `10.96.0.10:53/UDP`. */
  readonly key: string
  readonly client: string
  readonly address: string
  readonly now: Micros
}

/** The kernel's IP Virtual Server: connections, and who gets the next one. All weights are 1. */
export class VirtualServers {
  /** The server that each address led to last. */
  readonly #last = new Map<string, string>()
  readonly #totals = new Map<string, Totals>()
  #connections: Connection[] = []
  #port = 0

  /** `backends` is not empty. */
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
        // Whoever leaves or comes moves nobody else's clients.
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
    // Nobody tells the client's port: each connection has one of its own.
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

  /** Something more is said over a connection. */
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

  /** Those that the kernel still knows. */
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

/** Open and closed connections by server. Packets that need no connection count as closed ones. */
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

/** When the kernel forgets it. */
export function expiryOf({ protocol, began, ended }: Connection): Micros {
  if (protocol === 'udp') return began + afterPacket
  return ended === undefined ? began + silenceMax : ended + afterClose
}

const keyOf = ({ virtual, protocol }: Pick<Connection, 'protocol' | 'virtual'>): string =>
  `${virtual}/${protocol.toUpperCase()}`
const totalsKey = (of: Pick<Connection, 'protocol' | 'virtual' | 'server'>): string =>
  `${keyOf(of)} ${of.server}`

/** An open connection weighs as much as 256 closed ones. */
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

/** FNV-1a. */
function hash(text: string): number {
  let value = 0x811c9dc5
  for (let i = 0; i < text.length; i++) {
    value = Math.imul(value ^ text.charCodeAt(i), 0x01000193)
  }
  return value >>> 0
}

/** Servers fill a table of 256 places in turn; an address always leads to the same place. */
const bucketOf = (address: string): number => hash(address) >>> 24
