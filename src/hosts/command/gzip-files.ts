// Sends text files gzipped. The `compression` middleware would compress a file again for each student.
// Brotli isn't offered, because browsers don't accept it over a classroom's plain HTTP.
import { createHash } from 'node:crypto'
import fs from 'node:fs/promises'
import type { IncomingMessage, ServerResponse } from 'node:http'
import path from 'node:path'
import { promisify } from 'node:util'
import { gzip } from 'node:zlib'
import { LRUCache } from 'lru-cache'
import Negotiator from 'negotiator'

/** The content types of the files that are worth compressing, by extension. */
const textTypes: { readonly [extension: string]: string } = {
  '.css': 'text/css; charset=utf-8',
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript; charset=utf-8',
  '.json': 'application/json; charset=utf-8',
}

/** Resolves to false, and has sent nothing, if the caller must send the plain file or an error. */
type Sender = (request: IncomingMessage, response: ServerResponse, file: string) => Promise<boolean>

/** `rewrite` changes a file before it is compressed. `cacheControlOf` returns that header's value. */
export function gzipSender(
  cacheControlOf: (file: string) => string,
  rewrite: (content: Buffer) => Buffer | string = (content) => content,
): Sender {
  // At most 32 MB, by path, size and time of change. A class shares one compression, off the event loop.
  const gzipCache = new LRUCache<string, { body: Buffer; etag: string }, string>({
    maxSize: 32_000_000,
    sizeCalculation: ({ body }) => body.buffer.byteLength,
    ignoreFetchAbort: true,
    async fetchMethod(_key, _stale, { context: file }) {
      const body = await promisify(gzip)(rewrite(await fs.readFile(file)))
      return { body, etag: `"${createHash('sha256').update(body).digest('base64url')}"` }
    },
  })
  return async (request, response, file) => {
    const { method, headers } = request
    const type = textTypes[path.extname(file)]
    if (!type || headers.range || (method !== 'GET' && method !== 'HEAD')) return false
    if (new Negotiator(request).encoding(['gzip', 'identity']) !== 'gzip') return false
    const gzipped = await fs
      .stat(file)
      .then(({ size, ctimeMs }) => gzipCache.fetch(`${file} ${size} ${ctimeMs}`, { context: file }))
      .catch(() => undefined)
    if (!gzipped) return false
    const { body, etag } = gzipped
    const caching = { etag, vary: 'accept-encoding', 'cache-control': cacheControlOf(file) }
    const content = { 'content-encoding': 'gzip', 'content-length': body.length }
    if (headers['if-none-match']?.includes(etag)) response.writeHead(304, caching).end()
    else response.writeHead(200, { ...caching, ...content, 'content-type': type }).end(body)
    return true
  }
}
