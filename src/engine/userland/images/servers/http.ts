import { bytesOf, textOf } from '../../../std/bytes'
import type { HttpRequest, HttpResponse } from '../../net/network'

type Headers = { readonly [name: string]: string }

/** Matches the start of an HTML document, like Go's `http.DetectContentType`. */
const htmlPrefix =
  /^\s*<(!doctype html|html|head|script|iframe|h1|div|font|table|a|style|title|b|body|br|p|!--)[\s>]/i

export const sniffTextType = (body: string): string =>
  `text/${htmlPrefix.test(body) ? 'html' : 'plain'}; charset=utf-8`

/** Escapes text for an HTML element's content, but not for an attribute. */
export const escapeHtml = (text: unknown): string =>
  `${text ?? ''}`.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;')

export function textResponse(body: string, status = 200, headers: Headers = {}): HttpResponse {
  const type = { 'Content-Type': sniffTextType(body) }
  return { status, headers: { ...type, ...headers }, body: bytesOf(body) }
}

export function jsonResponse(value: unknown, status = 200): HttpResponse {
  const headers = { 'Content-Type': 'application/json' }
  return { status, headers, body: bytesOf(JSON.stringify(value)) }
}

/** The response of Go's `http.NotFound`, for a path without a handler. */
export const goNotFound: HttpResponse = textResponse('404 page not found\n', 404, {
  'X-Content-Type-Options': 'nosniff',
})

/** Returns a request's percent-decoded path, without the query string. */
export function pathOf(request: HttpRequest): string {
  return percentDecode(request.path.split('?')[0] ?? '/')
}

/** Returns the first value of each parameter in a request's form body and query string. */
export function queryOf(request: HttpRequest): Map<string, string> {
  const [, ...rest] = request.path.split('?')
  const isForm = request.headers['content-type']?.startsWith('application/x-www-form-urlencoded')
  // The body is bytes, so raw UTF-8 in it needs decoding too.
  const form = request.body.replace(/[\x80-\xff]/g, (byte) => `%${byte.charCodeAt(0).toString(16)}`)
  const parts = [...(isForm ? form.split('&') : []), ...rest.join('?').split('&')]
  const values = new Map<string, string>()
  for (const part of parts) {
    if (part === '') continue
    const [name = '', ...value] = part.split('=')
    const key = percentDecode(name.replaceAll('+', ' '))
    if (!values.has(key)) values.set(key, percentDecode(value.join('=').replaceAll('+', ' ')))
  }
  return values
}

/** Decodes percent-escapes such as `%20`. Invalid escapes stay unchanged. */
function percentDecode(text: string): string {
  if (!text.includes('%')) return text
  return textOf(
    text.replace(/%([0-9A-Fa-f]{2})/g, (_, hex: string) =>
      String.fromCharCode(Number.parseInt(hex, 16)),
    ),
  )
}

/**
 * Makes up an ephemeral source port for a client. The simulated network doesn't expose one, but
 * many servers log it.
 */
export function clientPort(from: string, count: number): number {
  return 32_768 + ((from.length * 7919 + count * 2) % 28_232)
}

/** Go's `http.Error`. */
export const errorResponse = (text: string, status = 400): HttpResponse =>
  textResponse(`${text}\n`, status)
