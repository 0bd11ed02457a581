// The server side of exec, attach and port-forward over SPDY. The client side is client-go's
// `remotecommand` and `portforward` packages.
import type { Connection, ConnectionFrame } from '../../../client/connection'
import type { SpdyStream } from '../spdy/connection'
import { isPort } from './ports'
import { endText, resizeIn } from './status-text'

/**
 * Translates between the SPDY streams of one exec, attach or port-forward and the connection to the
 * cluster.
 */
export interface SpdyClient {
  /** Handles a stream that the client has opened. */
  take(stream: SpdyStream): void
  /** Handles a frame from the cluster. */
  hear(frame: ConnectionFrame): void
}

/** An output stream to the client. Writes are buffered until the client opens the stream. */
class Outlet {
  #stream: SpdyStream | undefined
  #early: Buffer[] = []
  #hasEnded = false

  get isOver(): boolean {
    return this.#stream !== undefined && this.#hasEnded
  }

  open(stream: SpdyStream): void {
    this.#stream = stream
    for (const bytes of this.#early.splice(0)) stream.write(bytes)
    if (this.#hasEnded) stream.end()
  }

  write(bytes: Buffer): void {
    if (this.#stream) this.#stream.write(bytes)
    else this.#early.push(bytes)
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
const translated = /"message":"Internal error occurred: /

/**
 * Serves exec and attach over SPDY, which kubectl uses up to v1.30 and as its fallback if the
 * WebSocket upgrade fails.
 */
export function programOverSpdy(
  connection: Connection,
  /** The output streams that the client will open: `stdout`, `stderr` or both. */
  outputs: readonly string[],
  close: () => void,
): SpdyClient {
  const outlets = new Map(['error', ...outputs].map((type) => [type, new Outlet()]))
  const closeWhenOver = () => {
    if ([...outlets.values()].every(({ isOver }) => isOver)) close()
  }
  return {
    take(stream) {
      const type = stream.headers.get('streamtype') ?? ''
      outlets.get(type)?.open(stream)
      if (type === 'stdin') {
        stream.onBytes = (bytes) =>
          connection.send({ type: 'bytes', channel: 0, bytes: bytes.toString('latin1') })
        stream.onEnd = () => connection.send({ type: 'end', channel: 0 })
      } else if (type === 'resize') {
        stream.onBytes = (bytes) => {
          const resize = resizeIn(bytes)
          if (resize) connection.send(resize)
        }
      } else closeWhenOver()
    },
    hear(frame) {
      if (frame.type === 'bytes') {
        const type = frame.channel === 1 ? 'stdout' : 'stderr'
        outlets.get(type)?.write(Buffer.from(frame.bytes, 'latin1'))
      }
      if (frame.type !== 'done') return
      if (frame.response.status === 0) {
        close()
        return
      }
      const text = endText(frame.response, protocol).replace(translated, '"message":"')
      outlets.get('error')?.write(Buffer.from(text))
      for (const outlet of outlets.values()) outlet.end()
      closeWhenOver()
    },
  }
}

interface Forwarded {
  data?: SpdyStream
  error?: SpdyStream
}

/**
 * Serves port-forward over SPDY. Each forwarded connection has a data stream and an error stream,
 * which share a request ID.
 */
export function portsOverSpdy(connection: Connection, close: () => void): SpdyClient {
  const numbers = new Map<string, number>()
  const forwarded: Forwarded[] = []
  const channelOf = (request: string) => {
    const known = numbers.get(request) ?? forwarded.push({}) - 1
    numbers.set(request, known)
    return known
  }
  return {
    take(stream) {
      const { headers } = stream
      const channel = channelOf(headers.get('requestid') ?? '')
      const streams = forwarded[channel] as Forwarded
      if (headers.get('streamtype') === 'error') {
        streams.error = stream
        return
      }
      const port = headers.get('port') ?? ''
      if (!isPort(port)) throw new Error(`invalid port "${port}"`)
      streams.data = stream
      connection.send({ type: 'dial', channel, port: Number(port) })
      stream.onBytes = (bytes) =>
        connection.send({ type: 'bytes', channel, bytes: bytes.toString('latin1') })
      stream.onEnd = () => connection.send({ type: 'end', channel })
    },
    hear(frame) {
      if (frame.type === 'done') close()
      if (frame.type !== 'bytes' && frame.type !== 'end') return
      const { data, error } = forwarded[frame.channel] ?? {}
      if (frame.type === 'bytes') data?.write(Buffer.from(frame.bytes, 'latin1'))
      else {
        if (frame.error) error?.write(Buffer.from(frame.error))
        error?.end()
        data?.end()
        forwarded[frame.channel] = {}
      }
    },
  }
}
