// The relay's WebSockets: the handshake, and the bounds on each connection.
import type { IncomingHttpHeaders, IncomingMessage, Server } from 'node:http'
import type { Duplex } from 'node:stream'
import { type WebSocket, WebSocketServer } from 'ws'
import {
  MESSAGE_BYTES_MAX,
  MESSAGES_BURST,
  MESSAGES_PER_SECOND,
  SILENCE_MS_MAX,
  TICK_INTERVAL_MS,
} from '#teaching/live-class/limits'
import {
  parseJson,
  RELAY_PATH,
  type ToStudent,
  type ToTeacher,
} from '#teaching/live-class/messages'
import type { ClassAdmission } from './admission'
import { encode, type Handlers, type RelayPeer } from './relay'
import { RelayTokenBucket } from './token-bucket'

/** The most connections that haven't sent their first message. The oldest is dropped first. */
const WAITING_MAX = 1000
const HELLO_TIMEOUT_MS = 10_000
/** How long a refused page has to read its refusal. */
const CLOSE_TIMEOUT_MS = 5000
/**
 * The most bytes that may wait for one page. The largest destination fits, and all students' queues
 * share its buffers.
 */
const QUEUED_BYTES_MAX = 128 * 1024 * 1024
/** WebSocket's close code for a policy violation. */
const POLICY_VIOLATION = 1008

const tick = encode({ type: 'tick' })

/**
 * Whether the request is from a page of the host that it was sent to. A proxy may pass that host in
 * `X-Forwarded-Host`, or without its port. Only a browser sends an Origin, and no page can set these.
 */
function isSameOrigin({ origin, host, 'x-forwarded-host': forwarded }: IncomingHttpHeaders) {
  if (origin === undefined) return true
  if (!URL.canParse(origin)) return false
  const page = new URL(origin)
  const port = page.port || (page.protocol === 'https:' ? 443 : 80)
  // Each proxy of a chain appends a host to the list.
  const names =
    [host, forwarded]
      .join()
      .toLowerCase()
      .match(/[^\s,]+/g) ?? []
  return names.some((name) => name === page.hostname || name === `${page.hostname}:${port}`)
}

export function acceptSockets(
  server: Server,
  admission: ClassAdmission,
  queuedBytesMax = QUEUED_BYTES_MAX,
): void {
  const sockets = new WebSocketServer({ noServer: true, maxPayload: MESSAGE_BYTES_MAX })
  const waiting = new Set<WebSocket>()
  let hasExplainedOrigin = false
  server.on('upgrade', (request: IncomingMessage, stream: Duplex, head: Buffer) => {
    if (request.url !== `/${RELAY_PATH}`) return rejectHandshake(stream, '404 Not Found')
    if (!isSameOrigin(request.headers)) {
      if (!hasExplainedOrigin) {
        console.error('Refused a page of another site. A proxy must pass on the Host header.')
      }
      hasExplainedOrigin = true
      return rejectHandshake(stream, '403 Forbidden')
    }
    sockets.handleUpgrade(request, stream, head, (socket) => {
      const address = request.socket.remoteAddress ?? ''
      const stopWaiting = () => waiting.delete(socket) && clearTimeout(helloTimer)
      const helloTimer = setTimeout(() => socket.terminate(), HELLO_TIMEOUT_MS).unref()
      waiting.add(socket)
      if (waiting.size > WAITING_MAX) waiting.values().next().value?.terminate()
      socket.once('message', stopWaiting).once('close', stopWaiting)
      serve(socket, queuedBytesMax, (peer, hello) => admission.admit(peer, hello, address))
    })
  })
}

function rejectHandshake(stream: Duplex, status: string): void {
  stream.on('error', () => stream.destroy())
  const response = `HTTP/1.1 ${status}\r\nConnection: close\r\nContent-Length: 0\r\n\r\n`
  stream.end(response, () => stream.destroy())
}

type Admit = (
  peer: RelayPeer<ToStudent | ToTeacher>,
  hello: unknown,
) => ReturnType<ClassAdmission['admit']>

function serve(socket: WebSocket, queuedBytesMax: number, admit: Admit): void {
  let handlers: Handlers | undefined
  let isEnded = false
  let pongAtMs = performance.now()
  const heartbeat = setInterval(() => {
    if (performance.now() - pongAtMs > SILENCE_MS_MAX) return socket.terminate()
    socket.ping()
    peer.send(tick)
  }, TICK_INTERVAL_MS).unref()
  const end = () => {
    if (isEnded) return
    isEnded = true
    clearInterval(heartbeat)
    setTimeout(() => socket.terminate(), CLOSE_TIMEOUT_MS).unref()
    handlers?.onClose()
  }
  const peer: RelayPeer<ToStudent | ToTeacher> = {
    send(message) {
      if (socket.bufferedAmount > queuedBytesMax) socket.terminate()
      else socket.send(Buffer.isBuffer(message) ? message : encode(message), { binary: false })
    },
    refuse(reason) {
      peer.send({ type: 'refused', reason })
      socket.close(POLICY_VIOLATION, reason)
      end()
    },
  }
  socket.on('message', (data) => {
    // A page that keeps sending after its refusal gets no more of the relay's time.
    if (isEnded) return socket.pause()
    const value = parseJson(data.toString())
    if (handlers) return handlers.onMessage(value)
    const admitted = admit(peer, value)
    if (typeof admitted === 'string') peer.refuse(admitted)
    else handlers = admitted
  })
  socket.on('pong', () => {
    pongAtMs = performance.now()
  })
  // Firefox pings when the network changes. `ws` queues a reply to each ping, so they are limited.
  const pings = new RelayTokenBucket(MESSAGES_BURST, MESSAGES_PER_SECOND)
  socket.on('ping', () => (isEnded ? socket.pause() : pings.take() || peer.refuse('flood')))
  // `ws` has already sent the close code, such as 1009 for a message that is too large.
  socket.on('error', end)
  socket.on('close', end)
}
