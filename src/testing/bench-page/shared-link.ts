// A TCP proxy on loopback whose connections share one bandwidth, like the Wi-Fi of a classroom.
import { once } from 'node:events'
import { type AddressInfo, connect, createServer } from 'node:net'
import { pipeline } from 'node:stream'
import { setTimeout as sleep } from 'node:timers/promises'

export interface SharedLink {
  readonly origin: string
  /** The paths of the GET requests so far, which include those of workers. */
  readonly paths: readonly string[]
  /** The bytes of the responses so far, with their headers. */
  sentBytes(): number
  close(): void
}

/** Forwards to the server at `port`. Only responses are slowed down, and take turns chunk by chunk. */
export async function startSharedLink(port: number, bitsPerSecond: number): Promise<SharedLink> {
  const paths: string[] = []
  let sentBytes = 0
  let busyUntilMs = 0
  async function* throttle(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
    for await (const chunk of chunks) {
      const now = performance.now()
      busyUntilMs = Math.max(busyUntilMs, now) + (chunk.length * 8 * 1000) / bitsPerSecond
      await sleep(busyUntilMs - now)
      sentBytes += chunk.length
      yield chunk
    }
  }
  const proxy = createServer({ noDelay: true }, (client) => {
    const server = connect({ port, host: '127.0.0.1', noDelay: true })
    client.on('data', (data) => paths.push(...(/^GET (\S+)/.exec(String(data))?.slice(1) ?? [])))
    client.pipe(server)
    // A page that closes cuts its connections. A replayed request reports its own failure.
    pipeline(server, throttle, client, () => server.destroy())
  })
  await once(proxy.listen(0, '127.0.0.1'), 'listening')
  const origin = `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`
  return { origin, paths, sentBytes: () => sentBytes, close: () => void proxy.close() }
}
