import type { ApiResponse } from '../../client/request'
import type { Peer, StreamEnd } from '../../sim/network'

/** The server's end of a stream, which reports its response: upstream's `ResponseWriterDelegator`. */
export class ObservedStream implements StreamEnd {
  readonly #stream: StreamEnd
  readonly #accepted: ApiResponse
  /** Undefined until the first frame is sent. */
  #response: ApiResponse | undefined
  readonly peer: Peer
  onMessage: StreamEnd['onMessage']
  onClose: StreamEnd['onClose']
  onResponseStarted: ((response: ApiResponse) => void) | undefined
  /** Called once, whichever end closes the stream. */
  onResponseComplete: ((response: ApiResponse) => void) | undefined

  /** `status` is the HTTP status, unless the first frame refuses the request. */
  constructor(stream: StreamEnd, status: number) {
    this.#stream = stream
    this.#accepted = { status, body: undefined }
    this.peer = stream.peer
    stream.onMessage = (message) => this.onMessage?.(message)
    stream.onClose = (reason) => {
      this.onClose?.(reason)
      this.#complete()
    }
  }

  get open(): boolean {
    return this.#stream.open
  }

  send(frame: unknown): void {
    if (!this.#response) {
      this.#response = (frame as { response?: ApiResponse }).response ?? this.#accepted
      this.onResponseStarted?.(this.#response)
    }
    this.#stream.send(frame)
  }

  close(): void {
    this.#stream.close()
    this.#complete()
  }

  #complete(): void {
    this.onResponseComplete?.(this.#response ?? this.#accepted)
    this.onResponseComplete = undefined
  }
}
