import type { Connection, ConnectionInput } from '../../client/connection'
import type { ApiRequest } from '../../client/request'
import type { Transport, WatchHandle, WatchSink } from '../../client/transport'
import { isReadOnly } from '../../cluster/read-only'

/**
 * Delays client requests while an engine starts. Reads wait for the end of the replay, so that they
 * don't observe its intermediate states. Writes also wait for the boot, which includes loading the
 * rest of the engine's code.
 */
export class StartupQueue {
  #whenReadable: Promise<unknown> | undefined
  #whenWritable: Promise<unknown> | undefined

  /**
   * `replayed` resolves when the stored run has been replayed, and is undefined for a new cluster.
   */
  constructor(replayed: Promise<unknown> | undefined, booted: Promise<unknown>) {
    this.#whenReadable = replayed?.then(() => {
      this.#whenReadable = undefined
    })
    this.#whenWritable = booted.then(() => {
      this.#whenWritable = undefined
    })
  }

  /**
   * Resolves when clients may read the cluster, which is after a stored run has been replayed.
   * Undefined if there is no need to wait.
   */
  get whenReadable(): Promise<unknown> | undefined {
    return this.#whenReadable
  }

  /**
   * Resolves when clients may change the cluster, which is after the boot. Undefined if there is no
   * need to wait.
   */
  get whenWritable(): Promise<unknown> | undefined {
    return this.#whenWritable
  }

  /**
   * Wraps a transport so that its reads wait for the replay, and its writes and connections wait
   * for the boot.
   */
  wrap(transport: Transport): Transport {
    return {
      send: async <T>(request: ApiRequest) => {
        const isRead = request.method === 'GET' && isReadOnly(request)
        await (isRead ? this.whenReadable : this.whenWritable)
        return transport.send<T>(request)
      },
      watch: <T>(request: ApiRequest, sink: WatchSink<T>) =>
        watchAfter(this.whenReadable, () => transport.watch(request, sink)),
      connect: (request, onFrame) =>
        connectAfter(this.whenWritable, () => transport.connect(request, onFrame)),
    }
  }
}

/** Opens a connection once `ready` resolves, and buffers its input until then. */
export function connectAfter(
  ready: Promise<unknown> | undefined,
  open: () => Connection,
): Connection {
  if (!ready) return open()
  const buffered: ConnectionInput[] = []
  let connection: Connection | undefined
  ready.then(() => {
    connection = open()
    for (const input of buffered) connection.send(input)
  })
  return { send: (input) => (connection ? connection.send(input) : void buffered.push(input)) }
}

/** Starts a watch once `ready` resolves, unless the client has closed it by then. */
export function watchAfter(
  ready: Promise<unknown> | undefined,
  watch: () => WatchHandle,
): WatchHandle {
  if (!ready) return watch()
  let handle: WatchHandle | undefined
  let isClosed = false
  ready.then(() => {
    if (!isClosed) handle = watch()
  })
  return {
    close: () => {
      isClosed = true
      handle?.close()
    },
  }
}
