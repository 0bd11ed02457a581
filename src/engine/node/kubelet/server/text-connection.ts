import type { Future } from '../../../sim/task'
import { ForwardedConnection } from './forwarded-connection'

/** The maximum length of a line, in bytes. A longer line closes the connection. */
const lineMax = 1024 * 1024

/**
 * Passes the bytes of a forwarded TCP connection, line by line, to a server with a text protocol,
 * such as Redis or memcached.
 */
export class TextConnection extends ForwardedConnection {
  readonly #session = `forwarded-${this.env.random.next32()}`

  protected next(): void {
    while (!this.isBusy) {
      // A NUL byte indicates a binary protocol, because those usually start with a length field.
      const isUnsupported = this.bytes.includes('\0') || this.bytes.length > lineMax
      const end = this.bytes.indexOf('\n') + 1
      const text = this.bytes.slice(0, end || (this.hasEnded ? this.bytes.length : 0))
      if (isUnsupported || (text === '' && this.hasEnded)) {
        this.client.close()
        return
      }
      if (text === '') return
      this.bytes = this.bytes.slice(text.length)
      this.#handleLine(text)
    }
  }

  #handleLine(text: string): void {
    const message = { protocol: 'text', session: this.#session, text }
    const result = this.service.onMessage?.(message, '127.0.0.1') ?? ''
    if (typeof result === 'string') {
      if (result !== '') this.client.send(result)
      return
    }
    this.isBusy = true
    this.env.whenDone(result as Future<string>, (reply) => {
      this.isBusy = false
      if (reply !== '') this.client.send(reply)
      this.next()
    })
  }
}
