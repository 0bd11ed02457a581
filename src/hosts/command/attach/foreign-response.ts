// Recognizes responses that didn't come from an API server, such as the page of a sign-in proxy.
import type { IncomingMessage } from 'node:http'
import { requestInfo } from '#engine/api/machinery/request-info'
import type { ApiRequest } from '#engine/client/request'

export const isHtml = ({ headers }: IncomingMessage): boolean =>
  headers['content-type']?.includes('html') === true

export const isLogRequest = ({ method, path }: ApiRequest): boolean =>
  requestInfo(method, path).subresource === 'log'

/** `body` is the parsed JSON, or else the text. */
export function isForeign(request: ApiRequest, message: IncomingMessage, body: unknown): boolean {
  const { path } = request
  const { statusCode: status = 0 } = message
  const { kind, metadata } = Object(body)
  // A 401 or a 429 means the same from a proxy.
  if (kind === 'Status' || status === 401 || status === 429) return false
  if (path === '/api') return kind !== 'APIVersions' && kind !== 'APIGroupDiscoveryList'
  // The API server sends plain text for an API group that is unknown or unavailable.
  if (status === 404) return path.startsWith('/api/v1/')
  if (status >= 300) return status < 500
  const expectsObject = path.startsWith('/api') && !isLogRequest(request)
  return expectsObject ? !kind && !metadata : isHtml(message)
}

/** Returns `200 OK (text/html)`, or a redirect's target without the query, which may hold a secret. */
export function describeResponse({ statusCode, statusMessage, headers }: IncomingMessage): string {
  const { location, 'content-type': type = 'no content type' } = headers
  const detail = location ? `redirect to ${location.split(/[?#]/)[0]}` : type.split(';')[0]
  return `${statusCode} ${statusMessage} (${detail})`
}
