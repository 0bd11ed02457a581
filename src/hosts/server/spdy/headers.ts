import { constants, createInflate } from 'node:zlib'
import { dictionary } from './dictionary'

export type Headers = ReadonlyMap<string, string>

/** A block of kubectl's has some 100 bytes. The limit stops a small block that inflates to gigabytes. */
const blockBytesMax = 1024 * 1024

/** Blocks of headers, packed one after the other as one long text. */
export class HeaderReader {
  readonly #inflate = createInflate({ dictionary, finishFlush: constants.Z_SYNC_FLUSH })

  constructor() {
    // `read` reports an error of its block. Any later error must not be an unhandled event.
    this.#inflate.on('error', () => {})
  }

  /** Rejects if the block is malformed. To be called again once the last call has settled. */
  async read(block: Buffer): Promise<Headers> {
    const inflate = this.#inflate
    let bytes = Buffer.alloc(0)
    const drain = () => {
      for (let part = inflate.read(); part; part = inflate.read()) {
        bytes = Buffer.concat([bytes, part])
      }
      if (bytes.length > blockBytesMax) inflate.destroy(new Error('the headers are too long'))
    }
    await new Promise<void>((resolve, reject) => {
      inflate.on('readable', drain).once('error', reject)
      inflate.write(block, (error) => {
        drain()
        inflate.off('readable', drain).off('error', reject)
        if (error || inflate.errored) reject(error ?? inflate.errored)
        else resolve()
      })
    })
    return headersIn(bytes)
  }

  close(): void {
    this.#inflate.close()
  }
}

/** Their number, then each name and value with its length. */
function headersIn(bytes: Buffer): Headers {
  const headers = new Map<string, string>()
  let at = 4
  const next = () => {
    const end = at + 4 + bytes.readUInt32BE(at)
    const text = bytes.toString('latin1', at + 4, end)
    at = end
    return text
  }
  while (at < bytes.length) headers.set(next().toLowerCase(), next())
  return headers
}

/** No headers, stored and not packed, and an empty block: Go's reader waits for one. */
const none = Buffer.from([0, 4, 0, 0xfb, 0xff, 0, 0, 0, 0, 0, 0, 0, 0xff, 0xff])

/** The first one begins the text. */ export const firstNone = Buffer.concat([
  Buffer.from([0x78, 0x01]),
  none,
])
export const laterNone = none
