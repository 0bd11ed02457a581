import type { ProcessEnv } from '../../sim/process'
import type { Future } from '../../sim/task'
import type { Cri } from '../runtime/cri'
import type { ConnectionClient } from './http-connection'

type PortService = NonNullable<ReturnType<Cri['connectPort']>>

/** A server closes on who sends a longer line. */
const lineMax = 1024 * 1024

/** The bytes of a TCP connection to a server that is spoken to in lines, as Redis and memcached are. */
export class TextConnection {
  readonly #env: ProcessEnv
  readonly #service: PortService
  readonly #caller: ConnectionClient
  readonly #session: string
  #bytes = ''
  /** A line is being answered; the next one waits. */
  #isBusy = false
  #hasEnded = false

  constructor(env: ProcessEnv, service: PortService, caller: ConnectionClient) {
    this.#env = env
    this.#service = service
    this.#caller = caller
    this.#session = `forwarded-${env.random.next32()}`
  }

  receive(bytes: string): void {
    this.#bytes += bytes
    this.#next()
  }

  /** The client says no more, and still hears what it asked for. */
  finish(): void {
    this.#hasEnded = true
    this.#next()
  }

  #next(): void {
    while (!this.#isBusy) {
      // Protocols that are no text begin with a length.
      const isStrange = this.#bytes.includes('\0') || this.#bytes.length > lineMax
      const end = this.#bytes.indexOf('\n') + 1
      const text = this.#bytes.slice(0, end || (this.#hasEnded ? this.#bytes.length : 0))
      if (isStrange || (text === '' && this.#hasEnded)) {
        this.#caller.close()
        return
      }
      if (text === '') return
      this.#bytes = this.#bytes.slice(text.length)
      this.#ask(text)
    }
  }

  #ask(text: string): void {
    const question = { protocol: 'text', session: this.#session, text }
    const answer = this.#service.talk?.(question, '127.0.0.1') ?? ''
    if (typeof answer === 'string') {
      if (answer !== '') this.#caller.send(answer)
      return
    }
    this.#isBusy = true
    this.#env.whenDone(answer as Future<string>, (said) => {
      this.#isBusy = false
      if (said !== '') this.#caller.send(said)
      this.#next()
    })
  }
}
