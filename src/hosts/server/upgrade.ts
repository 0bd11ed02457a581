import { type IncomingMessage, type Server, ServerResponse } from 'node:http'
import type { Socket } from 'node:net'
import { type WebSocket, WebSocketServer } from 'ws'
import { isTrue, requestInfo } from '../../api/machinery/request-info'
import type { Connection, ConnectionFrame } from '../../client/connection'
import type { ApiRequest, ApiResponse } from '../../client/request'
import type { Transport } from '../../client/transport'
import { bodyBytesMax, toApiRequest, urlOf } from './http-request'
import { rejectionReason } from './loopback'
import { readLog } from './programs/log-socket'
import { isPort } from './programs/ports'
import { portsOverSpdy, programOverSpdy, type SpdyClient } from './programs/spdy'
import { forwardPorts, speakWithProgram } from './programs/web-socket'
import { sendAnswer, sendStatus } from './respond'
import { sandbox } from './sandbox'
import { SpdyConnection, type SpdyStream } from './spdy/connection'

const spdyPorts = 'portforward.k8s.io'
const spdyProgram = 'v4.channel.k8s.io'
const protocols = [
  ...['v5', 'v4', 'v3', 'v2'].map((version) => `${version}.channel.k8s.io`),
  'channel.k8s.io',
  'base64.channel.k8s.io',
  'binary.k8s.io',
  'base64.binary.k8s.io',
]

type Hear = (frame: ConnectionFrame) => void

interface Upgrade {
  readonly request: IncomingMessage
  readonly socket: Socket
  readonly head: Buffer
}

const webSockets = new WebSocketServer({
  noServer: true,
  maxPayload: bodyBytesMax,
  handleProtocols: (offered) => protocols.find((one) => offered.has(one)) ?? false,
})

/** Handles an HTTP upgrade to WebSocket or SPDY, for a pod's exec, attach, port-forward or log. */
export function handleUpgrade(server: Server, transport: Transport, upgrade: Upgrade): void {
  const { request, socket } = upgrade
  socket.on('error', () => socket.destroy())
  try {
    const stranger = rejectionReason(request)
    if (stranger) {
      sendStatus(responseOn(upgrade), 403, 'Forbidden', stranger)
      return
    }
    const asked = connectRequest(request)
    const protocol = request.headers.upgrade?.toLowerCase()
    if (asked && protocol === 'websocket') overWebSocket(transport, asked, upgrade)
    else if (asked?.method === 'POST' && protocol === 'spdy/3.1')
      overSpdy(transport, asked, upgrade)
    // HTTP lets a server ignore an upgrade, so handle any other upgrade as an ordinary request.
    else server.emit('request', request, responseOn(upgrade))
  } catch (error) {
    rejectUpgrade(upgrade, (error as Error).message)
  }
}

function rejectUpgrade(upgrade: Upgrade, message: string): void {
  try {
    sendStatus(responseOn(upgrade), 400, 'BadRequest', message)
  } catch {
    // The client pipelined this request, and the socket still belongs to an earlier response.
    upgrade.socket.destroy()
  }
}

/**
 * Converts an upgrade request to an `ApiRequest`. Returns undefined unless it is for a pod's
 * `exec`, `attach`, `portforward` or `log` subresource.
 */
function connectRequest(request: IncomingMessage): ApiRequest | undefined {
  const url = urlOf(request)
  const { resource, subresource } = requestInfo('POST', url.pathname)
  const goesOn = ['exec', 'attach', 'portforward', 'log'].includes(subresource)
  if (resource !== 'pods' || !goesOn) return undefined
  const asked = toApiRequest(request, url, Buffer.alloc(0))
  if (!asked || subresource === 'log') return asked
  return { ...asked, method: 'POST', command: url.searchParams.getAll('command') }
}

/**
 * Creates a plain HTTP response on a socket that won't be upgraded. The socket closes after the
 * response.
 */
function responseOn({ request, socket }: Upgrade): ServerResponse {
  const response = new ServerResponse(request)
  sandbox(response)
  response.shouldKeepAlive = false
  response.assignSocket(socket)
  response.on('finish', () => socket.end())
  return response
}

function refuse(upgrade: Upgrade, asked: ApiRequest, answer: ApiResponse): void {
  const response = responseOn(upgrade)
  if (answer.status !== 0) {
    sendAnswer(response, asked, answer)
    return
  }
  const { message = 'no answer' } = answer.body as { message?: string }
  sendStatus(response, 504, 'Timeout', message)
}

/**
 * Opens a connection to the cluster. If the cluster accepts it, `accept` completes the upgrade and
 * returns the handler for later frames. Otherwise the client gets the cluster's error.
 */
function dial(
  transport: Transport,
  asked: ApiRequest,
  upgrade: Upgrade,
  accept: (connection: Connection) => Hear,
): void {
  let hear: Hear | undefined
  const connection = transport.connect(asked, (frame) => {
    try {
      if (hear) hear(frame)
      else if (frame.type === 'open') hear = accept(connection)
      else if (frame.type === 'done') refuse(upgrade, asked, frame.response)
    } catch {
      upgrade.socket.destroy()
    }
  })
  upgrade.socket.on('close', () => connection.send({ type: 'hangUp' }))
}

function overWebSocket(transport: Transport, asked: ApiRequest, upgrade: Upgrade): void {
  const { request, socket, head } = upgrade
  const offered = request.headers['sec-websocket-protocol'] ?? ''
  if (offered.startsWith('SPDY/')) {
    // SPDY tunneled over WebSocket is not supported. After this error, kubectl falls back to plain
    // SPDY.
    sendStatus(responseOn(upgrade), 400, 'BadRequest', `unknown subprotocol "${offered}"`)
    return
  }
  /**
   * Completes the WebSocket handshake. Returns undefined if it is invalid, in which case `ws` has
   * already sent an error.
   */
  const accept = (): WebSocket | undefined => {
    let accepted: WebSocket | undefined
    webSockets.handleUpgrade(request, socket, head, (webSocket) => {
      accepted = webSocket.on('error', () => webSocket.terminate())
    })
    return accepted
  }
  if (asked.method === 'GET') {
    const log = readLog(transport, asked, accept, (answer) => refuse(upgrade, asked, answer))
    log.catch(() => socket.destroy())
    return
  }
  const ports = isForward(asked) ? portsIn(request) : []
  dial(transport, asked, upgrade, (connection) => {
    const webSocket = accept()
    if (!webSocket) return () => {}
    return isForward(asked)
      ? forwardPorts(webSocket, connection, ports)
      : speakWithProgram(webSocket, connection)
  })
}

const isForward = ({ path }: ApiRequest): boolean => path.endsWith('/portforward')

function portsIn(request: IncomingMessage): number[] {
  const ports = urlOf(request)
    .searchParams.getAll('ports')
    .flatMap((list) => list.split(','))
  const invalid = ports.find((port) => !isPort(port))
  if (invalid !== undefined) throw new Error(`invalid port "${invalid}": use 1 to 65535`)
  return ports.map(Number)
}

function overSpdy(transport: Transport, asked: ApiRequest, upgrade: Upgrade): void {
  const { request, socket, head } = upgrade
  const protocol = isForward(asked) ? spdyPorts : spdyProgram
  const offered = String(request.headers['x-stream-protocol-version'] ?? '').split(/, */)
  if (!offered.includes(protocol)) {
    const why = `unable to upgrade: unable to negotiate protocol: client supports [${offered.join(' ')}], server accepts [${protocol}]`
    sendStatus(responseOn(upgrade), 403, 'Forbidden', why)
    return
  }
  dial(transport, asked, upgrade, (connection) => {
    const { query = {} } = asked
    const outputs = ['stdout', 'stderr'].filter((name) => isTrue(query[name]))
    const close = () => socket.end()
    const client: SpdyClient = isForward(asked)
      ? portsOverSpdy(connection, close)
      : programOverSpdy(connection, outputs, close)
    socket.write(
      `HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: SPDY/3.1\r\nX-Stream-Protocol-Version: ${protocol}\r\n\r\n`,
    )
    const take = (stream: SpdyStream) => client.take(stream)
    const spdy = new SpdyConnection((bytes) => socket.write(bytes), take)
    const receive = (bytes: Buffer) => void spdy.receive(bytes).catch(() => socket.destroy())
    if (head.length > 0) receive(head)
    socket.on('data', receive)
    socket.on('close', () => spdy.close())
    return (frame) => client.hear(frame)
  })
}
