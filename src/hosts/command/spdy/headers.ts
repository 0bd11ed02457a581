import { constants, createInflate } from 'node:zlib'
import { dictionary } from './dictionary'

export type SpdyHeaders = ReadonlyMap<string, string>

/**
 * The size limit for a decompressed header block, against decompression bombs. kubectl's blocks
 * have about 100 bytes.
 */
const blockBytesMax = 1024 * 1024

/**
 * Decompresses the header blocks of one SPDY connection, which together form a single zlib stream.
 */
export class HeaderReader {
  readonly #inflate = createInflate({ dictionary, finishFlush: constants.Z_SYNC_FLUSH })

  constructor() {
    // `read` handles the zlib errors that occur while it decompresses a header block. This listener
    // keeps an error at any other time from crashing the process.
    this.#inflate.on('error', () => {})
  }

  /**
   * Decompresses and parses one header block, and rejects if it is malformed. Calls must not
   * overlap.
   */
  async read(block: Buffer): Promise<SpdyHeaders> {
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
    return parseHeaders(bytes)
  }

  close(): void {
    this.#inflate.close()
  }
}

/** Parses a header block: the number of headers, then each name and value with a length prefix. */
function parseHeaders(bytes: Buffer): SpdyHeaders {
  const headers = new Map<string, string>()
  let offset = 4
  const nextString = () => {
    const end = offset + 4 + bytes.readUInt32BE(offset)
    const text = bytes.toString('latin1', offset + 4, end)
    offset = end
    return text
  }
  while (offset < bytes.length) headers.set(nextString().toLowerCase(), nextString())
  return headers
}

/**
 * A header block with no headers, as a stored (uncompressed) deflate block. An empty deflate block
 * follows, because Go's reader waits for it.
 */
const emptyBlock = Buffer.from([0, 4, 0, 0xfb, 0xff, 0, 0, 0, 0, 0, 0, 0, 0xff, 0xff])

/** The empty header block for a connection's first reply, which also starts the zlib stream. */
export const firstEmptyHeaders = Buffer.concat([Buffer.from([0x78, 0x01]), emptyBlock])
export const laterEmptyHeaders = emptyBlock
