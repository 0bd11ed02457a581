// nginx's built-in status pages (`ngx_http_special_response.c`).
import type { HttpResponse } from '../../net/network'
import { reasonPhrases } from '../../net/statuses'
import type { Exchange } from './exchange'

/**
 * The page titles that nginx uses for some status codes, in preference to the standard reason
 * phrases.
 */
const titles: { readonly [status: number]: string } = {
  302: 'Found',
  400: 'Bad Request',
  401: 'Authorization Required',
  405: 'Not Allowed',
  408: 'Request Time-out',
  503: 'Service Temporarily Unavailable',
  504: 'Gateway Time-out',
}

/**
 * Builds nginx's built-in page for a status code. The footer omits the version if `server_tokens`
 * is off.
 */
export function statusPage(
  exchange: Exchange,
  status: number,
  headers: { readonly [name: string]: string } = {},
): HttpResponse {
  const hidesVersion = exchange.setting('server_tokens')?.[0] === 'off'
  return nginxPage(status, hidesVersion ? 'nginx' : `nginx/${exchange.worker.version}`, headers)
}

/**
 * Builds nginx's built-in page for a status code, with `product` (such as `nginx/1.27.5`) as the
 * footer.
 */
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
  const hasPage = status >= 300 && bodilessStatuses.every((other) => other !== status)
  return {
    status,
    headers: { 'Content-Type': 'text/html', ...headers },
    body: hasPage ? body : '',
  }
}

export function plainRequestPage(exchange: Exchange): HttpResponse {
  const text = 'The plain HTTP request was sent to HTTPS port'
  const page = statusPage(exchange, 400)
  const body = page.body
    .replace('Bad Request', text)
    .replace('<hr>', `<center>${text}</center>\r\n<hr>`)
  return { ...page, body }
}

const bodilessStatuses = [304, 444, 499]
