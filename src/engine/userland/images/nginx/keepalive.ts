// nginx's `ngx_http_upstream_keepalive_module`: the idle connections to an upstream's servers.
import { type Micros, seconds } from '../../../sim/time'
import type { TcpConnection } from '../../net/connection'

/** The default of an upstream's `keepalive_timeout`. */
const idleTimeout = seconds(60)
/** The default of `keepalive_requests`, for clients and for upstreams. */
export const keepaliveRequestsMax = 1_000

interface Entry {
  readonly server: string
  readonly connection: TcpConnection
  readonly idleSince: Micros
}

export class KeepaliveCache {
  /** The most recently used entry is last. */
  #entries: Entry[] = []

  /** Removes and returns the latest idle connection to a server. Undefined if there is none. */
  take(server: string, now: Micros): TcpConnection | undefined {
    for (const { connection, idleSince } of this.#entries) {
      if (now - idleSince >= idleTimeout) connection.close()
    }
    this.#entries = this.#entries.filter(({ connection }) => connection.isOpen)
    const index = this.#entries.findLastIndex((entry) => entry.server === server)
    return index < 0 ? undefined : this.#entries.splice(index, 1)[0]?.connection
  }

  /** Keeps a connection, and closes the oldest ones beyond `size`. */
  put(entry: Entry, size: number): void {
    this.#entries.push(entry)
    while (this.#entries.length > size) this.#entries.shift()?.connection.close()
  }
}
