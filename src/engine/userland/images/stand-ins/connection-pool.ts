import type { TcpConnection } from '../../net/connection'

/** The connections that a stand-in keeps to one database. Its calls use them in turn. */
export class ConnectionPool {
  readonly #size: number
  /** The open connections, the least recently used first. */
  readonly #connections = new Set<TcpConnection>()
  #isFilling = false

  constructor(size: number) {
    this.#size = size
  }

  /** Undefined if the pool is empty. The call then needs a connection of its own. */
  next(): TcpConnection | undefined {
    const [first] = this.#connections
    if (first && this.#connections.delete(first)) this.#connections.add(first)
    return first
  }

  /** Opens the missing connections one after another, until one fails. */
  fill(connect: (onEnd: (connection: TcpConnection) => void) => void): void {
    if (this.#isFilling || this.#connections.size >= this.#size) return
    this.#isFilling = true
    connect((connection) => {
      this.#isFilling = false
      if (!connection.isOpen) return
      this.#connections.add(connection)
      connection.closed.onDone(() => this.#connections.delete(connection))
      this.fill(connect)
    })
  }
}
