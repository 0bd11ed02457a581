// The page's end of the WebSocket to `kubarium attach`.
import type { Transport } from '#engine/client/transport'
import {
  type AttachGreeting,
  type Attachment,
  attachSubprotocol,
  wrongTokenCloseCode,
} from '#engine/lab/host/attachment'
import { EngineLink, transportOver } from './link'
import type { FromEngine } from './protocol'

/** The part of the browser's `WebSocket`, and of the package `ws`, that the client uses. */
export interface SocketLike {
  send(data: string): void
  close(): void
  addEventListener(type: 'message', listener: (event: { readonly data: unknown }) => void): void
  addEventListener(type: 'close', listener: (event: { readonly code: number }) => void): void
  addEventListener(type: 'error', listener: () => void): void
}

export type SocketClass = new (url: string, subprotocols: string[]) => SocketLike

/** `wrongToken` and `closed` are final. Each run of `kubarium attach` has a new token. */
export type SocketState = 'open' | 'reconnecting' | 'wrongToken' | 'closed'

export interface AttachedClient {
  readonly attachment: Attachment
  /**
   * Never queues or resends a request. When the socket drops, open requests and watches end with
   * status 0, and so do new ones until it has reconnected.
   */
  readonly transport: Transport
  state(): SocketState
  /** Calls the listener whenever `state` changes. */
  subscribe(listener: () => void): () => void
  close(): void
}

/** The error of a first connection that failed. */
export class AttachError extends Error {
  readonly isWrongToken: boolean

  constructor(isWrongToken: boolean) {
    super(isWrongToken ? wrongTokenMessage : "the page can't reach kubarium attach")
    this.isWrongToken = isWrongToken
  }
}

const wrongTokenMessage = 'kubarium attach refused the token of this link'
const disconnectedMessage = 'the connection to kubarium attach was lost'
const firstBackOffMs = 250
const backOffMaxMs = 5000
const greetingTimeoutMs = 10_000

/** Connects to the WebSocket at `url`. Rejects with an `AttachError` if the first attempt fails. */
export function connectAttached(
  url: string,
  token: string,
  socketClass: SocketClass = WebSocket,
): Promise<AttachedClient> {
  // The WebSocket constructor throws if a subprotocol is empty, repeated or not an HTTP token.
  if (!/^[\w.~-]+$/.test(token) || token === attachSubprotocol) {
    return Promise.reject(new AttachError(true))
  }
  const open = () => new socketClass(url, [attachSubprotocol, token])
  return new Promise((resolve, reject) => {
    let client: ReconnectingClient | undefined
    openLink(open(), {
      onGreeting: (link, attachment) => {
        client = new ReconnectingClient(open, link, attachment)
        resolve(client)
      },
      onClose: (code) => {
        if (client) client.handleClose(code)
        else reject(new AttachError(code === wrongTokenCloseCode))
      },
    })
  })
}

interface LinkCallbacks {
  onGreeting(link: EngineLink, attachment: Attachment): void
  onClose(code: number): void
}

/** Returns a link that lives as long as one socket, and may be used after `onGreeting`. */
function openLink(socket: SocketLike, { onGreeting, onClose }: LinkCallbacks): EngineLink {
  let isClosed = false
  const link = new EngineLink({
    post: (message) => {
      if (!isClosed) socket.send(JSON.stringify(message))
    },
    close: () => socket.close(),
  })
  const timeout = setTimeout(() => socket.close(), greetingTimeoutMs)
  socket.addEventListener('message', ({ data }) => {
    const message = JSON.parse(String(data)) as AttachGreeting | FromEngine
    if (message.type !== 'attached') return link.receive(message)
    clearTimeout(timeout)
    onGreeting(link, message.attachment)
  })
  // A close event follows every error. Without a listener, `ws` would throw the error.
  socket.addEventListener('error', () => {})
  socket.addEventListener('close', ({ code }) => {
    clearTimeout(timeout)
    isClosed = true
    onClose(code)
    link.close(code === wrongTokenCloseCode ? wrongTokenMessage : disconnectedMessage)
  })
  return link
}

class ReconnectingClient implements AttachedClient {
  readonly attachment: Attachment
  readonly #open: () => SocketLike
  readonly #listeners = new Set<() => void>()
  /** The latest link that received a greeting. Once closed, it fails every request. */
  #link: EngineLink
  /** The link of the latest attempt to reconnect. Undefined before the first one. */
  #attempt: EngineLink | undefined
  #state: SocketState = 'open'
  #failures = 0
  #timer: ReturnType<typeof setTimeout> | undefined

  readonly transport: Transport = {
    send: (request, signal) => transportOver(this.#link).send(request, signal),
    watch: (request, sink) => transportOver(this.#link).watch(request, sink),
    connect: (request, onFrame) => this.#link.connect(request, onFrame),
  }

  constructor(open: () => SocketLike, link: EngineLink, attachment: Attachment) {
    this.#open = open
    this.#link = link
    this.attachment = attachment
  }

  readonly state = (): SocketState => this.#state

  readonly subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  readonly close = (): void => {
    clearTimeout(this.#timer)
    this.#setState('closed')
    for (const link of [this.#link, this.#attempt]) link?.close(disconnectedMessage)
  }

  handleClose(code: number): void {
    if (this.#state === 'closed') return
    const isFinal = code === wrongTokenCloseCode
    const delay = Math.min(backOffMaxMs, firstBackOffMs * 2 ** this.#failures)
    this.#failures += 1
    if (!isFinal) this.#timer = setTimeout(() => this.#reconnect(), delay)
    this.#setState(isFinal ? 'wrongToken' : 'reconnecting')
  }

  #reconnect(): void {
    this.#attempt = openLink(this.#open(), {
      onGreeting: (link) => {
        if (this.#state === 'closed') return
        this.#link = link
        this.#failures = 0
        this.#setState('open')
      },
      onClose: (code) => this.handleClose(code),
    })
  }

  #setState(state: SocketState): void {
    if (state === this.#state) return
    this.#state = state
    for (const listener of [...this.#listeners]) listener()
  }
}
