import { firstEmptyHeaders, HeaderReader, laterEmptyHeaders, type SpdyHeaders } from './headers'

/** The control frame types: SYN_STREAM, SYN_REPLY, RST_STREAM and PING. */
const frameTypes = { open: 1, reply: 2, reset: 3, ping: 6 } as const
/**
 * The first 32 bits of a SPDY control frame, without the frame type: the control bit and version 3.
 */
const controlFrameBase = 0x80_03_00_00
const finFlag = 1
/** The size limit for a frame, far above what exec, attach and port-forward clients send. */
const frameBytesMax = 16 * 1024 * 1024

/** A stream that the client has opened. */
export interface SpdyStream {
  readonly headers: SpdyHeaders
  /**
   * Called with each chunk from the client. Set it synchronously in `onStream`, or data is lost.
   */
  onBytes: (bytes: Buffer) => void
  /** Called when the client half-closes or resets the stream. */
  onEnd: () => void
  write(bytes: Buffer): void
  end(): void
}

/**
 * The server side of SPDY/3.1, limited to what kubectl uses: no flow control and no server push.
 * Kubernetes uses moby/spdystream for this.
 */
export class SpdyConnection {
  readonly #send: (bytes: Buffer) => void
  readonly #onStream: (stream: SpdyStream) => void
  readonly #streams = new Map<number, SpdyStream>()
  readonly #headerReader = new HeaderReader()
  #buffer = Buffer.alloc(0)
  #isReading = false
  #hasReplied = false

  constructor(send: (bytes: Buffer) => void, onStream: (stream: SpdyStream) => void) {
    this.#send = send
    this.#onStream = onStream
  }

  /** Processes bytes from the client. Rejects if they are not valid SPDY. */
  async receive(bytes: Buffer): Promise<void> {
    this.#buffer = Buffer.concat([this.#buffer, bytes])
    if (this.#isReading) return
    this.#isReading = true
    while (this.#buffer.length >= 8) {
      const end = 8 + (this.#buffer.readUInt32BE(4) & 0xff_ff_ff)
      if (end > frameBytesMax) throw new Error(`a frame of ${end} bytes is too long`)
      if (this.#buffer.length < end) break
      const frame = this.#buffer.subarray(0, end)
      this.#buffer = this.#buffer.subarray(end)
      await this.#handleFrame(frame)
    }
    this.#isReading = false
  }

  close(): void {
    this.#headerReader.close()
  }

  async #handleFrame(frame: Buffer): Promise<void> {
    const firstWord = frame.readUInt32BE(0)
    const isLast = ((frame[4] ?? 0) & finFlag) !== 0
    if (firstWord < 0x80_00_00_00) {
      const stream = this.#streams.get(firstWord)
      if (frame.length > 8) stream?.onBytes(frame.subarray(8))
      if (isLast) stream?.onEnd()
      return
    }
    const type = firstWord - controlFrameBase
    if (type === frameTypes.ping) this.#send(frame)
    if (type !== frameTypes.open && type !== frameTypes.reset) return
    const id = frame.readUInt32BE(8)
    if (type === frameTypes.reset) {
      this.#streams.get(id)?.onEnd()
      this.#streams.delete(id)
      return
    }
    const stream = this.#newStream(id, await this.#headerReader.read(frame.subarray(18)))
    this.#streams.set(id, stream)
    this.#reply(id)
    this.#onStream(stream)
    if (isLast) stream.onEnd()
  }

  #newStream(id: number, headers: SpdyHeaders): SpdyStream {
    let isOpen = true
    const write = (bytes: Buffer, flags: number) => {
      if (isOpen) this.#send(Buffer.concat([frameHeader(id, flags, bytes.length), bytes]))
    }
    return {
      headers,
      onBytes: () => {},
      onEnd: () => {},
      write: (bytes) => write(bytes, 0),
      end: () => {
        write(Buffer.alloc(0), finFlag)
        isOpen = false
      },
    }
  }

  #reply(id: number): void {
    const headers = this.#hasReplied ? laterEmptyHeaders : firstEmptyHeaders
    this.#hasReplied = true
    const streamId = Buffer.alloc(4)
    streamId.writeUInt32BE(id)
    const header = frameHeader(controlFrameBase + frameTypes.reply, 0, 4 + headers.length)
    this.#send(Buffer.concat([header, streamId, headers]))
  }
}

/**
 * Builds the 8-byte frame header. `firstWord` is the stream ID of a data frame, or the version and
 * type of a control frame.
 */
function frameHeader(firstWord: number, flags: number, length: number): Buffer {
  const head = Buffer.alloc(8)
  head.writeUInt32BE(firstWord)
  head.writeUInt32BE(flags * 0x1_00_00_00 + length, 4)
  return head
}
