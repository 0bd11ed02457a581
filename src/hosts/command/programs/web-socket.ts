// The server side of exec, attach and port-forward over WebSocket: Kubernetes' `channel.k8s.io`
// subprotocols.
import type { WebSocket } from 'ws'
import type { Connection, ConnectionFrame } from '#engine/client/connection'
import { formatExitStatus, parseResize } from './channel-messages'

/** A client is disconnected once more than this many bytes are waiting to be sent to it. */
const unreadBytesMax = 64 * 1024 * 1024

/** The channel numbers of exec and attach. The first byte of each message is its channel. */
const channels = { input: 0, error: 3, resize: 4, close: 255 } as const

/**
 * Serves exec and attach over a WebSocket, as used by kubectl v1.31 and later, and by other
 * clients. Returns the handler for frames from the cluster.
 */
export function execOverWebSocket(
  socket: WebSocket,
  connection: Connection,
): (frame: ConnectionFrame) => void {
  const { protocol } = socket
  const isBase64 = protocol.startsWith('base64.')
  const send = (channel: number, bytes: Buffer) => {
    if (isBase64) socket.send(`${channel}${bytes.toString('base64')}`)
    else socket.send(Buffer.concat([Buffer.from([channel]), bytes]))
    if (socket.bufferedAmount > unreadBytesMax) socket.terminate()
  }
  socket.on('message', (data) => {
    const bytes = isBase64 ? Buffer.from(data.toString('latin1', 1), 'base64') : data.subarray(1)
    const channel = isBase64 ? Number(data.toString('latin1', 0, 1)) : data[0]
    const resize = channel === channels.resize ? parseResize(bytes) : undefined
    if (resize) connection.send(resize)
    else if (channel === channels.close) connection.send({ type: 'end', channel: bytes[0] ?? 0 })
    else if (channel === channels.input && bytes.length > 0) {
      connection.send({ type: 'bytes', channel, bytes: bytes.toString('latin1') })
    }
  })
  socket.on('close', () => connection.send({ type: 'hangUp' }))
  return (frame) => {
    if (frame.type === 'bytes') send(frame.channel, Buffer.from(frame.bytes, 'latin1'))
    if (frame.type !== 'done') return
    if (frame.response.status === 0) {
      // The cluster didn't respond, so drop the socket without a close frame, as a crashed server
      // would.
      socket.terminate()
      return
    }
    const text = formatExitStatus(frame.response, protocol)
    if (text !== '') send(channels.error, Buffer.from(text))
    socket.close(1000)
  }
}

/**
 * Serves port-forward for clients that don't use SPDY. Each port has a data channel and an error
 * channel, and the first message on each is the port number. Returns the handler for frames from
 * the cluster.
 */
export function portForwardOverWebSocket(
  socket: WebSocket,
  connection: Connection,
  ports: readonly number[],
): (frame: ConnectionFrame) => void {
  const send = (channel: number, bytes: Buffer) =>
    socket.send(Buffer.concat([Buffer.from([channel]), bytes]))
  for (const [position, port] of ports.entries()) {
    const portBytes = Buffer.from([port & 255, port >> 8])
    send(position * 2, portBytes)
    send(position * 2 + 1, portBytes)
    connection.send({ type: 'dial', channel: position, port })
  }
  socket.on('message', (data) => {
    const [channel = 0] = data
    const bytes = data.toString('latin1', 1)
    if (channel % 2 === 0) connection.send({ type: 'bytes', channel: channel / 2, bytes })
  })
  socket.on('close', () => connection.send({ type: 'hangUp' }))
  return (frame) => {
    if (frame.type === 'bytes') send(frame.channel * 2, Buffer.from(frame.bytes, 'latin1'))
    else if (frame.type === 'end') {
      if (frame.error) send(frame.channel * 2 + 1, Buffer.from(frame.error))
      socket.close(1000)
    } else if (frame.type === 'done') socket.terminate()
  }
}
