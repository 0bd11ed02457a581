// Serializes responses for HTTP clients, like `responsewriters` in k8s.io/apiserver.
import type { ServerResponse } from 'node:http'
import { endpointKindOf } from '../../api/machinery/discovery'
import {
  type Format,
  mediaTypes,
  type NegotiatedFormat,
  negotiate,
  preferredType,
} from '../../api/machinery/negotiation'
import { requestInfo } from '../../api/machinery/request-info'
import { toYaml } from '../../api/machinery/yaml-text'
import { writeProtobuf } from '../../api/protobuf/envelope'
import { openApiTypes, writeOpenApi } from '../../api/protobuf/openapi-v2'
import type { ApiRequest, ApiResponse } from '../../client/request'
import { forwardHeader } from './sandbox'

export function sendJson(response: ServerResponse, status: number, body: unknown): void {
  const text = jsonText(body, false)
  send(response, { status, type: mediaTypes.json, content: text })
}

export function sendText(response: ServerResponse, type: string, content: string): void {
  send(response, { status: 200, type, content })
}

export function sendStatus(
  response: ServerResponse,
  code: number,
  reason: string,
  message: string,
): void {
  const status = { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Failure' }
  sendJson(response, code, { ...status, message, reason, code })
}

/**
 * Sends an API response in the format negotiated from the Accept header. Errors are never converted
 * to tables.
 */
export function sendAnswer(response: ServerResponse, request: ApiRequest, api: ApiResponse): void {
  const { status, headers = {} } = api
  for (const [name, value] of Object.entries(headers)) forwardHeader(response, name, value)
  if (typeof api.body === 'string') {
    const { resource, subresource } = requestInfo('GET', request.path)
    const isBytes = subresource === 'proxy' && resource !== 'nodes'
    const content = isBytes ? Buffer.from(api.body, 'latin1') : api.body
    send(response, { status, type: 'text/plain', content })
    return
  }
  if (status === 200 && request.path.startsWith('/openapi/')) {
    sendOpenApi(response, request, api.body as Plain)
    return
  }
  const endpoint = endpointKindOf(requestInfo(request.method, request.path, request.query))
  const wanted = negotiate(request.accept, status < 400 ? endpoint : 'plain') ?? { format: 'json' }
  const { format, content } = encoded(api.body, wanted, isForPeople(request))
  const given = headers['Content-Type']
  if (given) response.setHeader('content-type', given.replace(mediaTypes.json, mediaTypes[format]))
  send(response, { status, type: mediaTypes[format], content })
}

type Plain = { readonly [key: string]: unknown }

/**
 * Caches the protobuf encoding of the OpenAPI v2 document, keyed weakly by the document. Without
 * this cache, each such request from a real kubectl blocks the server for 240 ms of CPU time.
 */
const openApiProtobufCache = new WeakMap<Plain, Uint8Array>()

/** Sends an OpenAPI document. kubectl requests v2 as protobuf, while v3 is served only as JSON. */
function sendOpenApi(response: ServerResponse, { path, accept }: ApiRequest, body: Plain): void {
  const types = path === '/openapi/v2' ? [mediaTypes.json, ...openApiTypes] : [mediaTypes.json]
  const wanted = preferredType(accept, types)
  if (wanted === undefined) {
    response.statusCode = 406
    response.end()
  } else if (wanted === mediaTypes.json) sendJson(response, 200, body)
  else {
    const content = openApiProtobufCache.get(body) ?? writeOpenApi(body)
    openApiProtobufCache.set(body, content)
    send(response, { status: 200, type: openApiTypes[0], content })
  }
}

interface Encoded {
  readonly format: Format
  readonly content: string | Uint8Array
}

/**
 * Encodes a body in the negotiated format. Falls back to JSON if the body has no protobuf encoding.
 */
function encoded(
  body: unknown,
  { format, isPretty }: NegotiatedFormat,
  forPeople: boolean,
): Encoded {
  const binary = format === 'protobuf' ? writeProtobuf(body as Plain) : undefined
  if (binary) return { format, content: binary }
  if (format === 'yaml') return { format, content: toYaml(written(body)) }
  return { format: 'json', content: jsonText(body, isPretty === true || forPeople) }
}

const browsers = /^(?:curl|Wget|Mozilla\/5\.0)/

/**
 * Whether to indent JSON, like kube-apiserver's `isPrettyPrint`. The `pretty` parameter decides if
 * it is set. Otherwise browsers, curl and wget get indented output.
 */
function isForPeople({ query = {}, userAgent = '' }: ApiRequest): boolean {
  if (query.pretty) return /^(?:1|t|true)$/i.test(query.pretty)
  return browsers.test(userAgent)
}

function jsonText(body: unknown, isPretty: boolean): string {
  return `${JSON.stringify(written(body), undefined, isPretty ? 2 : undefined)}\n`
}

interface TypedList {
  readonly kind?: unknown
  readonly items?: unknown
}

/**
 * Removes `apiVersion` and `kind` from the items of a typed list, as kube-apiserver does. Any other
 * body is returned unchanged.
 */
export function written(body: unknown): unknown {
  if (typeof body !== 'object' || body === null) return body
  const { kind, items } = body as TypedList
  const typed = typeof kind === 'string' && kind.endsWith('List') && Array.isArray(items)
  if (!typed || kind === 'PartialObjectMetadataList') return body
  const bare = items.map(
    ({ apiVersion: _, kind: __, ...item }: TypedList & { apiVersion?: unknown }) => item,
  )
  return { ...body, items: bare }
}

function send(
  response: ServerResponse,
  answer: {
    readonly status: number
    readonly type: string
    readonly content: string | Uint8Array
  },
): void {
  response.statusCode = answer.status
  if (!response.hasHeader('content-type')) response.setHeader('content-type', answer.type)
  if (answer.type !== 'text/plain') response.setHeader('cache-control', 'no-cache, private')
  // Send a Buffer. With a string body, Node would also write the headers in the body's encoding.
  response.end(Buffer.from(answer.content))
}
