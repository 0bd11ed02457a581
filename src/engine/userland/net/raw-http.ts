// HTTP/1.1 requests and responses in wire format, for programs such as `nc` that send and receive
// raw bytes.
import type { Bytes } from '../../std/bytes'
import type { HttpRequest, HttpResponse } from './network'
import { reasonPhrases } from './statuses'

/**
 * Parses a raw HTTP request. Undefined if the text is not a request, or its headers are incomplete.
 */
export function parseHttpRequest(text: Bytes): HttpRequest | undefined {
  const [, method = '', path = '', lines = '', body = ''] =
    /^([A-Z]+) (\S+) HTTP\/[\d.]+\r?\n((?:[^\r\n]+\r?\n)*)\r?\n([\s\S]*)$/.exec(text) ?? []
  if (method === '') return undefined
  const headers = parseHeaders(lines)
  return { method, path, headers, body: body.slice(0, Number(headers['content-length'] ?? 0)) }
}

export function formatHttpRequest({ method, path, headers, body }: HttpRequest): Bytes {
  const lines = Object.entries(headers).map(([name, value]) => {
    const canonical = name.replace(
      /(^|-)([a-z])/g,
      (_, dash: string, letter: string) => dash + letter.toUpperCase(),
    )
    return `${canonical}: ${value}\r\n`
  })
  return `${method} ${path} HTTP/1.1\r\n${lines.join('')}\r\n${body}`
}

/** Parses a raw HTTP response. Text without a status line becomes the body of a 200 response. */
export function parseHttpResponse(text: Bytes): HttpResponse {
  const [, status, lines = '', body = ''] =
    /^HTTP\/[\d.]+ (\d{3})[^\r\n]*\r?\n((?:[^\r\n]+\r?\n)*)(?:\r?\n([\s\S]*))?$/.exec(text) ?? []
  if (status === undefined) return { status: 200, body: text }
  return { status: Number(status), headers: parseHeaders(lines), body }
}

export function formatHttpResponse({ status, headers = {}, body }: HttpResponse): Bytes {
  const lines = Object.entries(headers).map(([name, value]) => `${name}: ${value}\r\n`)
  return `HTTP/1.1 ${status} ${reasonPhrases[status] ?? ''}\r\n${lines.join('')}\r\n${body}`
}

export function parseHeaders(lines: string): { readonly [name: string]: string } {
  const pairs = lines.split(/\r?\n/).flatMap((line) => {
    const [, name, value = ''] = /^([^:]+):\s*(.*)$/.exec(line) ?? []
    return name ? [[name.toLowerCase(), value] as const] : []
  })
  return Object.fromEntries(pairs)
}
