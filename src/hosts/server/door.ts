import type { IncomingMessage } from 'node:http'
import type { Duplex } from 'node:stream'
import { type WebSocket, WebSocketServer } from 'ws'
import type { KubectlBridgeGreeting } from '../../lab/kubectl-bridge'
import { EngineLink, labOver, transportOver } from '../engine/link'
import type { FromEngine } from '../engine/protocol'
import type { ServedCluster } from './http-api'
import { rejectionReason } from './loopback'

/** Answers of whole clusters pass. */
const messageBytesMax = 256 * 1024 * 1024

/** The close code of RFC 6455, section 7.4.1. */
const invalidPayload = 1007

/** The clusters in tabs that were opened from here. */
export class Door {
  readonly #clusters = new Set<ServedCluster>()
  readonly #sockets = new WebSocketServer({ noServer: true, maxPayload: messageBytesMax })
  readonly #greeting: () => string

  /** `greeting` is asked for when a page comes: by then it is known where this listens. */
  constructor(greeting: () => string) {
    this.#greeting = greeting
  }

  /** Upgrades a page's request to a WebSocket. */
  accept(request: IncomingMessage, socket: Duplex, head: Buffer): void {
    if (rejectionReason(request)) socket.destroy()
    else this.#sockets.handleUpgrade(request, socket, head, (page) => this.#let(page))
  }

  /** The one cluster that can be meant, or why there is none. */
  get cluster(): ServedCluster | string {
    const [only, ...others] = this.#clusters
    if (!only) return 'No tab is open with a cluster: open or reload the playground in your browser'
    if (others.length === 0) return only
    return `${others.length + 1} tabs are open with a cluster each: close all but the one you mean`
  }

  #let(page: WebSocket): void {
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
        page.close(invalidPayload, 'not a message of a Kubarium page')
      }
    })
    page.on('error', () => page.terminate())
    page.on('close', () => {
      this.#clusters.delete(cluster)
      link.fail('the tab with the cluster was closed')
    })
    const greeting: KubectlBridgeGreeting = { type: 'door', line: this.#greeting() }
    page.send(JSON.stringify(greeting))
  }
}
