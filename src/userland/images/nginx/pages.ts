import type { HttpResponse } from '../../net/network'
import { reasonPhrases } from '../../net/statuses'
import type { Exchange } from './exchange'

/** Its own words where they are not the usual ones. */
const titles: { readonly [status: number]: string } = {
  302: 'Found',
  400: 'Bad Request',
  401: 'Authorization Required',
  405: 'Not Allowed',
  408: 'Request Time-out',
  503: 'Service Temporarily Unavailable',
  504: 'Gateway Time-out',
}

/** The page that nginx makes by itself. */
export function statusPage(
  exchange: Exchange,
  status: number,
  headers: { readonly [name: string]: string } = {},
): HttpResponse {
  const hides = exchange.setting('server_tokens')?.[0] === 'off'
  return nginxPage(status, hides ? 'nginx' : `nginx/${exchange.worker.version}`, headers)
}

/** The same by the name that the server gives itself. */
export function nginxPage(
  status: number,
  product: string,
  headers: { readonly [name: string]: string } = {},
): HttpResponse {
  const title = `${status} ${titles[status] ?? reasonPhrases[status] ?? ''}`.trim()
  const body = [
    '<html>',
    `<head><title>${title}</title></head>`,
    '<body>',
    `<center><h1>${title}</h1></center>`,
    `<hr><center>${product}</center>`,
    '</body>',
    '</html>',
    '',
  ].join('\r\n')
  const hasPage = status >= 300 && titleless.every((other) => other !== status)
  return {
    status,
    headers: { 'Content-Type': 'text/html', ...headers },
    body: hasPage ? body : '',
  }
}

const titleless = [304, 444, 499]
