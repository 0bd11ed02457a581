import { type Task, wait } from '../../../../../sim/task'
import type { Micros } from '../../../../../sim/time'
import { encodeBase64 } from '../../../../../std/base64'
import { type Bytes, bytesOf } from '../../../../../std/bytes'
import type { HttpRequest, HttpResponse, NetworkError } from '../../../../net/network'
import { reasonPhrases } from '../../../../net/statuses'
import { hostHeader, type ParsedUrl } from '../../../../net/url'
import type { Options } from '../../../getopt'
import type { Process } from '../../../process'

interface RequestSettings {
  readonly agent: string
  readonly timeout: Micros
  readonly method?: string
}

/** Sends the HTTP request for both variants of `wget`. Returns the response or the network error. */
export function* sendWgetRequest(
  process: Process,
  to: ParsedUrl,
  options: Options,
  settings: RequestSettings,
): Task<HttpResponse | NetworkError> {
  const request = buildWgetRequest(process, to, options, settings)
  const { network } = process.computer
  const outcome = yield* wait(network.http(to.host, to.port, request, settings.timeout))
  return outcome.ok ? outcome.value : outcome.fault
}

export function buildWgetRequest(
  { files }: Process,
  to: ParsedUrl,
  options: Options,
  settings: RequestSettings,
): HttpRequest {
  const file = options.value('post-file') ?? options.value('body-file')
  const content = file === undefined ? undefined : files.read(file)
  const text = options.value('post-data') ?? options.value('body-data')
  const body: Bytes | undefined = content?.ok
    ? content.value
    : text === undefined
      ? undefined
      : bytesOf(text)
  const headers: { [name: string]: string } = {
    host: hostHeader(to),
    'user-agent': options.value('U') ?? settings.agent,
    accept: '*/*',
    connection: 'close',
  }
  if (to.user !== undefined) headers.authorization = `Basic ${encodeBase64(bytesOf(to.user))}`
  if (body !== undefined) {
    headers['content-type'] = 'application/x-www-form-urlencoded'
    headers['content-length'] = String(body.length)
  }
  for (const line of options.values('header')) {
    const [, name = '', value = ''] = /^([^:]*):\s*(.*)$/.exec(line) ?? []
    headers[name.toLowerCase()] = value
  }
  const method = settings.method ?? (body === undefined ? 'GET' : 'POST')
  const request = { method, path: to.path, headers, body: body ?? '' }
  return to.scheme === 'https' ? { ...request, tls: to.host } : request
}

export function statusLine({ status }: HttpResponse): string {
  return `HTTP/1.1 ${status} ${reasonPhrases[status] ?? ''}`
}

/**
 * Returns the default output file name for a URL: the last segment of its path, or `index.html`.
 */
export function defaultFileName(to: ParsedUrl): string {
  return (to.path.split('?')[0] ?? '').split('/').at(-1) || 'index.html'
}
