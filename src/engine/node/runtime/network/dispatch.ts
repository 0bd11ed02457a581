// Passes what arrives at a port to the server that listens there.
import { Future } from '../../../sim/task'
import { bytesOf } from '../../../std/bytes'
import {
  connectionOf,
  type HttpResponse,
  headerOf,
  type NetworkPayload,
  noResponse,
  type PortService,
  type ProtocolMessage,
  transportOf,
} from '../../../userland/net/network'
import type { ContainerCpu } from '../resources/container-cpu'
import type { OpenConnections } from './open-connections'

/** A port's handlers, with what the kernel knows of their process. */
export interface ServedPort extends PortService {
  readonly connections?: OpenConnections
  readonly cpu?: ContainerCpu | undefined
}

type Reply = Future<HttpResponse> | HttpResponse | undefined

/**
 * The response of Go's HTTP server to input that isn't HTTP, sent before it closes the connection.
 */
const notHttpResponse =
  'HTTP/1.1 400 Bad Request\r\nContent-Type: text/plain; charset=utf-8\r\nConnection: close\r\n\r\n400 Bad Request'

/**
 * Whether a message is a UDP or DNS packet, whose body is raw bytes and is not converted to or from
 * UTF-8.
 */
export const isPacket = ({ protocol }: ProtocolMessage) => protocol === 'udp' || protocol === 'dns'

/**
 * Returns a server's response to a payload: `noResponse` if its process exits first, and none at
 * all if its backlog is full. Undefined if the server doesn't speak the payload's protocol.
 */
export function dispatchPayload(port: ServedPort, payload: NetworkPayload, from: string): Reply {
  const { http, protocolMessage } = payload
  const { connections, cpu, connectionRequestsMax = Number.POSITIVE_INFINITY } = port
  const isRequest = http ? isHttpFor(port, payload) : protocolMessage !== undefined
  if (isRequest && cpu?.isOverloaded) return new Future()
  connections?.expireDeadClients(port.keepaliveTimeout)
  const connection = connectionOf(payload)
  const refusal = http?.call && port.admit?.(connection, from)
  if (refusal) return noResponse(refusal)
  const requestCount = connection && connections?.accept(connection)
  const reply = isRequest ? respond(port, payload, from) : { status: 200, body: '' }
  if (connection && http && isRequest && reply) {
    const closeIfDue = (response: HttpResponse) => {
      const isLast = (requestCount ?? 0) >= connectionRequestsMax
      if (isLast || headerOf(response, 'connection') === 'close') connection.close()
    }
    if (reply instanceof Future) reply.onDone(closeIfDue)
    else closeIfDue(reply)
  }
  const isOwed = reply instanceof Future && connections && transportOf(payload) !== 'udp'
  return isOwed ? connections.owe(reply) : reply
}

/** Whether a server handles a request, rather than only accepting a stand-in's connection. */
function isHttpFor(port: PortService, { http }: NetworkPayload): boolean {
  if (!http?.call) return true
  return !http.call.isConnectOnly && (port.isStandIn || (http.call.isHttp && !!port.http))
}

function respond(port: PortService, payload: NetworkPayload, from: string): Reply {
  const { http, protocolMessage } = payload
  if (http) {
    // A proxy must not forward what belongs to one hop.
    const isPlain = !http.call && !http.connection && !http.connectTimeout
    const cleared = { call: undefined, connection: undefined, connectTimeout: undefined }
    return port.http?.(isPlain ? http : { ...http, ...cleared }, from)
  }
  const message = protocolMessage!
  const reply = port.onMessage?.(message, from)
  const toResponse = (text: string): HttpResponse => {
    return { status: 200, body: isPacket(message) ? text : bytesOf(text) }
  }
  if (reply === undefined) {
    return port.http && message.protocol === 'text' && message.text !== ''
      ? toResponse(notHttpResponse)
      : undefined
  }
  if (typeof reply === 'string') return toResponse(reply)
  const response = new Future<HttpResponse>()
  reply.onDone((text) => response.resolve(toResponse(text)))
  return response
}
