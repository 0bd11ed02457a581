import { createHash, timingSafeEqual } from 'node:crypto'
import type { IncomingMessage } from 'node:http'
import type { Duplex } from 'node:stream'
import { type WebSocket, WebSocketServer } from 'ws'
import type { Transport } from '#engine/client/transport'
import {
  type AttachGreeting,
  type Attachment,
  attachPath,
  attachSubprotocol,
  wrongTokenCloseCode,
} from '#engine/lab/host/attachment'
import { BatchingPort } from '../../worker/batching-port'
import type { ClientRequest, FromEngine } from '../../worker/protocol'
import { RequestHandler } from '../../worker/request-handler'
import { rejectionReason } from '../loopback'

/** The size limit for a message from the page. One Apply can hold many large CRDs. */
const messageBytesMax = 64 * 1024 * 1024
/** A page is disconnected once this many bytes wait to be sent to it. It then reconnects. */
const unreadBytesMax = 256 * 1024 * 1024
/** The WebSocket close code for an invalid payload (RFC 6455, section 7.4.1). */
const invalidPayloadCode = 1007

export interface PageSocketOptions {
  readonly token: string
  readonly attachment: Attachment
  /** The transport for the page's requests, which must be guarded. */
  readonly transport: Transport
}

type UpgradeListener = (request: IncomingMessage, socket: Duplex, head: Buffer) => void

/** Accepts the WebSockets of pages from this server that present the token. */
export function acceptPages(options: PageSocketOptions): UpgradeListener {
  const handleProtocols = () => attachSubprotocol
  const pages = new WebSocketServer({
    noServer: true,
    maxPayload: messageBytesMax,
    handleProtocols,
  })
  return (request, socket, head) => {
    if (request.url !== attachPath || rejectionReason(request)) {
      socket.on('error', () => socket.destroy())
      socket.end('HTTP/1.1 403 Forbidden\r\nConnection: close\r\nContent-Length: 0\r\n\r\n')
      return
    }
    // A browser hides a refused handshake's status from the page, but not a close code.
    pages.handleUpgrade(request, socket, head, (page) => {
      page.on('error', () => page.terminate())
      if (hasToken(request, options.token)) servePage(page, options)
      else page.close(wrongTokenCloseCode, 'wrong token')
    })
  }
}

function hasToken({ headers }: IncomingMessage, token: string): boolean {
  const [, offered = ''] = (headers['sec-websocket-protocol'] ?? '').split(',')
  const digest = (text: string) => createHash('sha256').update(text).digest()
  return timingSafeEqual(digest(offered.trim()), digest(token))
}

function servePage(page: WebSocket, { attachment, transport }: PageSocketOptions): void {
  const send = (message: FromEngine | AttachGreeting) => {
    if (page.bufferedAmount > unreadBytesMax) page.terminate()
    else page.send(JSON.stringify(message))
  }
  // The page infers causes from the order of writes. Without the version that scaled a ReplicaSet
  // down, it would blame a client for the deletion of a pod.
  const port = new BatchingPort(send, { keepsEveryEvent: true })
  const handler = new RequestHandler({ transport }, (message) => port.post(message))
  page.on('message', async (data) => {
    try {
      const message = JSON.parse(data.toString()) as ClientRequest
      if (message.type === 'unwatch') port.drop(message.id)
      await handler.handle(message)
    } catch {
      page.close(invalidPayloadCode, 'not a message of a Kubarium page')
    }
  })
  page.on('close', () => {
    handler.closeWatches()
    handler.hangUpConnections()
    port.close()
  })
  send({ type: 'attached', attachment })
}
