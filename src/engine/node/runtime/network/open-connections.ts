import { Future } from '../../../sim/task'
import { type Micros, seconds } from '../../../sim/time'
import { keepaliveTimeout, type TcpConnection } from '../../../userland/net/connection'
import { type HttpResponse, noResponse } from '../../../userland/net/network'

const expiryCheckIntervalMin: Micros = seconds(1)

/** The TCP connections of one process, which the kernel closes when the process exits. */
export class OpenConnections {
  readonly #now: () => Micros
  /** The responses that the process owes. */
  readonly #owed = new Set<Future<HttpResponse>>()
  readonly #opened = new Set<TcpConnection>()
  /** The kept connections of its clients, with the number of requests on each. */
  readonly #accepted = new Map<TcpConnection, number>()
  #drained: Future<void> | undefined
  #expiryCheckedAt: Micros = 0

  constructor(now: () => Micros) {
    this.#now = now
  }

  addOpened(connection: TcpConnection): void {
    this.#opened.add(connection)
    connection.closed.onDone(() => this.#opened.delete(connection))
  }

  /** Counts a request on a client's kept connection, and returns how many it has carried. */
  accept(connection: TcpConnection): number {
    const count = (this.#accepted.get(connection) ?? 0) + 1
    this.#accepted.set(connection, count)
    if (count === 1) connection.closed.onDone(() => this.#accepted.delete(connection))
    return count
  }

  /** Returns the response as the client gets it, which is `noResponse` if the process exits first. */
  owe(response: Future<HttpResponse>): Future<HttpResponse> {
    const sent = new Future<HttpResponse>()
    this.#owed.add(sent)
    response.onDone((value) => {
      this.#owed.delete(sent)
      sent.resolve(value)
      if (this.#owed.size === 0) this.#drained?.resolve()
    })
    return sent
  }

  /** Closes the clients' kept connections, and resolves when no response is owed. */
  drain(): Future<void> {
    for (const connection of this.#accepted.keys()) connection.close()
    this.#drained = this.#drained?.done === false ? this.#drained : new Future()
    if (this.#owed.size === 0) this.#drained.resolve()
    return this.#drained
  }

  closeAll(): void {
    for (const connection of [...this.#opened, ...this.#accepted.keys()]) connection.close()
    for (const sent of this.#owed) sent.resolve(noResponse())
    this.#owed.clear()
  }

  /**
   * Closes the connections that TCP's keepalive has given up by now. Only a later request can observe
   * that, so no timer is needed.
   */
  expireDeadClients(timeout: () => Micros = keepaliveTimeout): void {
    const now = this.#now()
    if (now - this.#expiryCheckedAt < expiryCheckIntervalMin) return
    this.#expiryCheckedAt = now
    for (const connection of this.#accepted.keys()) {
      const diedAt = connection.clientDiedAt()
      if (diedAt !== undefined && now - diedAt >= timeout()) connection.close()
    }
  }
}
