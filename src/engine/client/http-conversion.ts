// Converts between the HTTP messages of simulated programs, such as curl, and API requests. Used by
// `kubectl proxy` and by the API server's own port.

import { bodyFormat, mediaTypes, negotiate } from '../api/machinery/negotiation'
import { failure } from '../api/machinery/status'
import { type Bytes, bytesOf, textOf } from '../std/bytes'
import { type GapRecorder, refusedGap } from '../std/gap'
import { parseUrlQuery } from '../std/url-query'
import { parseYaml, toYaml } from '../std/yaml-text'
import type { ApiRequest, ApiResponse, Impersonation } from './request'

interface HttpMessage {
  readonly headers: { readonly [name: string]: string }
  readonly body: Bytes
}

/** The fields of a simulated program's request that are converted. `path` includes the query. */
type HttpRequest = HttpMessage & { readonly method: string; readonly path: string }
type HttpResponse = HttpMessage & { readonly status: number }

const watchGap = refusedGap(
  'option',
  '?watch',
  'Kubarium doesn\'t simulate watches for HTTP programs such as curl. Use "kubectl get --watch --output-watch-events".',
)

/**
 * Returns the response for a watch, which a simulated HTTP connection can't stream. Undefined for
 * any other request.
 */
export function refuseWatch(
  { query, path, accept }: ApiRequest,
  recorder: GapRecorder,
): HttpResponse | undefined {
  if (path.includes('/proxy/') || !/^(1|true)$/i.test(query?.watch ?? '')) return undefined
  const body = failure(501, 'NotImplemented', recorder.recordGap(watchGap))
  return toHttpResponse({ status: 501, body }, { path, accept })
}

/** `trace` records the way from the API server's proxy to a pod. */
export function toApiRequest(
  { method, path, headers, body }: HttpRequest,
  trace?: object,
): ApiRequest {
  const [address = '/', ...search] = path.split('?')
  // Without `follow`, the response has the log so far.
  const { follow: _, ...query } = parseUrlQuery(search.join('?'))
  const token = /^Bearer\s+(\S+)/i.exec(headers.authorization ?? '')?.[1]
  const impersonate = parseImpersonation(headers)
  const contentType = (headers['content-type'] ?? mediaTypes.json).replace(
    /^application\/x-www-form-urlencoded.*/,
    mediaTypes.json,
  )
  return {
    method: (method === 'HEAD' ? 'GET' : method) as ApiRequest['method'],
    path: urlDecode(address),
    query,
    contentType,
    userAgent: headers['user-agent'] ?? '',
    ...(headers.accept === undefined ? {} : { accept: headers.accept }),
    ...(body === '' ? {} : isProxied(address) ? { body } : decodeBody(textOf(body), contentType)),
    ...(token === undefined ? {} : { token }),
    ...(impersonate ? { impersonate } : {}),
    ...(isProxied(address) && { proxied: { headers, search: path.slice(address.length), trace } }),
  }
}

/** Whether the API server relays the bodies to and from a pod, as bytes. */
export const isProxied = (path: string) => /\/(pods|services)\/[^/]+\/proxy(\/|$)/.test(path)

/** JSON stays a string, which the API server parses. */
function decodeBody(text: string, contentType: string): Pick<ApiRequest, 'body' | 'bodyFault'> {
  if (bodyFormat(contentType) !== 'yaml') return { body: text }
  const parsed = parseYaml(text)
  return parsed.ok ? { body: parsed.value } : { bodyFault: parsed.error }
}

/** Undefined without an `Impersonate-User` header. */
function parseImpersonation(headers: HttpRequest['headers']): Impersonation | undefined {
  const { 'impersonate-user': user, 'impersonate-group': groups, 'impersonate-uid': uid } = headers
  if (user === undefined) return undefined
  const extra = Object.entries(headers).flatMap(([name, values]) => {
    const key = /^impersonate-extra-(.+)/.exec(name)?.[1]
    return key === undefined ? [] : [[urlDecode(key), values.split(', ')]]
  })
  return { user, groups: groups?.split(', '), uid, extra: Object.fromEntries(extra) }
}

function urlDecode(text: string): string {
  try {
    return decodeURIComponent(text)
  } catch {
    return text
  }
}

/**
 * Encodes a response, errors included, as YAML if the request prefers that, and otherwise as JSON.
 * JSON is indented, as the API server does for curl.
 */
export function toHttpResponse(
  { status, body, headers }: ApiResponse,
  { path, accept }: Pick<ApiRequest, 'path' | 'accept'>,
): HttpResponse {
  const respond = (type: string, bytes: string) => ({
    status,
    headers: { 'Content-Type': type, ...(headers?.Location && { Location: headers.Location }) },
    body: bytes,
  })
  if (typeof body === 'string') {
    const type = headers?.['Content-Type'] ?? 'text/plain; charset=utf-8'
    if (isProxied(path)) return { status, headers: { 'Content-Type': type, ...headers }, body }
    return respond(type, bytesOf(body))
  }
  return negotiate(accept)?.format === 'yaml'
    ? respond(mediaTypes.yaml, bytesOf(toYaml(body)))
    : respond(mediaTypes.json, bytesOf(JSON.stringify(body, null, 2)))
}
