import type { IncomingHttpHeaders, IncomingMessage } from 'node:http'
import type { ApiRequest } from '../../client/request'
import { parseRequestUrl, toApiRequest } from '../../hosts/server/http-request'
import { stripItemTypeMeta } from '../../hosts/server/respond'
import { type Scenario, scenario } from '../scenario/scenario'

export interface HttpRequest {
  readonly method: string
  /** The request path, including the query string. */
  readonly path: string
  readonly contentType?: string
  readonly headers?: { readonly [name: string]: string }
  readonly body?: unknown
}

export interface HttpResponse {
  readonly status: number
  readonly body: unknown
}

/**
 * Converts a recorded request to the `ApiRequest` that Kubarium's HTTP server would build from it.
 */
export function apiRequest({ method, path, contentType, headers, body }: HttpRequest): ApiRequest {
  const given: IncomingHttpHeaders = { accept: 'application/json', ...headers }
  if (contentType) given['content-type'] = contentType
  const rawHeaders = Object.entries(given).flatMap(([name, value]) => [name, String(value)])
  const message = { method, url: path, headers: given, rawHeaders } as unknown as IncomingMessage
  const text = body === undefined || typeof body === 'string' ? (body ?? '') : JSON.stringify(body)
  return toApiRequest(message, parseRequestUrl(message), Buffer.from(text)) as ApiRequest
}

/** Sends a request in virtual time, and returns the response as an HTTP client would receive it. */
export function ask(c: Scenario, request: HttpRequest): HttpResponse {
  const { status, body } = c.sendRaw(apiRequest(request))
  return {
    status,
    body: typeof body === 'string' ? body : JSON.parse(JSON.stringify(stripItemTypeMeta(body))),
  }
}

export function create(c: Scenario, path: string, body: unknown): HttpResponse {
  return ask(c, { method: 'POST', path, contentType: 'application/json', body })
}

/**
 * Boots a cluster and creates the namespaces. Returns once the API is ready and each namespace has
 * the default ServiceAccount that pods need.
 */
export function clusterWith(workers: number, namespaces: readonly string[]): Scenario {
  const c = scenario({ masters: 1, workers, hosted: true })
  c.boot()
  c.until('the API is ready', () => ask(c, { method: 'GET', path: '/readyz' }).status === 200)
  for (const name of namespaces) {
    create(c, '/api/v1/namespaces', { apiVersion: 'v1', kind: 'Namespace', metadata: { name } })
    const path = `/api/v1/namespaces/${name}/serviceaccounts/default`
    c.until(`${name} is ready`, () => ask(c, { method: 'GET', path }).status === 200)
  }
  return c
}

export interface Listed {
  readonly metadata: {
    readonly name: string
    readonly resourceVersion: string
    readonly [field: string]: unknown
  }
  readonly [field: string]: unknown
}

export function itemsAt(c: Scenario, path: string): readonly Listed[] {
  const { body } = ask(c, { method: 'GET', path })
  return (body as { items?: readonly Listed[] }).items ?? []
}
