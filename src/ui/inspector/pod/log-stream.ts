// Follows a container's log in one request, like `kubectl logs --follow`.
import type { ApiRequest, ApiResponse } from '#engine/client/request'
import type { Transport, WatchHandle } from '#engine/client/transport'

/** The wait before the log of a stream that ended is requested again, for a restarted container. */
const REOPEN_MS = 10_000
/** New lines are collected for this long, so that a busy log doesn't render once per line. */
const PUBLISH_MS = 200
/** The most characters that are kept, whatever the number of lines. */
const CHARACTERS_MAX = 1_000_000

interface StreamOptions {
  readonly linesMax: number
  /** Receives the last lines, whenever they change. */
  onText(text: string): void
  onError(response: ApiResponse): void
}

/** Streams the last `linesMax` lines of the log that `request` reads, until it is closed. */
export function streamLog(
  transport: Transport,
  request: ApiRequest,
  { linesMax, onText, onError }: StreamOptions,
): WatchHandle {
  let stream: WatchHandle | undefined
  let timer: ReturnType<typeof setTimeout> | undefined
  const open = () => {
    let text = ''
    timer = undefined
    const publish = () => {
      timer = undefined
      text = lastLines(text.slice(-CHARACTERS_MAX), linesMax)
      onText(text)
    }
    const append = (chunk: string) => {
      text += chunk
      timer ??= setTimeout(publish, PUBLISH_MS)
    }
    stream = transport.watch(
      { ...request, query: { ...request.query, follow: 'true' } },
      {
        onOpen: () => append(''),
        onEvent: () => {},
        onText: append,
        onClose: (end) => {
          clearTimeout(timer)
          const isBroken = end.status === 0 && text !== ''
          if (end.status === 200 || end.status === 204 || isBroken) publish()
          else onError(end)
          timer = setTimeout(open, REOPEN_MS)
        },
      },
    )
  }
  open()
  return {
    close() {
      stream?.close()
      clearTimeout(timer)
    },
  }
}

function lastLines(text: string, count: number): string {
  return text
    .split(/(?<=\n)/)
    .slice(-count)
    .join('')
}
