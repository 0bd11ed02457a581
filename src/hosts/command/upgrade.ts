import { type IncomingMessage, type Server, ServerResponse } from 'node:http'
import type { Socket } from 'node:net'
import { type WebSocket, WebSocketServer } from 'ws'
import { isTrue, requestInfo } from '#engine/api/machinery/request-info'
import type { Connection, ConnectionFrame } from '#engine/client/connection'
import type { ApiRequest, ApiResponse } from '#engine/client/request'
import type { Transport } from '#engine/client/transport'
import { isPortText } from '#engine/std/ports'
import { bodyBytesMax, parseRequestUrl, toApiRequest } from './http-request'
import { rejectionReason } from './loopback'
import { logOverWebSocket } from './programs/log-socket'
import { execOverSpdy, portForwardOverSpdy, type SpdyHandler } from './programs/spdy'
import { execOverWebSocket, portForwardOverWebSocket } from './programs/web-socket'
import { sendApiResponse, sendStatus } from './respond'
import { applySandbox } from './sandbox'
import { SpdyConnection, type SpdyStream } from './spdy/connection'

const spdyPortForwardProtocol = 'portforward.k8s.io'
const spdyExecProtocol = 'v4.channel.k8s.io'
const webSocketProtocols = [
  ...['v5', 'v4', 'v3', 'v2'].map((version) => `${version}.channel.k8s.io`),
  'channel.k8s.io',
  'base64.channel.k8s.io',
  'binary.k8s.io',
  'base64.binary.k8s.io',
]

type FrameHandler = (frame: ConnectionFrame) => void

interface Upgrade {
  readonly request: IncomingMessage
  readonly socket: Socket
  readonly head: Buffer
}

const webSockets = new WebSocketServer({
  noServer: true,
  maxPayload: bodyBytesMax,
  handleProtocols: (offered) =>
    webSocketProtocols.find((protocol) => offered.has(protocol)) ?? false,
})

/** Handles an HTTP upgrade to WebSocket or SPDY, for a pod's exec, attach, port-forward or log. */
export function handleUpgrade(server: Server, transport: Transport, upgrade: Upgrade): void {
  const { request, socket } = upgrade
  socket.on('error', () => socket.destroy())
  try {
    const rejection = rejectionReason(request)
    if (rejection) {
      sendStatus(createPlainResponse(upgrade), 403, 'Forbidden', rejection)
      return
    }
    const apiRequest = toConnectRequest(request)
    const protocol = request.headers.upgrade?.toLowerCase()
    if (apiRequest && protocol === 'websocket') upgradeToWebSocket(transport, apiRequest, upgrade)
    else if (apiRequest?.method === 'POST' && protocol === 'spdy/3.1')
      upgradeToSpdy(transport, apiRequest, upgrade)
    // HTTP lets a server ignore an upgrade, so handle any other upgrade as an ordinary request.
    else server.emit('request', request, createPlainResponse(upgrade))
  } catch (error) {
    rejectUpgrade(upgrade, (error as Error).message)
  }
}

function rejectUpgrade(upgrade: Upgrade, message: string): void {
  try {
    sendStatus(createPlainResponse(upgrade), 400, 'BadRequest', message)
  } catch {
    // The client pipelined this request, and the socket still belongs to an earlier response.
    upgrade.socket.destroy()
  }
}

/**
 * Converts an upgrade request to an `ApiRequest`. Returns undefined unless it is for a pod's
 * `exec`, `attach`, `portforward` or `log` subresource.
 */
function toConnectRequest(request: IncomingMessage): ApiRequest | undefined {
  const url = parseRequestUrl(request)
  const { resource, subresource } = requestInfo('POST', url.pathname)
  const isUpgradable = ['exec', 'attach', 'portforward', 'log'].includes(subresource)
  if (resource !== 'pods' || !isUpgradable) return undefined
  const apiRequest = toApiRequest(request, url, Buffer.alloc(0))
  if (!apiRequest || subresource === 'log') return apiRequest
  return { ...apiRequest, method: 'POST', command: url.searchParams.getAll('command') }
}

/**
 * Creates a plain HTTP response on a socket that won't be upgraded. The socket closes after the
 * response.
 */
function createPlainResponse({ request, socket }: Upgrade): ServerResponse {
  const response = new ServerResponse(request)
  applySandbox(response)
  response.shouldKeepAlive = false
  response.assignSocket(socket)
  response.on('finish', () => socket.end())
  return response
}

function sendClusterError(
  upgrade: Upgrade,
  apiRequest: ApiRequest,
  apiResponse: ApiResponse,
): void {
  const response = createPlainResponse(upgrade)
  if (apiResponse.status !== 0) {
    sendApiResponse(response, apiRequest, apiResponse)
    return
  }
  const { message = 'no answer' } = apiResponse.body as { message?: string }
  sendStatus(response, 504, 'Timeout', message)
}

/**
 * Opens a connection to the cluster. If the cluster accepts it, `accept` completes the upgrade and
 * returns the handler for later frames. Otherwise the client gets the cluster's error.
 */
function dial(
  transport: Transport,
  apiRequest: ApiRequest,
  upgrade: Upgrade,
  accept: (connection: Connection) => FrameHandler,
): void {
  let onFrame: FrameHandler | undefined
  const connection = transport.connect(apiRequest, (frame) => {
    try {
      if (onFrame) onFrame(frame)
      else if (frame.type === 'open') onFrame = accept(connection)
      else if (frame.type === 'done') sendClusterError(upgrade, apiRequest, frame.response)
    } catch {
      upgrade.socket.destroy()
    }
  })
  upgrade.socket.on('close', () => connection.send({ type: 'hangUp' }))
}

function upgradeToWebSocket(transport: Transport, apiRequest: ApiRequest, upgrade: Upgrade): void {
  const { request, socket, head } = upgrade
  const offered = request.headers['sec-websocket-protocol'] ?? ''
  if (offered.startsWith('SPDY/')) {
    // SPDY tunneled over WebSocket is not supported. After this error, kubectl falls back to plain
    // SPDY.
    sendStatus(createPlainResponse(upgrade), 400, 'BadRequest', `unknown subprotocol "${offered}"`)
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
  if (apiRequest.method === 'GET') {
    const log = logOverWebSocket(transport, apiRequest, accept, (apiResponse) =>
      sendClusterError(upgrade, apiRequest, apiResponse),
    )
    log.catch(() => socket.destroy())
    return
  }
  const ports = isPortForward(apiRequest) ? parsePorts(request) : []
  dial(transport, apiRequest, upgrade, (connection) => {
    const webSocket = accept()
    if (!webSocket) return () => {}
    return isPortForward(apiRequest)
      ? portForwardOverWebSocket(webSocket, connection, ports)
      : execOverWebSocket(webSocket, connection)
  })
}

const isPortForward = ({ path }: ApiRequest): boolean => path.endsWith('/portforward')

function parsePorts(request: IncomingMessage): number[] {
  const ports = parseRequestUrl(request)
    .searchParams.getAll('ports')
    .flatMap((list) => list.split(','))
  const invalid = ports.find((port) => !isPortText(port))
  if (invalid !== undefined) throw new Error(`invalid port "${invalid}": use 1 to 65535`)
  return ports.map(Number)
}

function upgradeToSpdy(transport: Transport, apiRequest: ApiRequest, upgrade: Upgrade): void {
  const { request, socket, head } = upgrade
  const protocol = isPortForward(apiRequest) ? spdyPortForwardProtocol : spdyExecProtocol
  const offered = String(request.headers['x-stream-protocol-version'] ?? '').split(/, */)
  if (!offered.includes(protocol)) {
    const message = `unable to upgrade: unable to negotiate protocol: client supports [${offered.join(' ')}], server accepts [${protocol}]`
    sendStatus(createPlainResponse(upgrade), 403, 'Forbidden', message)
    return
  }
  dial(transport, apiRequest, upgrade, (connection) => {
    const { query = {} } = apiRequest
    const outputs = ['stdout', 'stderr'].filter((name) => isTrue(query[name]))
    const close = () => socket.end()
    const handler: SpdyHandler = isPortForward(apiRequest)
      ? portForwardOverSpdy(connection, close)
      : execOverSpdy(connection, outputs, close)
    socket.write(
      `HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: SPDY/3.1\r\nX-Stream-Protocol-Version: ${protocol}\r\n\r\n`,
    )
    const onStream = (stream: SpdyStream) => handler.onStream(stream)
    const spdy = new SpdyConnection((bytes) => socket.write(bytes), onStream)
    const receive = (bytes: Buffer) => void spdy.receive(bytes).catch(() => socket.destroy())
    if (head.length > 0) receive(head)
    socket.on('data', receive)
    socket.on('close', () => spdy.close())
    return (frame) => handler.onFrame(frame)
  })
}
