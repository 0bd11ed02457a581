// Keeps other websites from using the local API, through cross-site requests or DNS rebinding.
import type { IncomingMessage } from 'node:http'

const loopbackNames = new Set(['127.0.0.1', 'localhost', '[::1]'])

/**
 * The placeholder Origin that Go WebSocket clients send, on any host, because they have no page.
 */
const goOrigin = 'http://localhost'

/**
 * Whether the request is a WebSocket handshake from a client other than a browser. A page can't
 * override its browser's User-Agent when it opens a WebSocket.
 */
function isNonBrowserWebSocket({ headers }: Pick<IncomingMessage, 'headers'>): boolean {
  const isSocket = headers.upgrade?.toLowerCase() === 'websocket'
  return isSocket && !/^mozilla\//i.test(headers['user-agent'] ?? '')
}

function hostOf(authority: string): string {
  if (authority.startsWith('[')) return authority.slice(0, authority.indexOf(']') + 1)
  return authority.replace(/:\d+$/, '')
}

/**
 * Returns why a request must be rejected, or undefined if it is allowed. A page from another site
 * reaches a loopback port either with its own Origin or, through DNS rebinding, with its own Host,
 * so both headers must name this computer. Requests for images and scripts have no Origin, but
 * current browsers send `Sec-Fetch-Site`. Following a link from another site is allowed.
 */
export function rejectionReason(
  request: Pick<IncomingMessage, 'headers' | 'method'>,
): string | undefined {
  const { host, origin } = request.headers
  if (!host || !loopbackNames.has(hostOf(host).toLowerCase())) {
    return `Host "${host ?? ''}" is not this machine: use http://127.0.0.1`
  }
  const site = request.headers['sec-fetch-site']
  const isLink = request.headers['sec-fetch-mode'] === 'navigate' && request.method === 'GET'
  if (!isLink && (site === 'cross-site' || site === 'same-site')) {
    return `A page of another site may not use this cluster (Sec-Fetch-Site: ${site})`
  }
  if (origin === undefined) return undefined
  if (origin === goOrigin && isNonBrowserWebSocket(request)) return undefined
  const originHost = /^https?:\/\/(.+)$/.exec(origin)?.[1]
  if (originHost === host) return undefined
  return `Origin "${origin}" may not use this cluster`
}
