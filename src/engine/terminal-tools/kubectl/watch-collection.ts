import type { ApiRequest, ApiResponse, WatchEvent } from '../../client/request'
import { Channel, type Task, wait } from '../../sim/task'
import type { Call } from './call'
import { requestTimeoutOf } from './client'
import { bodyOf } from './failure'

type WatchMessage<T> =
  | { readonly event: WatchEvent<T> }
  | { readonly end: ApiResponse }
  | { readonly isInterrupted: true }

/**
 * Watches a collection and passes each event to `onEvent`, until Ctrl+C, `--request-timeout` or the
 * end of the watch. `request` has the collection's path and the `resourceVersion` to start from.
 * Returns the exit code.
 */
export function* watchCollection<T>(
  call: Call,
  request: ApiRequest,
  onEvent: (event: WatchEvent<T>) => Task<unknown>,
): Task<number> {
  const messages = new Channel<WatchMessage<T>>()
  const watch = call.client.server.watch(
    { ...request, query: { ...request.query, watch: 'true' } },
    {
      onEvent: (event) => messages.send({ event: event as WatchEvent<T> }),
      onClose: (end) => messages.send({ end }),
    },
  )
  call.env.onInterrupt(() => messages.send({ isInterrupted: true }))
  const timeout = requestTimeoutOf(call.flags)
  if (timeout > 0) {
    call.env.sleep(timeout).onDone(() => messages.send({ end: { status: 200, body: {} } }))
  }
  try {
    for (;;) {
      const next = yield* wait(messages.receive())
      if ('isInterrupted' in next) return 1
      if ('end' in next) {
        if (next.end.status !== 0) bodyOf(next.end)
        return 0
      }
      if (next.event.type !== 'BOOKMARK') yield* onEvent(next.event)
    }
  } finally {
    watch.close()
    call.env.onInterrupt(undefined)
  }
}
