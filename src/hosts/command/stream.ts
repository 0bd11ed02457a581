import type { ServerResponse } from 'node:http'
import { findResource } from '#engine/api/machinery/discovery'
import { mediaTypes, negotiate, withoutPlainProtobuf } from '#engine/api/machinery/negotiation'
import { requestInfo } from '#engine/api/machinery/request-info'
import { writeWatchFrame } from '#engine/api/protobuf/envelope'
import type { ApiRequest, ApiResponse, WatchEvent } from '#engine/client/request'
import type { Transport } from '#engine/client/transport'

/**
 * A client is disconnected once more than this many bytes are waiting to be sent to it. It can then
 * start a new watch.
 */
const unreadBytesMax = 64 * 1024 * 1024

interface StreamEncoder {
  readonly type: string
  encode(event: WatchEvent): string | Uint8Array
}

/** Encodes watch events as JSON, one per line. */
const jsonEncoder: StreamEncoder = {
  type: mediaTypes.json,
  encode: (event) => `${JSON.stringify(event)}\n`,
}

/** Encodes watch events as length-prefixed protobuf frames. */
const protobufEncoder: StreamEncoder = {
  type: `${mediaTypes.protobuf};stream=watch`,
  encode(event) {
    const frame = writeWatchFrame(event)
    if (!frame) throw new Error('the object of a watch event has no protobuf encoding')
    return frame
  },
}

function encoderFor({ path, accept = '' }: ApiRequest): StreamEncoder {
  if (path.endsWith('/log')) return { ...jsonEncoder, type: 'text/plain' }
  const { group, version, resource } = requestInfo('GET', path)
  const supported = findResource(group, version, resource) ? accept : withoutPlainProtobuf(accept)
  return negotiate(supported)?.format === 'protobuf' ? protobufEncoder : jsonEncoder
}

/**
 * Streams a watch's events or a followed log to the client, like kube-apiserver's `WatchServer`.
 * `reject` receives the error response if the stream fails to open.
 */
export function sendStream(
  transport: Transport,
  request: ApiRequest,
  response: ServerResponse,
  reject: (errorResponse: ApiResponse) => void,
): void {
  const encoder = encoderFor(request)
  const open = () => {
    if (response.headersSent) return
    response.writeHead(200, { 'content-type': encoder.type })
    response.flushHeaders()
  }
  const write = (content: string | Uint8Array) => {
    open()
    response.write(content)
    if (response.writableLength > unreadBytesMax) response.destroy()
  }
  const handle = transport.watch(request, {
    onOpen: open,
    onEvent: (event) => write(encoder.encode(event)),
    onText: write,
    onClose: (end) => {
      // A connection that broke has no last chunk, so the client reports an unexpected EOF.
      if (response.headersSent && end.status === 0) response.socket?.end()
      else if (response.headersSent || end.status === 200) {
        open()
        response.end()
      } else reject(end)
    },
  })
  response.on('close', () => handle.close())
}
