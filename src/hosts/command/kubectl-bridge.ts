import type { IncomingMessage } from 'node:http'
import type { Duplex } from 'node:stream'
import { type WebSocket, WebSocketServer } from 'ws'
import type { KubectlBridgeGreeting } from '#engine/lab/host/kubectl-bridge'
import { EngineLink, labOver, transportOver } from '../worker/link'
import type { FromEngine } from '../worker/protocol'
import type { ServedCluster } from './http-api'
import { rejectionReason } from './loopback'

/**
 * The size limit for a message from a tab. One response can list the objects of a large cluster.
 */
const messageBytesMax = 256 * 1024 * 1024

/** The WebSocket close code for an invalid payload (RFC 6455, section 7.4.1). */
const invalidPayloadCode = 1007

/**
 * The server's end of the kubectl bridge. Each tab opened from this server connects over a
 * WebSocket, so that a real kubectl's requests can be forwarded to the cluster in that tab.
 */
export class KubectlBridge {
  readonly #clusters = new Set<ServedCluster>()
  readonly #sockets = new WebSocketServer({ noServer: true, maxPayload: messageBytesMax })
  readonly #getExportLine: () => string

  /**
   * `getExportLine` returns the shell command that sets `KUBECONFIG`. It is called when a tab
   * connects, because the server's port is not known until it listens.
   */
  constructor(getExportLine: () => string) {
    this.#getExportLine = getExportLine
  }

  /**
   * Upgrades a tab's request to a WebSocket. Destroys the socket if the request is from another
   * site.
   */
  accept(request: IncomingMessage, socket: Duplex, head: Buffer): void {
    if (rejectionReason(request)) socket.destroy()
    else this.#sockets.handleUpgrade(request, socket, head, (page) => this.#addTab(page))
  }

  /** The cluster of the only connected tab, or an error message if there are no tabs or several. */
  get cluster(): ServedCluster | string {
    const [only, ...others] = this.#clusters
    if (!only) return 'No tab is open with a cluster: open or reload the playground in your browser'
    if (others.length === 0) return only
    return `${others.length + 1} tabs are open with a cluster each: close all but the one you mean`
  }

  #addTab(page: WebSocket): void {
    const link = new EngineLink({
      post: (message) => page.send(JSON.stringify(message)),
      close: () => page.close(),
    })
    const cluster = { transport: transportOver(link), ...labOver(link) }
    this.#clusters.add(cluster)
    page.on('message', (data) => {
      try {
        link.receive(JSON.parse(data.toString()) as FromEngine)
      } catch {
        this.#clusters.delete(cluster)
        page.close(invalidPayloadCode, 'not a message of a Kubarium page')
      }
    })
    page.on('error', () => page.terminate())
    page.on('close', () => {
      this.#clusters.delete(cluster)
      link.fail('the tab with the cluster was closed')
    })
    const greeting: KubectlBridgeGreeting = { type: 'door', line: this.#getExportLine() }
    page.send(JSON.stringify(greeting))
  }
}
