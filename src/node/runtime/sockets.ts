import type { PortService, Socket } from '../../userland/net/network'

export type Protocol = Socket['protocol']

/** A container, as the network knows it. */
export interface PortOwner {
  /** Brings back the programs that it has put to rest. */
  wake(): void
}

/** What listens at a port, and whose it is. */
export interface Listener extends Socket {
  /** Missing: its container is at rest. */
  readonly service?: PortService
  readonly owner: PortOwner
  readonly sandboxId: string
  /** Somebody has asked it something. */
  isKnown?: boolean
}

/** The ports of one network: a pod's, or the machine's with all its pods of `hostNetwork`. */
export class Sockets {
  #listeners: readonly Listener[] = none

  get all(): readonly Listener[] {
    return this.#listeners
  }

  /** False when the port is taken. */
  open(listener: Listener): boolean {
    if (this.at(listener.port, listener.protocol)) return false
    this.#listeners = this.#listeners.concat(listener)
    return true
  }

  /** Of one sandbox, or of whoever has it. */
  at(port: number, protocol: Protocol, sandboxId?: string): Listener | undefined {
    for (const listener of this.#listeners) {
      if (listener.port !== port || listener.protocol !== protocol) continue
      if (sandboxId === undefined || listener.sandboxId === sandboxId) return listener
    }
    return undefined
  }

  /** For somebody who asks it something. */
  service(port: number, protocol: Protocol, sandboxId: string): PortService | undefined {
    const listener = this.at(port, protocol, sandboxId)
    if (!listener) return undefined
    listener.isKnown = true
    if (!listener.service) listener.owner.wake()
    return this.at(port, protocol, sandboxId)?.service
  }

  /** Its ports stay open, though nobody is there until somebody asks. */
  rest(owner: PortOwner): void {
    this.#listeners = this.#listeners.map((listener) => {
      if (listener.owner !== owner) return listener
      const { protocol, address, port, pid, sandboxId } = listener
      return { protocol, address, port, pid, owner, sandboxId }
    })
  }

  /** As if they had been opened and put to rest. False, and none is open, if one of them is taken. */
  openAtRest(listeners: readonly Listener[]): boolean {
    if (listeners.some(({ port, protocol }) => this.at(port, protocol))) return false
    this.#listeners = this.#listeners.concat(listeners)
    return true
  }

  close(isClosed: (listener: Listener) => boolean): void {
    if (!this.#listeners.some(isClosed)) return
    const left = this.#listeners.filter((listener) => !isClosed(listener))
    this.#listeners = left.length > 0 ? left : none
  }
}

const none: readonly Listener[] = []
