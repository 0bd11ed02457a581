import { describe, expect, it } from 'vitest'
import { SpdyConnection } from './connection'

/** The bytes that kubectl v1.36 sends for one forwarded connection. */
const recorded = Buffer.from(
  [
    '80030001000000430000000100000000000078f9e3c6a7c26260606006a7b392a2d4c45c6851c29a5a54945f0429',
    '968b4a181818982c0c181818388b20919899c2c0c0c06800000000ffff0000000101000000800300010000001a00',
    '000003000000000000826a25a406d56850299508000000ffff000000030000001b474554202f20485454502f312e',
    '310d0a486f73743a20610d0a0d0a80030006000000040000000180030003000000080000000300000005',
  ].join(''),
  'hex',
)

const chunkSizes = [recorded.length, 1, 7, 64]

describe('SPDY', () => {
  it.each(chunkSizes)("parses a client's streams from chunks of %i bytes", async (size) => {
    const received: string[] = []
    const sent: Buffer[] = []
    const spdy = new SpdyConnection(
      (bytes) => sent.push(bytes),
      (stream) => {
        const type = stream.headers.get('streamtype')
        received.push([...stream.headers].flat().join(' '))
        stream.onBytes = (bytes) => received.push(`${type}: ${bytes}`)
        stream.onEnd = () => received.push(`${type} ends`)
      },
    )
    const pending: Promise<void>[] = []
    for (let index = 0; index < recorded.length; index += size) {
      pending.push(spdy.receive(recorded.subarray(index, index + size)))
    }
    await Promise.all(pending)
    spdy.close()
    const requests = received.filter((line) => !line.startsWith('data: ')).join('\n')
    expect(requests).toBe(
      [
        'streamtype error port 80 requestid 0',
        'error ends',
        'port 80 requestid 0 streamtype data',
        'data ends',
      ].join('\n'),
    )
    const text = received.flatMap((line) => (line.startsWith('data: ') ? line.slice(6) : []))
    expect(text.join('')).toBe('GET / HTTP/1.1\r\nHost: a\r\n\r\n')
    // The server sends two SYN_REPLY frames (type 2), then echoes the PING (type 6).
    expect(sent.map((bytes) => bytes.readUInt32BE(0) & 0xff_ff)).toEqual([2, 2, 6])
  })

  it('rejects input that is not SPDY', async () => {
    const spdy = new SpdyConnection(
      () => {},
      () => {},
    )
    await expect(spdy.receive(Buffer.alloc(8, 0xff))).rejects.toThrow('too long')
    spdy.close()
  })
})
