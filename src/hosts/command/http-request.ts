// Converts a Node HTTP request into an `ApiRequest` for the simulated API server.
import type { IncomingMessage } from 'node:http'
import querystring from 'node:querystring'
import { requestInfo } from '#engine/api/machinery/request-info'
import type { ApiRequest } from '#engine/client/request'
import { decodeRequestBody } from './request-body'
import { credentialsOf } from './tls-server'

/** kube-apiserver's size limit for a request body. */
export const bodyBytesMax = 3 * 1024 * 1024

const methods = new Set(['GET', 'POST', 'PUT', 'PATCH', 'DELETE'])

export class BodyTooLargeError extends Error {
  override readonly name = 'BodyTooLargeError'
}

export async function readBody(request: IncomingMessage): Promise<Buffer> {
  const parts: Buffer[] = []
  let bytes = 0
  for await (const part of request) {
    bytes += (part as Buffer).length
    if (bytes > bodyBytesMax) throw new BodyTooLargeError(`limit is ${bodyBytesMax}`)
    parts.push(part as Buffer)
  }
  return Buffer.concat(parts)
}

export class MalformedPathError extends Error {
  override readonly name = 'MalformedPathError'
}

/**
 * Parses the request's URL. A leading `//` is part of the path, and doesn't introduce a host.
 * Throws `MalformedPathError` if the URL or its percent-encoding is invalid.
 */
export function parseRequestUrl(request: IncomingMessage): URL {
  const target = request.url ?? '/'
  try {
    const url = new URL(target.startsWith('/') ? `http://localhost${target}` : target)
    decodeURIComponent(url.pathname)
    return url
  } catch (error) {
    throw new MalformedPathError(`the request's path is malformed: ${(error as Error).message}`)
  }
}

const firstValue = (value: string | string[] | undefined): string | undefined =>
  Array.isArray(value) ? value[0] : value

const extraHeaderPrefix = 'impersonate-extra-'

/** Reads the `Impersonate-*` headers. Undefined if there are none. */
function impersonation({ headersDistinct: headers }: IncomingMessage): ApiRequest['impersonate'] {
  const [user = ''] = headers['impersonate-user'] ?? []
  const [uid] = headers['impersonate-uid'] ?? []
  const groups = headers['impersonate-group'] ?? []
  const extras = Object.entries(headers).flatMap(([name, values = []]) =>
    name.startsWith(extraHeaderPrefix)
      ? [[querystring.unescape(name.slice(extraHeaderPrefix.length)), values] as const]
      : [],
  )
  if (!user && !uid && groups.length === 0 && extras.length === 0) return undefined
  return { user, groups, uid, extra: extras.length > 0 ? Object.fromEntries(extras) : undefined }
}

/**
 * Converts an HTTP request to an `ApiRequest`. Returns undefined if the API doesn't support the
 * method.
 */
export function toApiRequest(
  request: IncomingMessage,
  url: URL,
  bytes: Buffer,
): ApiRequest | undefined {
  const isProxied = requestInfo('GET', url.pathname).subresource === 'proxy'
  const { method: httpMethod = '' } = request
  const method = httpMethod === 'HEAD' && !isProxied ? 'GET' : httpMethod
  if (!methods.has(method) && !(isProxied && (httpMethod === 'HEAD' || httpMethod === 'OPTIONS'))) {
    return undefined
  }
  const query: { [name: string]: string } = Object.create(null)
  for (const [name, value] of url.searchParams) query[name] ??= value
  const head = {
    method: method as ApiRequest['method'],
    path: url.pathname,
    query,
    contentType: firstValue(request.headers['content-type']),
  }
  return {
    ...head,
    ...(isProxied ? { body: bytes.toString('latin1') } : decodeRequestBody(head, bytes)),
    accept: firstValue(request.headers.accept),
    userAgent: firstValue(request.headers['user-agent']),
    impersonate: impersonation(request),
    ...credentialsOf(request),
  }
}

/**
 * Whether the response is a stream: a watch (`?watch=1` on a collection, or a `/watch/` path) or a
 * followed pod log.
 */
export function isStream({ method, path, query = {} }: ApiRequest): boolean {
  const { verb, resource, subresource } = requestInfo(method, path, query)
  if (verb === 'watch') return true
  const follows = query.follow !== undefined && !/^(0|false)$/i.test(query.follow)
  return verb === 'get' && resource === 'pods' && subresource === 'log' && follows
}
