import { Future } from '../../../sim/task'
import { reasonPhrases } from '../../../userland/net/statuses'
import { ForwardedConnection, type ForwardedService } from './forwarded-connection'

type HttpRequest = Parameters<NonNullable<ForwardedService['http']>>[0]
type HandlerResult = Awaited<ReturnType<NonNullable<ForwardedService['http']>>>
type HttpReply = Extract<HandlerResult, { readonly status: number }>

/**
 * The maximum size of a request's headers, in bytes. Longer headers, or a body over `bodyMax`, get
 * a 400 and close the connection.
 */
const headerBytesMax = 65_536
const bodyMax = 16 * 1024 * 1024

/**
 * Parses the bytes of a forwarded TCP connection as HTTP/1.1 requests, passes them to the server,
 * and sends back its responses.
 */
export class HttpConnection extends ForwardedConnection {
  protected next(): void {
    if (this.isBusy) return
    const parsed = parseRequest(this.bytes)
    if (parsed === 'more' && !this.hasEnded) return
    const { http } = this.service
    if (typeof parsed === 'string' || !http) {
      if (parsed === 'bad') this.client.send(formatResponse(badRequest, 'GET', false))
      this.client.close()
      return
    }
    this.bytes = this.bytes.slice(parsed.length)
    this.isBusy = true
    const response = http.call(this.service, parsed.request, '127.0.0.1')
    const reply = (value: HttpReply) => this.#reply(value, parsed)
    if (response instanceof Future) this.env.whenDone(response, reply)
    else reply(response)
  }

  #reply(response: HttpReply, { request, keepAlive }: ParsedRequest): void {
    this.isBusy = false
    const isSent = response.status > 0
    if (isSent) this.client.send(formatResponse(response, request.method, keepAlive))
    if (isSent && keepAlive) this.next()
    else this.client.close()
  }
}

interface ParsedRequest {
  readonly request: HttpRequest
  /** The number of bytes that the request took up in the input. */
  readonly length: number
  readonly keepAlive: boolean
}

/**
 * Parses the first HTTP request in the bytes. Returns `more` if it is incomplete, and `bad` if it
 * is malformed or too large.
 */
function parseRequest(bytes: string): ParsedRequest | 'more' | 'bad' {
  const end = bytes.indexOf('\r\n\r\n')
  if (end < 0) return bytes.length > headerBytesMax || /^[^A-Z\r]/.test(bytes) ? 'bad' : 'more'
  const [first = '', ...lines] = bytes.slice(0, end).split('\r\n')
  const [, method, path, minor] = /^([A-Z]+) (\S+) HTTP\/1\.([01])$/.exec(first) ?? []
  if (method === undefined || path === undefined) return 'bad'
  const headers: { [name: string]: string } = {}
  for (const line of lines) {
    const colon = line.indexOf(':')
    if (colon < 1) return 'bad'
    headers[line.slice(0, colon).toLowerCase()] = line.slice(colon + 1).trim()
  }
  const body = /\bchunked\b/i.test(headers['transfer-encoding'] ?? '')
    ? parseChunks(bytes, end + 4)
    : parseBody(bytes, end + 4, headers['content-length'] ?? '0')
  if (typeof body === 'string') return body
  const connection = headers.connection?.toLowerCase()
  const keepAlive = minor === '1' ? connection !== 'close' : connection === 'keep-alive'
  return { request: { method, path, headers, body: body.text }, length: body.end, keepAlive }
}

type Body = { readonly text: string; readonly end: number } | 'more' | 'bad'

function parseBody(bytes: string, from: number, size: string): Body {
  if (!/^\d+$/.test(size) || Number(size) > bodyMax) return 'bad'
  const end = from + Number(size)
  return bytes.length < end ? 'more' : { text: bytes.slice(from, end), end }
}

function parseChunks(bytes: string, from: number): Body {
  let text = ''
  for (let index = from; ;) {
    const line = bytes.indexOf('\r\n', index)
    if (line < 0) return 'more'
    const size = Number.parseInt(bytes.slice(index, line), 16)
    if (Number.isNaN(size) || text.length + size > bodyMax) return 'bad'
    const end = line + 2 + size + 2
    if (bytes.length < end) return 'more'
    if (size === 0) return { text, end }
    text += bytes.slice(line + 2, end - 2)
    index = end
  }
}

const badRequest: HttpReply = { status: 400, body: '' }

function formatResponse(
  { status, headers = {}, body }: HttpReply,
  method: string,
  keepAlive: boolean,
) {
  const framingHeaders = new Set(['connection', 'content-length', 'transfer-encoding'])
  const otherHeaders = Object.entries(headers).filter(
    ([name]) => !framingHeaders.has(name.toLowerCase()),
  )
  if (!otherHeaders.some(([name]) => name.toLowerCase() === 'content-type') && body !== '') {
    const isHtml = body.trimStart().startsWith('<')
    otherHeaders.unshift(['Content-Type', isHtml ? 'text/html' : 'text/plain'])
  }
  const lines = [
    `HTTP/1.1 ${status} ${reasonPhrases[status] ?? 'Unknown'}`,
    ...otherHeaders.map(([name, value]) => `${name}: ${value}`),
    ...(status === 204 || status === 304 ? [] : [`Content-Length: ${body.length}`]),
    `Connection: ${keepAlive ? 'keep-alive' : 'close'}`,
  ]
  return `${lines.join('\r\n')}\r\n\r\n${method === 'HEAD' ? '' : body}`
}
