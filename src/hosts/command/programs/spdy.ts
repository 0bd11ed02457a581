// The server side of exec, attach and port-forward over SPDY. The client side is client-go's
// `remotecommand` and `portforward` packages.
import type { Connection, ConnectionFrame } from '#engine/client/connection'
import { isPortText } from '#engine/std/ports'
import type { SpdyStream } from '../spdy/connection'
import { formatExitStatus, parseResize } from './channel-messages'

/**
 * Translates between the SPDY streams of one exec, attach or port-forward and the connection to the
 * cluster.
 */
export interface SpdyHandler {
  /** Handles a stream that the client has opened. */
  onStream(stream: SpdyStream): void
  /** Handles a frame from the cluster. */
  onFrame(frame: ConnectionFrame): void
}

/** An output stream to the client. Writes are buffered until the client opens the stream. */
class OutputStream {
  #stream: SpdyStream | undefined
  #pending: Buffer[] = []
  #hasEnded = false

  get isFinished(): boolean {
    return this.#stream !== undefined && this.#hasEnded
  }

  open(stream: SpdyStream): void {
    this.#stream = stream
    for (const bytes of this.#pending.splice(0)) stream.write(bytes)
    if (this.#hasEnded) stream.end()
  }

  write(bytes: Buffer): void {
    if (this.#stream) this.#stream.write(bytes)
    else this.#pending.push(bytes)
  }

  end(): void {
    this.#hasEnded = true
    this.#stream?.end()
  }
}

const protocol = 'v4.channel.k8s.io'
/**
 * The prefix that kube-apiserver adds to an error only when it translates from WebSocket. SPDY
 * clients get the message without it.
 */
const webSocketErrorPrefix = /"message":"Internal error occurred: /

/**
 * Serves exec and attach over SPDY, which kubectl uses up to v1.30 and as its fallback if the
 * WebSocket upgrade fails.
 */
export function execOverSpdy(
  connection: Connection,
  /**
   * The SPDY output streams that the exec or attach client will open: `stdout`, `stderr` or both.
   */
  outputs: readonly string[],
  close: () => void,
): SpdyHandler {
  const outputStreams = new Map(['error', ...outputs].map((type) => [type, new OutputStream()]))
  const closeIfFinished = () => {
    if ([...outputStreams.values()].every(({ isFinished }) => isFinished)) close()
  }
  return {
    onStream(stream) {
      const type = stream.headers.get('streamtype') ?? ''
      outputStreams.get(type)?.open(stream)
      if (type === 'stdin') {
        stream.onBytes = (bytes) =>
          connection.send({ type: 'bytes', channel: 0, bytes: bytes.toString('latin1') })
        stream.onEnd = () => connection.send({ type: 'end', channel: 0 })
      } else if (type === 'resize') {
        stream.onBytes = (bytes) => {
          const resize = parseResize(bytes)
          if (resize) connection.send(resize)
        }
      } else closeIfFinished()
    },
    onFrame(frame) {
      if (frame.type === 'bytes') {
        const type = frame.channel === 1 ? 'stdout' : 'stderr'
        outputStreams.get(type)?.write(Buffer.from(frame.bytes, 'latin1'))
      }
      if (frame.type !== 'done') return
      if (frame.response.status === 0) {
        close()
        return
      }
      const text = formatExitStatus(frame.response, protocol).replace(
        webSocketErrorPrefix,
        '"message":"',
      )
      outputStreams.get('error')?.write(Buffer.from(text))
      for (const outputStream of outputStreams.values()) outputStream.end()
      closeIfFinished()
    },
  }
}

interface StreamPair {
  data?: SpdyStream
  error?: SpdyStream
}

/**
 * Serves port-forward over SPDY. Each forwarded connection has a data stream and an error stream,
 * which share a request ID.
 */
export function portForwardOverSpdy(connection: Connection, close: () => void): SpdyHandler {
  const channelsByRequestId = new Map<string, number>()
  const streamPairs: StreamPair[] = []
  const channelOf = (requestId: string) => {
    const channel = channelsByRequestId.get(requestId) ?? streamPairs.push({}) - 1
    channelsByRequestId.set(requestId, channel)
    return channel
  }
  return {
    onStream(stream) {
      const { headers } = stream
      const channel = channelOf(headers.get('requestid') ?? '')
      const streams = streamPairs[channel] as StreamPair
      if (headers.get('streamtype') === 'error') {
        streams.error = stream
        return
      }
      const port = headers.get('port') ?? ''
      if (!isPortText(port)) throw new Error(`invalid port "${port}"`)
      streams.data = stream
      connection.send({ type: 'dial', channel, port: Number(port) })
      stream.onBytes = (bytes) =>
        connection.send({ type: 'bytes', channel, bytes: bytes.toString('latin1') })
      stream.onEnd = () => connection.send({ type: 'end', channel })
    },
    onFrame(frame) {
      if (frame.type === 'done') close()
      if (frame.type !== 'bytes' && frame.type !== 'end') return
      const { data, error } = streamPairs[frame.channel] ?? {}
      if (frame.type === 'bytes') data?.write(Buffer.from(frame.bytes, 'latin1'))
      else {
        if (frame.error) error?.write(Buffer.from(frame.error))
        error?.end()
        data?.end()
        streamPairs[frame.channel] = {}
      }
    },
  }
}
