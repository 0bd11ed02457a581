import type { Transport } from '#engine/client/transport'
import { delayTransport } from './delayed-transport'

/**
 * Delays client requests while an engine starts. Reads wait for the end of the replay, so that they
 * don't observe its intermediate states. Writes also wait for the boot, which includes loading the
 * rest of the engine's code.
 */
export class StartupQueue {
  /** Resolves when clients may read the cluster. Undefined if there is no need to wait. */
  whenReadable: Promise<void> | undefined
  /** Resolves when clients may change the cluster. Undefined if there is no need to wait. */
  whenWritable: Promise<void> | undefined

  /** `replayed` is undefined for a new cluster. */
  constructor(replayed: Promise<unknown> | undefined, booted: Promise<unknown>) {
    this.whenReadable = replayed?.then(() => {
      this.whenReadable = undefined
    })
    this.whenWritable = booted.then(() => {
      this.whenWritable = undefined
    })
  }

  /** `onConnect` is called before a connection waits, so that its code can download meanwhile. */
  wrap(transport: Transport, onConnect: () => void): Transport {
    const delayed = delayTransport((kind) => {
      const ready = kind === 'read' ? this.whenReadable : this.whenWritable
      return ready?.then(() => transport) ?? transport
    })
    const connect: Transport['connect'] = (...args) => {
      onConnect()
      return delayed.connect(...args)
    }
    return { ...delayed, connect }
  }
}
