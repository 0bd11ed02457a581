import fs from 'node:fs/promises'
import type { IncomingMessage, RequestListener, ServerResponse } from 'node:http'
import path from 'node:path'
import { gzipSender } from './gzip-files'
import { pageFiles } from './page-files'
import { sendText } from './respond'

export type Meta = { readonly [name: string]: string }

/** The name of the HTML file that a request asks for. Undefined for any other request. */
function pageOf({ method, url = '/' }: IncomingMessage): string | undefined {
  const match = (method === 'GET' || method === 'HEAD') && /^\/([\w-]+\.html)?(\?|$)/.exec(url)
  return match ? (match[1] ?? 'index.html') : undefined
}

export const escapeMarkup = (text: string): string =>
  text.replace(/["&<>]/g, (char) => `&#${char.charCodeAt(0)};`)

export function withMeta(page: string, meta: Meta): string {
  const elements = Object.entries(meta).map(
    ([name, content]) => `<meta name="${name}" content="${escapeMarkup(content)}">`,
  )
  return page.replace('</head>', () => `${elements.join('')}</head>`)
}

/**
 * Serves the built page, with `<meta>` elements in its HTML that announce what this server offers.
 * A static host serves the page without them.
 */
export function pageWithMeta(dist: string, meta: Meta): RequestListener {
  const files = pageFiles(dist)
  if (Object.keys(meta).length === 0) return files
  const rewrite = (page: Buffer): string => withMeta(page.toString(), meta)
  const sendGzipped = gzipSender(() => 'no-cache, private', rewrite)
  const sendPage = async (request: IncomingMessage, response: ServerResponse, file: string) => {
    if (await sendGzipped(request, response, file)) return
    response.setHeader('vary', 'accept-encoding')
    sendText(response, 'text/html; charset=utf-8', rewrite(await fs.readFile(file)))
  }
  return (request, response) => {
    const page = pageOf(request)
    if (page)
      sendPage(request, response, path.join(dist, page)).catch(() => files(request, response))
    else files(request, response)
  }
}
