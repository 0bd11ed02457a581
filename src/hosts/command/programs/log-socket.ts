import type { WebSocket } from 'ws'
import type { ApiRequest, ApiResponse } from '#engine/client/request'
import type { Transport } from '#engine/client/transport'
import { isStream } from '../http-request'

/**
 * Sends a container's log as WebSocket messages, and closes the socket when the log ends. `accept`
 * completes the handshake. `reject` is called instead if the request fails before the handshake.
 */
export async function logOverWebSocket(
  transport: Transport,
  request: ApiRequest,
  accept: () => WebSocket | undefined,
  reject: (response: ApiResponse) => void,
): Promise<void> {
  let socket: WebSocket | undefined
  const write = (text: string) => {
    socket ??= accept()
    const bytes = Buffer.from(text)
    if (!socket || bytes.length === 0) return
    socket.send(socket.protocol.startsWith('base64.') ? bytes.toString('base64') : bytes)
  }
  const end = (response: ApiResponse) => {
    if (response.status === 200) write('')
    if (socket && response.status === 0) socket.terminate()
    else if (socket) socket.close(1000)
    else if (response.status !== 200) reject(response)
  }
  if (!isStream(request)) {
    const response = await transport.send<string>(request)
    if (response.status === 200) write(String(response.body))
    end(response)
    return
  }
  const log = transport.watch(request, {
    onOpen: () => {
      write('')
      socket?.on('close', () => log.close())
    },
    onEvent: () => {},
    onText: write,
    onClose: end,
  })
}
