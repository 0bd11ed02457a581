import { type RequestListener, STATUS_CODES } from 'node:http'
import path from 'node:path'
import serveStatic from 'serve-static'
import { gzipSender } from './gzip-files'

const hashedFile = /[\\/]assets[\\/][^\\/]+-[\w-]{8}\.\w+$/
/** Matches a path without escapes, hidden files or `..`. `serve-static` checks any other. */
const plainPath = /^(\/[\w-][\w.-]*)*\/?(?=\?|$)/

const cacheControlOf = (file: string): string =>
  hashedFile.test(file) ? 'max-age=31536000, immutable' : 'public, max-age=0'

/**
 * Serves the files of a directory. Each request checks the disk, so the page can be rebuilt while it is
 * served. Browsers revalidate each file on every load, unless its name has a hash of its content.
 */
export function pageFiles(directory: string): RequestListener {
  const sendGzipped = gzipSender(cacheControlOf)
  const files = serveStatic(directory, {
    fallthrough: false,
    setHeaders(response, file) {
      response.setHeader('cache-control', cacheControlOf(file)).setHeader('vary', 'accept-encoding')
    },
  })
  return async (request, response) => {
    const name = plainPath.exec(request.url ?? '')?.[0].replace(/\/$/, '/index.html')
    if (name && (await sendGzipped(request, response, path.join(directory, name)))) return
    files(request, response, (error) => {
      if (response.headersSent) {
        response.destroy()
        return
      }
      // Drop the headers set so far, which describe the file that couldn't be sent.
      for (const name of response.getHeaderNames()) response.removeHeader(name)
      const { status = 500, headers } = error ?? {}
      response.writeHead(status, { 'content-type': 'text/plain', ...headers })
      response.end(STATUS_CODES[status]?.toLowerCase())
    })
  }
}
