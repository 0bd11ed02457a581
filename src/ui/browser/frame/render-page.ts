import type { WebPage } from '#engine/lab/traffic/web-page'
import {
  enforceLimit,
  enforceWordLimit,
  limitedCounter,
  UnshowablePage,
} from '../../base/html/limits'
import { dataUrlOf, decodeBody, mediaTypeOf } from './content-type'
import { rewriteHtml } from './rewrite-html'
import { sanitize } from './sanitize'

export interface RenderedPage {
  /** A sanitized document that refers to nothing outside itself. */
  readonly html: string
  readonly notes?: readonly string[]
  readonly hasPasswordField?: boolean
  /** Why the page can't be shown. Undefined if it can. */
  readonly refusal?: string
}

/** Turns a response of any type into what the frame shows. */
export function renderPage(page: WebPage): RenderedPage {
  try {
    return renderByType(page)
  } catch (error) {
    if (error instanceof UnshowablePage) return { html: '', refusal: error.message }
    throw error
  }
}

function renderByType(page: WebPage): RenderedPage {
  if (page.body === '') return { html: '', notes: ['The response is empty.'] }
  const type = mediaTypeOf(page)
  if (type.startsWith('image/')) {
    return { html: `<img alt="Picture (${type})" style="max-width:100%" src="${dataUrlOf(page)}">` }
  }
  if (!/^text\/|[/+](json|xml|javascript)$/.test(type)) {
    throw new UnshowablePage(`This is a file to download (${type}). Use curl to save it.`)
  }
  const text = decodeBody(page)
  if (type === 'text/html' || type === 'application/xhtml+xml') {
    const rewritten = rewriteHtml(text, page)
    return { ...rewritten, html: sanitize(rewritten.html) }
  }
  if (text.includes('\0')) throw new UnshowablePage('This is binary data. Use curl to save it.')
  const shown = type.endsWith('json') ? indentJson(text) : text
  enforceLimit('lines', shown.split(/\r\n?|\n/).length)
  enforceWordLimit(shown)
  const escaped = shown.replaceAll('&', '&amp;').replaceAll('<', '&lt;')
  return {
    html: `<pre style="margin:0;white-space:pre-wrap;overflow-wrap:anywhere">\n${escaped}</pre>`,
  }
}

/** Changes only white space, so large numbers and duplicate keys stay as they were sent. */
function indentJson(text: string): string {
  try {
    JSON.parse(text)
  } catch {
    return text
  }
  const countLines = limitedCounter('lines')
  let depth = 0
  const breakLine = (step: number) => {
    depth += step
    enforceLimit('levels of nesting', depth)
    countLines(1)
    return `\n${'  '.repeat(depth)}`
  }
  return text.replace(/"[^"\\]*(?:\\.[^"\\]*)*"|\{\}|\[\]|[{}[\],:]|\s+/g, (token) => {
    if (token === '{' || token === '[') return token + breakLine(1)
    if (token === '}' || token === ']') return breakLine(-1) + token
    if (token === ',') return token + breakLine(0)
    return token === ':' ? ': ' : token.trim()
  })
}
