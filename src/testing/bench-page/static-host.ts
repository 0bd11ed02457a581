// Serves a built page as a static host does: gzipped and cacheable. The server limits the bandwidth,
// because the throttling of DevTools doesn't apply to a shared worker.
import { once } from 'node:events'
import fs from 'node:fs'
import { createServer, type ServerResponse } from 'node:http'
import type { AddressInfo } from 'node:net'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { gzipSync } from 'node:zlib'

export interface HostedRequest {
  readonly file: string
  /** The file that requested this one. Empty for the page itself. */
  readonly referrer: string
  readonly gzipBytes: number
}

interface Options {
  /** The bandwidth that all responses share. Undefined for no limit. */
  readonly bitsPerSecond?: number
  /** Called for each request. The response waits for the promise, if there is one. */
  onRequest(request: HostedRequest): Promise<unknown> | undefined
}

const CHUNK_BYTES = 16_384
const CONTENT_TYPES: { readonly [extension: string]: string } = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
}

/** By path, at most the files of a build. Compressing them takes about a second. */
const gzipCache = new Map<string, Buffer>()

function gzipped(file: string): Buffer {
  if (!gzipCache.has(file)) gzipCache.set(file, gzipSync(fs.readFileSync(file)))
  return gzipCache.get(file)!
}

export async function startStaticHost(
  dist: string,
  { bitsPerSecond, onRequest }: Options,
): Promise<{ readonly origin: string; close(): void }> {
  const send = bitsPerSecond ? throttledSender(bitsPerSecond) : undefined
  const server = createServer(async ({ url = '', headers }, response) => {
    const file = fileOf(url)
    const source = path.join(dist, file)
    if (!fs.existsSync(source)) return void response.writeHead(404).end()
    const body = gzipped(source)
    const referrer = headers.referer ? fileOf(headers.referer) : ''
    await onRequest({ file, referrer, gzipBytes: body.length })
    response.writeHead(200, {
      'content-type': CONTENT_TYPES[path.extname(file)] ?? 'application/octet-stream',
      'content-encoding': 'gzip',
      'content-length': body.length,
      'cache-control': 'max-age=600',
    })
    if (send) await send(response, body)
    else response.end(body)
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`
  return { origin, close: () => server.close().closeAllConnections() }
}

const fileOf = (url: string): string =>
  new URL(url, 'http://host').pathname.slice(1) || 'index.html'

/** Returns a function that sends a body. Concurrent responses take turns, chunk by chunk. */
function throttledSender(bitsPerSecond: number) {
  let busyUntilMs = 0
  return async (response: ServerResponse, body: Buffer): Promise<void> => {
    busyUntilMs = Math.max(busyUntilMs, performance.now())
    for (let start = 0; start < body.length && !response.destroyed; start += CHUNK_BYTES) {
      const chunk = body.subarray(start, start + CHUNK_BYTES)
      busyUntilMs += (chunk.length * 8 * 1000) / bitsPerSecond
      await sleep(Math.max(0, busyUntilMs - performance.now()))
      response.write(chunk)
    }
    response.end()
  }
}
