import { bytesOf, textOf } from '../../files/bytes'
import type { HttpRequest, HttpResponse } from '../../net/network'

type Headers = { readonly [name: string]: string }

/** By how a page begins, Go's servers know it from a text. */
const page =
  /^\s*<(!doctype html|html|head|script|iframe|h1|div|font|table|a|style|title|b|body|br|p|!--)[\s>]/i

export function textAnswer(body: string, status = 200, headers: Headers = {}): HttpResponse {
  const kind = page.test(body) ? 'html' : 'plain'
  const type = { 'Content-Type': `text/${kind}; charset=utf-8` }
  return { status, headers: { ...type, ...headers }, body: bytesOf(body) }
}

export function jsonAnswer(value: unknown, status = 200): HttpResponse {
  const headers = { 'Content-Type': 'application/json' }
  return { status, headers, body: bytesOf(JSON.stringify(value)) }
}

/** What Go's own server says of a path that nobody serves. */
export const goNotFound: HttpResponse = textAnswer('404 page not found\n', 404, {
  'X-Content-Type-Options': 'nosniff',
})

/** The path as it was meant, without its query. */
export function pathOf(request: HttpRequest): string {
  return unescaped(request.path.split('?')[0] ?? '/')
}

/** The first value of each name in the query, or in a form that was sent. */
export function queryOf(request: HttpRequest): Map<string, string> {
  const [, ...rest] = request.path.split('?')
  const isForm = request.headers['content-type']?.startsWith('application/x-www-form-urlencoded')
  const parts = [...(isForm ? request.body.split('&') : []), ...rest.join('?').split('&')]
  const values = new Map<string, string>()
  for (const part of parts) {
    if (part === '') continue
    const [name = '', ...value] = part.split('=')
    const key = unescaped(name.replaceAll('+', ' '))
    if (!values.has(key)) values.set(key, unescaped(value.join('=').replaceAll('+', ' ')))
  }
  return values
}

/** `%20` and the like become text; what is no escape stays. */
function unescaped(text: string): string {
  if (!text.includes('%')) return text
  return textOf(
    text.replace(/%([0-9A-Fa-f]{2})/g, (_, hex: string) =>
      String.fromCharCode(Number.parseInt(hex, 16)),
    ),
  )
}

/** A port of the client's: nobody can ask for it, but many logs show it. */
export function clientPort(from: string, count: number): number {
  return 32_768 + ((from.length * 7919 + count * 2) % 28_232)
}
