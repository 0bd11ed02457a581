import type { PortService, Socket } from '../../../userland/net/network'

export type Protocol = Socket['protocol']

/** The container that owns a listening socket. */
export interface PortOwner {
  /** Starts the container's programs again if it is idle or deferred. */
  wake(): void
}

/** A listening socket, with its service and the container that owns it. */
export interface Listener extends Socket, Pick<PortService, 'routes'> {
  /** The handlers of the listening program. Absent while its container is idle or deferred. */
  readonly service?: PortService
  readonly owner: PortOwner
  readonly sandboxId: string
  /** Whether the socket has ever received a request. */
  hasReceivedRequest?: boolean
}

/** Whether a socket refuses packets to the pod's address, also while its container is idle. */
export const isOnLoopback = ({ address }: Socket): boolean => address === '127.0.0.1'

/**
 * The listening sockets of one network namespace: a pod's, or the machine's, which its hostNetwork
 * pods share.
 */
export class Sockets {
  #listeners: readonly Listener[] = noListeners

  get all(): readonly Listener[] {
    return this.#listeners
  }

  /** Adds a listening socket. Returns false if its port is already in use. */
  open(listener: Listener): boolean {
    const holder = this.at(listener.port, listener.protocol)
    if (holder && (!holder.service?.isPreemptible || listener.service?.isPreemptible)) return false
    if (holder) this.close((other) => other === holder)
    this.#listeners = this.#listeners.concat(listener)
    return true
  }

  /** Returns the socket that listens on a port, in the given sandbox or else in any. */
  at(port: number, protocol: Protocol, sandboxId?: string): Listener | undefined {
    for (const listener of this.#listeners) {
      if (listener.port !== port || listener.protocol !== protocol) continue
      if (sandboxId === undefined || listener.sandboxId === sandboxId) return listener
    }
    return undefined
  }

  /**
   * Returns the service that handles a request to a port, waking its container if it is idle.
   * Undefined if nothing listens.
   */
  service(port: number, protocol: Protocol, sandboxId: string): PortService | undefined {
    const listener = this.at(port, protocol, sandboxId)
    if (!listener) return undefined
    listener.hasReceivedRequest = true
    if (!listener.service) listener.owner.wake()
    return this.at(port, protocol, sandboxId)?.service
  }

  /**
   * Drops the services of a container that goes idle. Its ports stay open, and a request wakes it.
   */
  markIdle(owner: PortOwner): void {
    this.#listeners = this.#listeners.map((listener) => {
      if (listener.owner !== owner) return listener
      const { protocol, address, port, pid, sandboxId, routes } = listener
      return { protocol, address, port, pid, owner, sandboxId, routes }
    })
  }

  /**
   * Opens ports for a container whose startup is deferred. If one is in use, opens none and returns
   * false.
   */
  openDeferred(listeners: readonly Listener[]): boolean {
    if (listeners.some(({ port, protocol }) => this.at(port, protocol))) return false
    this.#listeners = this.#listeners.concat(listeners)
    return true
  }

  close(shouldClose: (listener: Listener) => boolean): void {
    if (!this.#listeners.some(shouldClose)) return
    const remaining = this.#listeners.filter((listener) => !shouldClose(listener))
    this.#listeners = remaining.length > 0 ? remaining : noListeners
  }
}

const noListeners: readonly Listener[] = []
