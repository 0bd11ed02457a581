import { commonNameOf } from '../../api/pki/name'
import type { PageLoad } from '../../lab/traffic/browser'
import { lostForwardText } from '../../lab/traffic/port-forward'
import {
  type Navigation,
  pageBytesMax,
  pageResourcesMax,
  type WebPage,
  type WebResource,
} from '../../lab/traffic/web-page'
import { type Task, wait } from '../../sim/task'
import { type HttpResponse, headerOf } from '../../userland/net/network'
import type { ParsedUrl } from '../../userland/net/url'
import { causeOf, lostForwardOf, responderOf } from './explain-load'
import { findReferences } from './references'
import type { BrowserDeps, BrowserExchange, WebClient } from './web-client'
import { parseWebUrl } from './web-url'

interface LoadResult {
  /** The URL after all redirects. */
  readonly url: string
  readonly load: Omit<PageLoad, 'id'>
  /** Undefined if the browser shows an error instead. */
  readonly page?: WebPage
  /** The request for the page itself. Undefined if the URL is invalid. */
  readonly exchange?: BrowserExchange
}

const pageTypes = 'text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8'
/** A browser opens this many connections to a server at once. */
const parallelRequestsMax = 6

/** Loads a page with its styles and pictures. */
export function* loadPage(deps: BrowserDeps, client: WebClient, to: Navigation): Task<LoadResult> {
  const first = parseWebUrl(to.url)
  if (!first) return { url: to.url, load: { status: 'ERR_INVALID_URL' } }
  const exchange = yield* client.fetch({ url: first, accept: pageTypes, form: to.form })
  return { ...(yield* finishLoad(deps, client, exchange)), exchange }
}

function* finishLoad(
  deps: BrowserDeps,
  client: WebClient,
  exchange: BrowserExchange,
): Task<LoadResult> {
  const { result } = exchange
  const url = exchange.url.text
  const lostForward = lostForwardOf(deps, exchange)
  const cause = lostForward
    ? `${lostForwardText(lostForward)} Start it again.`
    : causeOf(deps.lab, exchange)
  if (result === 'ERR_CERT_AUTHORITY_INVALID') {
    const { issuer = [], names = [] } = client.certificateOf(exchange.url.host) ?? {}
    const certificate = { issuer: commonNameOf(issuer), names }
    return { url, load: { status: result, cause, certificate } }
  }
  if (typeof result === 'string') return { url, load: { status: result, cause, lostForward } }
  if (result.body.length > pageBytesMax) return { url, load: { status: 'ERR_FILE_TOO_BIG' } }
  const { status } = result
  const responder = responderOf(deps.lab, exchange.hops)
  const needsLogin = status === 401 && /^basic/i.test(headerOf(result, 'www-authenticate') ?? '')
  const document = resourceOf(exchange.url, result)
  const { resources, isIncomplete } = yield* loadResources(deps, client, document)
  const load = { status, responder, cause, needsLogin, isIncomplete }
  return { url, load, page: { ...document, resources } }
}

function resourceOf({ text }: ParsedUrl, response: HttpResponse): WebResource {
  return { url: text, contentType: headerOf(response, 'content-type') ?? '', body: response.body }
}

function* loadResources(
  { env }: BrowserDeps,
  client: WebClient,
  document: WebResource,
): Task<{ resources: readonly WebResource[]; isIncomplete: boolean }> {
  const resources: WebResource[] = []
  const queue: ParsedUrl[] = []
  const seen = new Set<string>()
  const enqueue = (resource: WebResource, base: ParsedUrl) => {
    for (const url of findReferences(resource, base)) {
      if (!seen.has(url.text) && seen.add(url.text).size <= pageResourcesMax) queue.push(url)
    }
  }
  enqueue(document, parseWebUrl(document.url) as ParsedUrl)
  let bytes = document.body.length
  while (queue.length > 0 && bytes <= pageBytesMax) {
    const requests = queue
      .splice(0, parallelRequestsMax)
      .map((url) => ({ url, sent: env.spawn(client.fetch({ url, accept: '*/*' })) }))
    for (const { url, sent } of requests) {
      const { result, url: finalUrl } = yield* wait(sent)
      if (typeof result === 'string' || result.status >= 300) continue
      bytes += result.body.length
      if (bytes > pageBytesMax) break
      const resource = resourceOf(url, result)
      resources.push(resource)
      if (/^text\/css/i.test(resource.contentType)) enqueue(resource, finalUrl)
    }
  }
  return { resources, isIncomplete: seen.size > pageResourcesMax || bytes > pageBytesMax }
}
