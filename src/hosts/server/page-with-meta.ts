import fs from 'node:fs/promises'
import type { IncomingMessage, RequestListener, ServerResponse } from 'node:http'
import path from 'node:path'
import { pageFiles } from './page-files'
import { sendText } from './respond'

type Meta = { readonly [name: string]: string }

/** The name of the HTML file that a request asks for. Undefined for any other request. */
function pageOf({ method, url = '/' }: IncomingMessage): string | undefined {
  const match = method === 'GET' && /^\/([\w-]+\.html)?(\?|$)/.exec(url)
  return match ? (match[1] ?? 'index.html') : undefined
}

const escapeAttribute = (text: string) => text.replaceAll('&', '&amp;').replaceAll('"', '&quot;')

async function sendPage(file: string, meta: Meta, response: ServerResponse): Promise<void> {
  const page = await fs.readFile(file, 'utf8')
  const elements = Object.entries(meta).map(
    ([name, content]) => `<meta name="${name}" content="${escapeAttribute(content)}">`,
  )
  const markedPage = page.replace('</head>', () => `${elements.join('')}</head>`)
  sendText(response, 'text/html; charset=utf-8', markedPage)
}

/**
 * Serves the built page, with `<meta>` elements in its HTML that announce what this server offers.
 * A static host serves the page without them.
 */
export function pageWithMeta(dist: string, meta: Meta): RequestListener {
  const files = pageFiles(dist)
  if (Object.keys(meta).length === 0) return files
  return (request, response) => {
    const page = pageOf(request)
    if (page) sendPage(path.join(dist, page), meta, response).catch(() => files(request, response))
    else files(request, response)
  }
}
