import type { ServerResponse } from 'node:http'
import { mediaTypes, negotiate } from '../../api/machinery/negotiation'
import { writeWatchFrame } from '../../api/protobuf/envelope'
import type { ApiRequest, ApiResponse, WatchEvent } from '../../client/request'
import type { Transport } from '../../client/transport'

/** A client that lets this much of its watch wait unread is cut off; it may begin again. */
const unreadBytesMax = 64 * 1024 * 1024

interface Form {
  readonly type: string
  write(event: WatchEvent): string | Uint8Array
}

/** One JSON text a line. */
const json: Form = {
  type: mediaTypes.json,
  write: (event) => `${JSON.stringify(event)}\n`,
}

/** Frames with their length in front. */
const protobuf: Form = {
  type: `${mediaTypes.protobuf};stream=watch`,
  write(event) {
    const frame = writeWatchFrame(event)
    if (!frame) throw new Error('an object of a watch has no protobuf form')
    return frame
  },
}

function formOf({ path, accept }: ApiRequest): Form {
  if (path.endsWith('/log')) return { ...json, type: 'text/plain' }
  return negotiate(accept)?.format === 'protobuf' ? protobuf : json
}

/** A watch's events, or a log's text as it comes. `refuse` gets what the server has against it. */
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
