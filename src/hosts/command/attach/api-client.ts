// Sends requests to a real API server, like client-go's `rest.Request`.
import http, { type IncomingMessage } from 'node:http'
import https, { type RequestOptions } from 'node:https'
import { createInterface } from 'node:readline'
import { pipeline, type Readable } from 'node:stream'
import { setTimeout as sleep } from 'node:timers/promises'
import { createGunzip } from 'node:zlib'
import { failure } from '#engine/api/machinery/status'
import type { ApiRequest, ApiResponse, WatchEvent } from '#engine/client/request'
import type { AbortSignalLike, WatchHandle, WatchSink } from '#engine/client/transport'
import { foreignResponseReason, redactedValue } from '#engine/lab/host/attachment'
import type { ContextCredentials } from './credentials'
import { describeResponse, isForeign, isHtml, isLogRequest } from './foreign-response'

/** How long a response may take to begin or to continue. The API server's own limit is 60 s. */
const responseTimeoutMs = 70_000
/** The idle time after which TCP probes a watch's connection, to notice a network that has gone. */
const keepAliveDelayMs = 15_000
const responseBytesMax = 200 * 1024 * 1024
/** A 429 is retried this often, if its `Retry-After` is short enough. Then the caller gets it. */
const throttledRetriesMax = 2
const retryAfterSecondsMax = 5
/** The most text that is kept of an error that isn't a Status, such as a proxy's error page. */
const errorTextMax = 300
/** A shorter token could occur in a response by chance. */
const scrubbedTokenLengthMin = 16
const redirectsMax = 10
const forwardedHeaders = ['date', 'warning', 'retry-after']

export interface ApiClientOptions {
  readonly credentials: ContextCredentials
  readonly userAgent: string
}

/** A response whose body hasn't been read. */
interface OpenResponse {
  readonly request: ApiRequest
  readonly message: IncomingMessage
  readonly body: Readable
  /** Removes the request's bearer token from text, in case the server echoes it. */
  scrub(text: string): string
}

class NoCredentialsError extends Error {
  override readonly name = 'NoCredentialsError'
}

/** Sends whatever it is given. Only `guard` may pass it the page's requests. */
export class RawApiClient {
  readonly #options: ApiClientOptions
  /** The latest reason why there were no credentials, so that it is printed once. */
  #printedError: string | undefined

  constructor(options: ApiClientOptions) {
    this.#options = options
  }

  async send(request: ApiRequest, signal?: AbortSignalLike): Promise<ApiResponse> {
    const abort = new AbortController()
    if (signal?.aborted) abort.abort()
    signal?.addEventListener('abort', () => abort.abort())
    return this.#open(request, abort.signal).then(readResponse).catch(responseOfError)
  }

  watch(request: ApiRequest, sink: WatchSink): WatchHandle {
    const abort = new AbortController()
    const { signal } = abort
    void this.#open(request, signal)
      .then((open) => readStream(open, { sink, signal, isLog: isLogRequest(request) }))
      .catch(responseOfError)
      .then((end) => signal.aborted || sink.onClose(end))
    return { close: () => abort.abort() }
  }

  /** Sends a request, and again with renewed credentials after a 401, or later after a 429. */
  async #open(request: ApiRequest, signal: AbortSignal): Promise<OpenResponse> {
    const { credentials } = this.#options
    let hasRenewed = false
    const renew = (generation: number) => {
      const canRetry = !hasRenewed && credentials.renew(generation)
      hasRenewed = true
      return canRetry
    }
    for (let throttles = 0; ;) {
      const { generation } = credentials
      const authentication = await credentials.get().catch((error: Error) => error)
      if (authentication instanceof Error) {
        if (renew(generation)) continue
        if (this.#printedError !== authentication.message) console.error(authentication.message)
        this.#printedError = authentication.message
        throw new NoCredentialsError()
      }
      const open = await this.#followRedirects(request, { ...authentication.options, signal })
      const { statusCode, headers } = open.message
      const waitSeconds = Number(headers['retry-after'])
      const isThrottled = statusCode === 429 && waitSeconds <= retryAfterSecondsMax
      if (statusCode === 401 && renew(authentication.generation)) open.body.resume()
      else if (isThrottled && throttles++ < throttledRetriesMax) {
        open.body.resume()
        await sleep(waitSeconds * 1000, undefined, { signal })
      } else return open
    }
  }

  /**
   * Follows a GET's redirects only to the same server and API path, so that credentials go nowhere
   * else, and the allowlist and the redaction still apply.
   */
  async #followRedirects(request: ApiRequest, options: RequestOptions): Promise<OpenResponse> {
    const { method, path, query } = request
    const url = new URL(this.#options.credentials.server.replace(/\/+$/, '') + path)
    url.search = new URLSearchParams(query).toString()
    for (let redirects = 0; ; redirects += 1) {
      const open = await this.#request(url, request, options)
      const { statusCode = 0, headers } = open.message
      const location = statusCode >= 300 && statusCode < 400 && headers.location
      if (!location || method !== 'GET' || redirects === redirectsMax) return open
      const { origin, pathname } = new URL(location, url)
      if (origin !== url.origin || !pathname.replace(/\/$/, '').endsWith(path)) return open
      open.body.resume()
      url.pathname = pathname
    }
  }

  #request(url: URL, request: ApiRequest, options: RequestOptions): Promise<OpenResponse> {
    const { method, body, contentType = 'application/json' } = request
    const hasBody = method !== 'GET' && body !== undefined
    const content = Buffer.from(
      !hasBody ? '' : typeof body === 'string' ? body : JSON.stringify(body),
    )
    const headers = {
      ...options.headers,
      accept: jsonOnly(request),
      'accept-encoding': 'gzip',
      'user-agent': this.#options.userAgent,
      ...(hasBody && { 'content-type': contentType, 'content-length': content.length }),
    }
    const { request: send } = url.protocol === 'http:' ? http : https
    return new Promise((resolve, reject) => {
      const outgoing = send(url, { ...options, method, headers, timeout: responseTimeoutMs })
      outgoing.setSocketKeepAlive(true, keepAliveDelayMs)
      outgoing.on('timeout', () => outgoing.destroy(new Error('the request timed out')))
      outgoing.on('error', reject)
      outgoing.on('response', (message) => {
        const isGzip = message.headers['content-encoding'] === 'gzip'
        const decoded = isGzip ? pipeline(message, createGunzip(), () => {}) : message
        const scrub = tokenScrubber(options)
        resolve({ request, message, body: decoded.setEncoding('utf8'), scrub })
      })
      outgoing.end(content)
    })
  }
}

/** Keeps the JSON types of an Accept header, because redaction can read no other format. */
function jsonOnly({ accept = '', path }: ApiRequest): string {
  const types = accept
    .split(',')
    .filter((type) => /^\s*application\/json\s*(;[\w=;. -]*)?$/.test(type))
  if (types.length > 0) return types.join(',')
  return path.endsWith('/log') ? 'application/json, */*' : 'application/json'
}

function tokenScrubber({ headers }: RequestOptions): (text: string) => string {
  const { Authorization = '' } = headers as { readonly Authorization?: string }
  const token = Authorization.replace(/^Bearer /, '')
  if (token.length < scrubbedTokenLengthMin) return (text) => text
  return (text) => text.replaceAll(token, redactedValue)
}

function headersOf({ message, scrub }: OpenResponse): ApiResponse['headers'] {
  const names = forwardedHeaders.filter((name) => name in message.headers)
  return Object.fromEntries(names.map((name) => [name, scrub(String(message.headers[name]))]))
}

async function readResponse(open: OpenResponse): Promise<ApiResponse> {
  let received = ''
  for await (const chunk of open.body) {
    received += chunk
    if (received.length > responseBytesMax) throw new Error('the response is too large')
  }
  const { statusCode: status = 0, statusMessage = '', headers } = open.message
  const text = open.scrub(received)
  const body = headers['content-type']?.includes('json') ? parseJson(text) : text
  const excerpt = text.trim().slice(0, errorTextMax)
  if (isForeign(open.request, open.message, body)) {
    // The text at another path could be part of a Secret.
    const quote = open.request.path === '/api' && excerpt ? `: ${JSON.stringify(excerpt)}` : ''
    const message = open.scrub(describeResponse(open.message)) + quote
    return { status: 0, body: failure(0, foreignResponseReason, message) }
  }
  if (status < 300 || (body as { kind?: unknown } | null)?.kind === 'Status') {
    return { status, body, headers: headersOf(open) }
  }
  const message = excerpt || statusMessage
  const reason = statusMessage.replaceAll(' ', '')
  return { status, body: failure(status, reason, message), headers: headersOf(open) }
}

/** Parses JSON. The native error would quote the text, which may be part of a Secret. */
function parseJson(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    throw new Error("the response isn't valid JSON")
  }
}

function parseEvent(line: string): WatchEvent {
  const event = parseJson(line) as WatchEvent | null
  if (!event?.object) throw new Error("the response isn't a watch event")
  return event
}

interface StreamReader {
  readonly sink: WatchSink
  readonly signal: AbortSignal
  readonly isLog: boolean
}

/** Passes a watch's events or a log's lines to the sink. Resolves to the stream's end. */
async function readStream(open: OpenResponse, reader: StreamReader): Promise<ApiResponse> {
  const { sink, signal, isLog } = reader
  if (open.message.statusCode !== 200 || isHtml(open.message)) return readResponse(open)
  open.message.setTimeout(0)
  sink.onOpen?.()
  for await (const line of createInterface({ input: open.body, crlfDelay: Infinity })) {
    if (signal.aborted) break
    if (isLog) sink.onText?.(`${open.scrub(line)}\n`)
    else if (line !== '') sink.onEvent(parseEvent(open.scrub(line)))
  }
  return { status: 200, body: undefined }
}

function responseOfError(error: NodeJS.ErrnoException): ApiResponse {
  if (error instanceof NoCredentialsError) {
    const message = 'there are no credentials: see the terminal in which kubarium attach runs'
    return { status: 401, body: failure(401, 'Unauthorized', message) }
  }
  return { status: 0, body: failure(0, error.code ?? '', error.message || String(error.code)) }
}
