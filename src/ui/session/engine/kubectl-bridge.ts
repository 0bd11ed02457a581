// The page's end of the kubectl bridge: a WebSocket over which the local server relays requests
// from a real kubectl to the cluster in this tab.

import {
  type KubectlBridgeGreeting,
  kubectlBridgeMetaName,
  kubectlBridgePath,
} from '#engine/lab/host/kubectl-bridge'
import type { ClientRequest } from '#hosts/worker/protocol'
import { RequestHandler } from '#hosts/worker/request-handler'
import { isLoopback } from '../../base/modes/loopback'
import type { Session } from '../owners/session'
import { pageStore } from '../owners/stores'

const RETRY_DELAY_MS = 5_000
/** A client counts as active for this long after its latest request, and while it watches. */
const ACTIVE_MS = 10_000

interface KubectlBridgeState {
  /**
   * The shell command that points the user's real kubectl at this cluster. Undefined if the bridge
   * is unavailable.
   */
  readonly line?: string
  /**
   * Whether the bridge's WebSocket has ever connected. Only then does the page reconnect, as after a
   * server restart. Behind a proxy that drops WebSockets, no retry would succeed.
   */
  readonly hasConnected?: boolean
  /** Whether a client is using the bridge. Auto then neither holds nor skips. */
  readonly isActive?: boolean
}

/** The state of the bridge from the user's real kubectl to the cluster in this tab. */
export const kubectlBridgeStore = pageStore<KubectlBridgeState>(() => ({}))

/**
 * The bridge's WebSocket URL. Undefined on a static host, and wherever the server would reject this
 * origin.
 */
function bridgeUrl(): URL | undefined {
  const isAnnounced = document.querySelector(`meta[name="${kubectlBridgeMetaName}"]`) !== null
  if (!isAnnounced || !isLoopback(location.hostname)) return undefined
  const url = new URL(`.${kubectlBridgePath}`, location.href)
  url.protocol = url.protocol.replace('http', 'ws')
  return url
}

/**
 * Connects the kubectl bridge to this session's cluster, if the page's server offers a bridge.
 * Returns the function that closes it.
 */
export function openKubectlBridge({ page, engine }: Session): () => void {
  const url = bridgeUrl()
  if (!url) return () => {}
  let socket: WebSocket | undefined
  let timer: ReturnType<typeof setTimeout> | undefined
  let idleTimer: ReturnType<typeof setTimeout> | undefined
  let hasStreams = () => false
  let isClosed = false
  const setActive = (isActive: boolean) => {
    const store = kubectlBridgeStore(page)
    if (isActive !== store.getState().isActive) store.setState({ isActive })
    clearTimeout(idleTimer)
    if (isActive) idleTimer = setTimeout(() => setActive(hasStreams()), ACTIVE_MS)
  }
  const open = () => {
    const connection = new WebSocket(url)
    socket = connection
    const handler = new RequestHandler(engine, (message) => {
      if (connection.readyState === WebSocket.OPEN) connection.send(JSON.stringify(message))
    })
    hasStreams = () => handler.hasStreams
    connection.onopen = () => kubectlBridgeStore(page).setState({ hasConnected: true })
    connection.onmessage = ({ data }: MessageEvent<string>) => {
      const message = JSON.parse(data) as ClientRequest | KubectlBridgeGreeting
      if (message.type === 'door') {
        return kubectlBridgeStore(page).setState({ line: message.line || undefined })
      }
      setActive(true)
      handler.handle(message)?.catch(() => connection.close())
    }
    connection.onclose = () => {
      handler.closeWatches()
      handler.hangUpConnections()
      if (isClosed) return
      kubectlBridgeStore(page).setState({ line: undefined })
      if (kubectlBridgeStore(page).getState().hasConnected) timer = setTimeout(open, RETRY_DELAY_MS)
    }
  }
  open()
  return () => {
    isClosed = true
    setActive(false)
    clearTimeout(timer)
    socket?.close()
  }
}
