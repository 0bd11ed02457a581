/** Typings for the parts of the `ws` package that Kubarium uses. */
declare module 'ws' {
  import type { EventEmitter } from 'node:events'
  import type { IncomingMessage } from 'node:http'
  import type { Duplex } from 'node:stream'

  interface ClientOptions {
    readonly origin?: string
    readonly headers?: { readonly [name: string]: string }
  }

  export class WebSocket extends EventEmitter {
    constructor(address: string, protocols?: string | string[], options?: ClientOptions)
    /** The negotiated subprotocol, or `''` if there is none. */
    readonly protocol: string
    /** The number of bytes queued for sending. */
    readonly bufferedAmount: number
    send(data: Buffer | string, options?: { readonly binary: boolean }): void
    ping(): void
    /** Stops reading from the connection. */
    pause(): void
    close(code?: number, reason?: string): void
    terminate(): void
    addEventListener: globalThis.WebSocket['addEventListener']
    on(event: 'message', listener: (data: Buffer, isBinary: boolean) => void): this
    on(event: 'open' | 'ping' | 'pong', listener: () => void): this
    on(event: 'close', listener: (code: number) => void): this
    on(event: 'error', listener: (error: Error) => void): this
  }

  export class WebSocketServer {
    constructor(options: {
      readonly noServer: true
      readonly maxPayload?: number
      /** Chooses one of the offered subprotocols, or returns false for none. */
      readonly handleProtocols?: (offered: Set<string>) => string | false
    })
    handleUpgrade(
      request: IncomingMessage,
      socket: Duplex,
      head: Buffer,
      callback: (socket: WebSocket) => void,
    ): void
  }
}
