import { Future } from '../../sim/task'
import { type Micros, seconds } from '../../sim/time'

/** How long TCP's keepalive takes to give up a dead peer. 0 stands for Linux's default. */
export const keepaliveTimeout = (idleSeconds = 0, intervalSeconds = 0, probes = 0): Micros =>
  seconds((idleSeconds || 7_200) + (intervalSeconds || 75) * (probes || 9))

/**
 * A TCP connection that a client keeps for several requests, which all reach the same server. Both
 * ends hold this object. It closes when either end closes it or exits, or when a request on it
 * fails. A machine that dies closes nothing.
 */
export class TcpConnection {
  /** Unique among the connections of the client's address. */
  readonly id: string
  /** Private, because the network freezes the messages that carry a connection. */
  readonly #closed = new Future<string>()
  /** Returns when the client's machine died, on the monotonic clock. Undefined while it runs. */
  readonly clientDiedAt: () => Micros | undefined

  constructor(id: string, clientDiedAt: () => Micros | undefined = () => undefined) {
    this.id = id
    this.clientDiedAt = clientDiedAt
  }

  /** Resolves with the server's last message, which is empty if it sent none. */
  get closed(): Future<string> {
    return this.#closed
  }

  get isOpen(): boolean {
    return !this.#closed.done
  }

  close(lastMessage = ''): void {
    this.#closed.resolve(lastMessage)
  }
}
