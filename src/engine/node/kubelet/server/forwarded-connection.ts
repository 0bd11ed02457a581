import type { ProcessEnv } from '../../../sim/process'
import type { Cri } from '../../runtime/cri'

export type ForwardedService = NonNullable<ReturnType<Cri['connectPort']>>

/** The client end of a connection, which receives the responses. `close` is called once. */
interface ConnectionClient {
  send(bytes: string): void
  close(): void
}

/** Buffers the bytes of a forwarded TCP connection for a subclass, which implements the protocol. */
export abstract class ForwardedConnection {
  protected readonly env: ProcessEnv
  protected readonly service: ForwardedService
  protected readonly client: ConnectionClient
  protected bytes = ''
  /** Whether a request is being handled. The next request waits for its response. */
  protected isBusy = false
  protected hasEnded = false

  constructor(env: ProcessEnv, service: ForwardedService, client: ConnectionClient) {
    this.env = env
    this.service = service
    this.client = client
  }

  receive(bytes: string): void {
    this.bytes += bytes
    this.next()
  }

  /** Handles the client's half-close. The client still receives the pending responses. */
  finish(): void {
    this.hasEnded = true
    this.next()
  }

  /** Handles the complete requests in `bytes`, unless one is being handled. */
  protected abstract next(): void
}
