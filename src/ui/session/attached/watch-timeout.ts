import type { Transport } from '#engine/client/transport'
import { schedule } from '../objects/reflector'

/** client-go's `defaultMinWatchTimeout`. Each watch asks for a random time of up to twice this. */
const WATCH_SECONDS_MIN = 300
const GRACE_SECONDS = 15

/**
 * Asks the API server to end each watch after some minutes, and ends an overdue one itself. A proxy
 * can hold a connection open after it has lost the API server.
 */
export function withWatchTimeouts(transport: Transport): Transport {
  return {
    ...transport,
    watch(request, sink) {
      const seconds = Math.floor(WATCH_SECONDS_MIN * (1 + Math.random()))
      const expire = () => {
        watch.close()
        sink.onClose({ status: 0, body: { message: 'the watch is overdue' } })
      }
      const cancel = schedule(expire, (seconds + GRACE_SECONDS) * 1000)
      const onClose: typeof sink.onClose = (end) => {
        cancel()
        sink.onClose(end)
      }
      const query = { ...request.query, timeoutSeconds: String(seconds) }
      const watch = transport.watch({ ...request, query }, { ...sink, onClose })
      return {
        close() {
          cancel()
          watch.close()
        },
      }
    },
  }
}
