// The page's end of the kubectl bridge: a WebSocket over which the local server relays requests
// from a real kubectl to the cluster in this tab.
import type { ClientRequest } from '../../hosts/engine/protocol'
import { RequestHandler } from '../../hosts/engine/request-handler'
import { type DoorGreeting, doorMetaName, doorPath } from '../../lab/door'
import { isLoopback } from '../base/loopback'
import { pageStore } from '../base/stores'
import type { Session } from './session'

const tryAgainMs = 5_000

interface DoorState {
  /**
   * The shell command that points the user's real kubectl at this cluster. Undefined if the bridge
   * is unavailable.
   */
  readonly line?: string
}

/** The state of the bridge from the user's real kubectl to the cluster in this tab. */
export const useDoor = pageStore<DoorState>(() => ({}))

/** Retries are for a server that restarts. Behind a proxy that drops WebSockets, none would succeed. */
let hasConnected = false

/**
 * The bridge's WebSocket URL. Undefined on a static host, and wherever the server would reject this
 * origin.
 */
function doorUrl(): URL | undefined {
  const isAnnounced = document.querySelector(`meta[name="${doorMetaName}"]`) !== null
  if (!isAnnounced || !isLoopback(location.hostname)) return undefined
  const url = new URL(`.${doorPath}`, location.href)
  url.protocol = url.protocol.replace('http', 'ws')
  return url
}

/**
 * Connects the kubectl bridge to this session's cluster, if the page's server offers a bridge.
 * Returns the function that closes it.
 */
export function openDoor({ engine }: Session): () => void {
  const url = doorUrl()
  if (!url) return () => {}
  let socket: WebSocket | undefined
  let timer: ReturnType<typeof setTimeout> | undefined
  let isShut = false
  const open = () => {
    const own = new WebSocket(url)
    socket = own
    const handler = new RequestHandler(engine, (message) => {
      if (own.readyState === WebSocket.OPEN) own.send(JSON.stringify(message))
    })
    own.onopen = () => {
      hasConnected = true
    }
    own.onmessage = ({ data }: MessageEvent<string>) => {
      const message = JSON.parse(data) as ClientRequest | DoorGreeting
      if (message.type === 'door') useDoor.setState({ line: message.line || undefined })
      else handler.handle(message)?.catch(() => own.close())
    }
    own.onclose = () => {
      handler.closeWatches()
      handler.hangUpConnections()
      if (isShut) return
      useDoor.setState({ line: undefined })
      if (hasConnected) timer = setTimeout(open, tryAgainMs)
    }
  }
  open()
  return () => {
    isShut = true
    clearTimeout(timer)
    socket?.close()
  }
}
