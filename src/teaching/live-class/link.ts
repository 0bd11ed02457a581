// A page's connection to the relay, which reconnects until it is closed or refused for good.
import { SILENCE_MS_MAX } from './limits'
import { type CloseReason, type Hello, parseJson, type ToPage } from './messages'

export type OpenSocket = () => Pick<WebSocket, 'addEventListener' | 'close'> & {
  send(text: string): void
}

/** `connecting` lasts until the first attempt has ended, and `offline` follows a failed one. */
export type LinkStatus = 'connecting' | 'connected' | 'offline' | CloseReason

const RETRY_MS_MIN = 250
const RETRY_MS_MAX = 4000

/** Another attempt would get the same refusal, or take the connection from the user's other tab. */
const FINAL_REFUSALS: readonly LinkStatus[] = ['version', 'credentials', 'removed', 'replaced']

export const isFinal = (status: LinkStatus): boolean => FINAL_REFUSALS.includes(status)

interface LinkOptions<In> {
  readonly openSocket: OpenSocket
  hello(): Hello
  validate(value: unknown): In | undefined
  onMessage(message: In): void
  onStatus(status: LinkStatus): void
}

export class RelayLink<In extends { readonly type: string }, Out> {
  readonly #options: LinkOptions<In>
  #socket: ReturnType<OpenSocket> | undefined
  #isWelcomed = false
  #failures = 0
  /** Ends a silent connection, or else starts the next attempt. */
  #timer: ReturnType<typeof setTimeout> | undefined

  constructor(options: LinkOptions<In>) {
    this.#options = options
  }

  connect(): void {
    this.close()
    const socket = this.#options.openSocket()
    const ifCurrent = (action: () => void) => socket === this.#socket && action()
    const fail = () => ifCurrent(() => this.#fail('offline'))
    this.#socket = socket
    socket.addEventListener('open', () =>
      ifCurrent(() => socket.send(JSON.stringify(this.#options.hello()))),
    )
    socket.addEventListener('message', ({ data }) => ifCurrent(() => this.#receive(String(data))))
    socket.addEventListener('error', fail)
    socket.addEventListener('close', fail)
    this.#expectMessage()
  }

  get isConnected(): boolean {
    return this.#isWelcomed
  }

  /** Drops the message and returns false while the page isn't connected. */
  send(message: Out): boolean {
    if (this.#isWelcomed) this.#socket?.send(JSON.stringify(message))
    return this.#isWelcomed
  }

  close(): void {
    const socket = this.#socket
    clearTimeout(this.#timer)
    this.#socket = undefined
    this.#isWelcomed = false
    socket?.close()
  }

  #expectMessage(): void {
    clearTimeout(this.#timer)
    this.#timer = setTimeout(() => this.#fail('offline'), SILENCE_MS_MAX)
  }

  #receive(text: string): void {
    const message = this.#options.validate(parseJson(text))
    const common = message as ToPage | undefined
    if (!message || common?.type === 'refused') {
      this.#fail(common?.type === 'refused' ? common.reason : 'version')
      return
    }
    this.#expectMessage()
    const isWelcome = message.type === 'welcome'
    this.#isWelcomed ||= isWelcome
    if (message.type === 'tick') this.#failures = 0
    this.#options.onMessage(message)
    if (isWelcome) this.#options.onStatus('connected')
  }

  #fail(status: LinkStatus): void {
    this.close()
    if (!isFinal(status)) {
      // The jitter spreads a whole class's attempts after a restart of the relay.
      const delayMs = Math.min(RETRY_MS_MAX, RETRY_MS_MIN * 2 ** this.#failures++)
      this.#timer = setTimeout(() => this.connect(), delayMs * (0.5 + Math.random() / 2))
    }
    this.#options.onStatus(status)
  }
}
