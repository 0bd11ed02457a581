import type { ServerResponse } from 'node:http'
import { mediaTypes, negotiate } from '../../api/machinery/negotiation'
import { writeWatchFrame } from '../../api/protobuf/envelope'
import type { ApiRequest, ApiResponse, WatchEvent } from '../../client/request'
import type { Transport } from '../../client/transport'

/**
 * A client is disconnected once more than this many bytes are waiting to be sent to it. It can then
 * start a new watch.
 */
const unreadBytesMax = 64 * 1024 * 1024

interface Form {
  readonly type: string
  write(event: WatchEvent): string | Uint8Array
}

/** Encodes watch events as JSON, one per line. */
const json: Form = {
  type: mediaTypes.json,
  write: (event) => `${JSON.stringify(event)}\n`,
}

/** Encodes watch events as length-prefixed protobuf frames. */
const protobuf: Form = {
  type: `${mediaTypes.protobuf};stream=watch`,
  write(event) {
    const frame = writeWatchFrame(event)
    if (!frame) throw new Error('the object of a watch event has no protobuf encoding')
    return frame
  },
}

function formOf({ path, accept }: ApiRequest): Form {
  if (path.endsWith('/log')) return { ...json, type: 'text/plain' }
  return negotiate(accept)?.format === 'protobuf' ? protobuf : json
}

/**
 * Streams a watch's events or a followed log to the client, like kube-apiserver's `WatchServer`.
 * `reject` receives the error response if the stream fails to open.
 */
export function sendStream(
  transport: Transport,
  request: ApiRequest,
  response: ServerResponse,
  refuse: (answer: ApiResponse) => void,
): void {
  const form = formOf(request)
  const open = () => {
    if (response.headersSent) return
    response.writeHead(200, { 'content-type': form.type })
    response.flushHeaders()
  }
  const write = (content: string | Uint8Array) => {
    open()
    response.write(content)
    if (response.writableLength > unreadBytesMax) response.destroy()
  }
  const handle = transport.watch(request, {
    onOpen: open,
    onEvent: (event) => write(form.write(event)),
    onText: write,
    onClose: (end) => {
      if (response.headersSent || end.status === 200) {
        open()
        response.end()
      } else refuse(end)
    },
  })
  response.on('close', () => handle.close())
}
