import type { ApiRequest, ApiResponse, WatchEvent } from '../../client/request'
import { Channel, type Task, wait } from '../../sim/task'
import type { Call } from './call'
import { requestTimeoutOf } from './client'
import { bodyOf } from './failure'

type News<T> =
  | { readonly event: WatchEvent<T> }
  | { readonly end: ApiResponse }
  | { readonly isInterrupted: true }

/**
 * Watches a collection and passes each event to `onEvent`, until Ctrl+C, `--request-timeout` or the
 * end of the watch. `request` has the collection's path and the `resourceVersion` to start from.
 * Returns the exit code.
 */
export function* followWatch<T>(
  call: Call,
  request: ApiRequest,
  hear: (event: WatchEvent<T>) => Task<unknown>,
): Task<number> {
  const news = new Channel<News<T>>()
  const watch = call.client.server.watch(
    { ...request, query: { ...request.query, watch: 'true' } },
    {
      onEvent: (event) => news.send({ event: event as WatchEvent<T> }),
      onClose: (end) => news.send({ end }),
    },
  )
  call.env.onInterrupt(() => news.send({ isInterrupted: true }))
  const patience = requestTimeoutOf(call.flags)
  if (patience > 0) {
    call.env.sleep(patience).onDone(() => news.send({ end: { status: 200, body: {} } }))
  }
  try {
    for (;;) {
      const next = yield* wait(news.receive())
      if ('isInterrupted' in next) return 1
      if ('end' in next) {
        if (next.end.status !== 0) bodyOf(next.end)
        return 0
      }
      if (next.event.type !== 'BOOKMARK') yield* hear(next.event)
    }
  } finally {
    watch.close()
    call.env.onInterrupt(undefined)
  }
}
