import type { IncomingHttpHeaders, IncomingMessage } from 'node:http'
import type { ApiRequest } from '#engine/client/request'
import { parseRequestUrl, toApiRequest } from '#hosts/command/http-request'
import { stripItemTypeMeta } from '#hosts/command/respond'
import { type Scenario, scenario } from '../../scenario/scenario'

export interface RecordedRequest {
  readonly method: string
  /** The request path, including the query string. */
  readonly path: string
  readonly contentType?: string
  readonly headers?: { readonly [name: string]: string }
  readonly body?: unknown
}

export interface RecordedResponse {
  readonly status: number
  readonly body: unknown
}

/**
 * Converts a recorded request to the `ApiRequest` that Kubarium's HTTP server would build from it.
 */
export function apiRequest({
  method,
  path,
  contentType,
  headers,
  body,
}: RecordedRequest): ApiRequest {
  const allHeaders: IncomingHttpHeaders = { accept: 'application/json', ...headers }
  if (contentType) allHeaders['content-type'] = contentType
  const headersDistinct = Object.fromEntries(
    Object.entries(allHeaders).map(([name, value]) => [name.toLowerCase(), [value].flat()]),
  )
  const message = {
    method,
    url: path,
    headers: allHeaders,
    headersDistinct,
    socket: {},
  } as unknown as IncomingMessage
  const text = body === undefined || typeof body === 'string' ? (body ?? '') : JSON.stringify(body)
  return toApiRequest(message, parseRequestUrl(message), Buffer.from(text)) as ApiRequest
}

/** Sends a request in virtual time, and returns the response as an HTTP client would receive it. */
export function sendRequest(cluster: Scenario, request: RecordedRequest): RecordedResponse {
  const { status, body } = cluster.sendRaw(apiRequest(request))
  return {
    status,
    body: typeof body === 'string' ? body : JSON.parse(JSON.stringify(stripItemTypeMeta(body))),
  }
}

export function createObject(cluster: Scenario, path: string, body: unknown): RecordedResponse {
  return sendRequest(cluster, { method: 'POST', path, contentType: 'application/json', body })
}

/**
 * Boots a cluster and creates the namespaces. Returns once the API is ready and each namespace has
 * the default ServiceAccount that pods need.
 */
export function bootGoldenCluster(workers: number, namespaces: readonly string[]): Scenario {
  const cluster = scenario({ masters: 1, workers, hosted: true })
  cluster.boot()
  cluster.until(
    'the API is ready',
    () => sendRequest(cluster, { method: 'GET', path: '/readyz' }).status === 200,
  )
  for (const name of namespaces) {
    createObject(cluster, '/api/v1/namespaces', {
      apiVersion: 'v1',
      kind: 'Namespace',
      metadata: { name },
    })
    const path = `/api/v1/namespaces/${name}/serviceaccounts/default`
    cluster.until(
      `${name} is ready`,
      () => sendRequest(cluster, { method: 'GET', path }).status === 200,
    )
  }
  return cluster
}

export interface ListedObject {
  readonly metadata: {
    readonly name: string
    readonly resourceVersion: string
    readonly [field: string]: unknown
  }
  readonly [field: string]: unknown
}

export function listItems(cluster: Scenario, path: string): readonly ListedObject[] {
  const { body } = sendRequest(cluster, { method: 'GET', path })
  return (body as { items?: readonly ListedObject[] }).items ?? []
}
