import type { ProcessEnv } from '../../../sim/process'
import type { Future } from '../../../sim/task'
import type { Cri } from '../../runtime/cri'
import type { ConnectionClient } from './http-connection'

type PortService = NonNullable<ReturnType<Cri['connectPort']>>

/** The maximum length of a line, in bytes. A longer line closes the connection. */
const lineMax = 1024 * 1024

/**
 * Passes the bytes of a forwarded TCP connection, line by line, to a server with a text protocol,
 * such as Redis or memcached.
 */
export class TextConnection {
  readonly #env: ProcessEnv
  readonly #service: PortService
  readonly #client: ConnectionClient
  readonly #session: string
  #bytes = ''
  /** Whether a line is being handled. The next line waits for its reply. */
  #isBusy = false
  #hasEnded = false

  constructor(env: ProcessEnv, service: PortService, client: ConnectionClient) {
    this.#env = env
    this.#service = service
    this.#client = client
    this.#session = `forwarded-${env.random.next32()}`
  }

  receive(bytes: string): void {
    this.#bytes += bytes
    this.#next()
  }

  /**
   * Handles the client's half-close: the client sends nothing more, but still receives the pending
   * replies.
   */
  finish(): void {
    this.#hasEnded = true
    this.#next()
  }

  #next(): void {
    while (!this.#isBusy) {
      // A NUL byte indicates a binary protocol, because those usually start with a length field.
      const isUnsupported = this.#bytes.includes('\0') || this.#bytes.length > lineMax
      const end = this.#bytes.indexOf('\n') + 1
      const text = this.#bytes.slice(0, end || (this.#hasEnded ? this.#bytes.length : 0))
      if (isUnsupported || (text === '' && this.#hasEnded)) {
        this.#client.close()
        return
      }
      if (text === '') return
      this.#bytes = this.#bytes.slice(text.length)
      this.#handleLine(text)
    }
  }

  #handleLine(text: string): void {
    const message = { protocol: 'text', session: this.#session, text }
    const result = this.#service.onMessage?.(message, '127.0.0.1') ?? ''
    if (typeof result === 'string') {
      if (result !== '') this.#client.send(result)
      return
    }
    this.#isBusy = true
    this.#env.whenDone(result as Future<string>, (reply) => {
      this.#isBusy = false
      if (reply !== '') this.#client.send(reply)
      this.#next()
    })
  }
}
