import type { Connection, ConnectionInput } from '#engine/client/connection'
import type { ApiRequest, ApiResponse } from '#engine/client/request'
import type { AbortSignalLike, Transport, WatchHandle } from '#engine/client/transport'
import { isReadOnly } from '#engine/cluster/read-only'
import { failureResponse } from './link'

/** A transport, or the promise of one. If that rejects, requests end with status 0. */
type Eventual = Transport | Promise<Transport>

/** Sends each request to the transport that `choose` returns for it, once that is available. */
export function delayTransport(choose: (kind: 'read' | 'input') => Eventual): Transport {
  const failureOf = (error: Error) => failureResponse(error.message)
  return {
    send: <T>(request: ApiRequest, signal?: AbortSignalLike) =>
      Promise.resolve(choose(isRead(request) ? 'read' : 'input')).then(
        (transport) => transport.send<T>(request, signal),
        (error) => failureOf(error) as ApiResponse<T>,
      ),
    watch(request, sink) {
      const target = choose('read')
      if (!(target instanceof Promise)) return target.watch(request, sink)
      const open = (transport: Transport) => transport.watch(request, sink)
      return watchAfter(target, open, (error) => sink.onClose(failureOf(error)))
    },
    connect(request, onFrame) {
      const target = choose('input')
      if (!(target instanceof Promise)) return target.connect(request, onFrame)
      const buffered: ConnectionInput[] = []
      let connection: Connection | undefined
      target.then(
        (transport) => {
          connection = transport.connect(request, onFrame)
          for (const input of buffered) connection.send(input)
        },
        (error) => onFrame({ type: 'done', response: failureOf(error) }),
      )
      return { send: (input) => (connection ? connection.send(input) : void buffered.push(input)) }
    },
  }
}

const isRead = (request: ApiRequest): boolean => request.method === 'GET' && isReadOnly(request)

/** Opens a watch once `ready` resolves, unless the client has closed it by then. */
export function watchAfter<T>(
  ready: Promise<T>,
  open: (value: T) => WatchHandle,
  onError?: (error: Error) => void,
): WatchHandle {
  let handle: WatchHandle | undefined
  let isClosed = false
  ready.then(
    (value) => {
      if (!isClosed) handle = open(value)
    },
    (error) => isClosed || onError?.(error),
  )
  return {
    close() {
      isClosed = true
      handle?.close()
    },
  }
}
