// Serializes responses for HTTP clients, like `responsewriters` in k8s.io/apiserver.

import type { ServerResponse } from 'node:http'
import { endpointKindOf } from '#engine/api/machinery/discovery'
import {
  type MediaFormat,
  mediaTypes,
  type NegotiatedFormat,
  negotiate,
  preferredType,
} from '#engine/api/machinery/negotiation'
import { requestInfo } from '#engine/api/machinery/request-info'
import { writeProtobuf } from '#engine/api/protobuf/envelope'
import { openApiTypes, writeOpenApi } from '#engine/api/protobuf/openapi-v2'
import { structOfKind } from '#engine/api/schema/schema'
import type { ApiRequest, ApiResponse } from '#engine/client/request'
import { toYaml } from '#engine/std/yaml-text'
import { forwardHeader } from './sandbox'

export function sendJson(response: ServerResponse, status: number, body: unknown): void {
  const text = formatJson(body, false)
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
export function sendApiResponse(
  response: ServerResponse,
  request: ApiRequest,
  apiResponse: ApiResponse,
): void {
  const { status, headers = {} } = apiResponse
  for (const [name, value] of Object.entries(headers)) forwardHeader(response, name, value)
  if (typeof apiResponse.body === 'string') {
    const { resource, subresource } = requestInfo('GET', request.path)
    const isBytes = subresource === 'proxy' && resource !== 'nodes'
    const content = isBytes ? Buffer.from(apiResponse.body, 'latin1') : apiResponse.body
    send(response, { status, type: 'text/plain', content })
    return
  }
  if (status === 200 && request.path.startsWith('/openapi/')) {
    sendOpenApi(response, request, apiResponse.body as JsonObject)
    return
  }
  const endpoint = endpointKindOf(requestInfo(request.method, request.path, request.query))
  const negotiated = negotiate(request.accept, status < 400 ? endpoint : 'plain') ?? {
    format: 'json',
  }
  const { format, content } = encodeBody(apiResponse.body, negotiated, isPrettyPrint(request))
  const contentType = headers['Content-Type']
  if (contentType)
    response.setHeader('content-type', contentType.replace(mediaTypes.json, mediaTypes[format]))
  send(response, { status, type: mediaTypes[format], content })
}

type JsonObject = { readonly [key: string]: unknown }

/**
 * Caches the protobuf encoding of the OpenAPI v2 document, keyed weakly by the document. Without
 * this cache, each such request from a real kubectl blocks the server for 240 ms of CPU time.
 */
const openApiProtobufCache = new WeakMap<JsonObject, Uint8Array>()

/** Sends an OpenAPI document. kubectl requests v2 as protobuf, while v3 is served only as JSON. */
function sendOpenApi(
  response: ServerResponse,
  { path, accept }: ApiRequest,
  body: JsonObject,
): void {
  const types = path === '/openapi/v2' ? [mediaTypes.json, ...openApiTypes] : [mediaTypes.json]
  const mediaType = preferredType(accept, types)
  if (mediaType === undefined) {
    response.statusCode = 406
    response.end()
  } else if (mediaType === mediaTypes.json) sendJson(response, 200, body)
  else {
    const content = openApiProtobufCache.get(body) ?? writeOpenApi(body)
    openApiProtobufCache.set(body, content)
    send(response, { status: 200, type: openApiTypes[0], content })
  }
}

interface EncodedBody {
  readonly format: MediaFormat
  readonly content: string | Uint8Array
}

/**
 * Encodes a body in the negotiated format. Falls back to JSON if the body has no protobuf encoding.
 */
function encodeBody(
  body: unknown,
  { format, isPretty }: NegotiatedFormat,
  prettyByDefault: boolean,
): EncodedBody {
  const binary = format === 'protobuf' ? writeProtobuf(body as JsonObject) : undefined
  if (binary) return { format, content: binary }
  if (format === 'yaml') return { format, content: toYaml(stripItemTypeMeta(body)) }
  return { format: 'json', content: formatJson(body, isPretty === true || prettyByDefault) }
}

const interactiveUserAgents = /^(?:curl|Wget|Mozilla\/5\.0)/

/**
 * Whether to indent JSON, like kube-apiserver's `isPrettyPrint`. The `pretty` parameter decides if
 * it is set. Otherwise browsers, curl and wget get indented output.
 */
function isPrettyPrint({ query = {}, userAgent = '' }: ApiRequest): boolean {
  if (query.pretty) return /^(?:1|t|true)$/i.test(query.pretty)
  return interactiveUserAgents.test(userAgent)
}

function formatJson(body: unknown, isPretty: boolean): string {
  return `${JSON.stringify(stripItemTypeMeta(body), undefined, isPretty ? 2 : undefined)}\n`
}

interface TypedList {
  readonly apiVersion?: unknown
  readonly kind?: unknown
  readonly items?: unknown
}

/**
 * Removes `apiVersion` and `kind` from the items of a typed list, as kube-apiserver does. Any other
 * body is returned unchanged, also a list of custom resources.
 */
export function stripItemTypeMeta(body: unknown): unknown {
  if (typeof body !== 'object' || body === null) return body
  const { apiVersion, kind, items } = body as TypedList
  const isTypedList = typeof kind === 'string' && kind.endsWith('List') && Array.isArray(items)
  if (!isTypedList || kind === 'PartialObjectMetadataList') return body
  const [version = '', group = ''] = String(apiVersion).split('/').reverse()
  if (!structOfKind(group, version, kind)) return body
  const strippedItems = items.map(({ apiVersion: _, kind: __, ...item }: TypedList) => item)
  return { ...body, items: strippedItems }
}

function send(
  response: ServerResponse,
  reply: {
    readonly status: number
    readonly type: string
    readonly content: string | Uint8Array
  },
): void {
  response.statusCode = reply.status
  if (!response.hasHeader('content-type')) response.setHeader('content-type', reply.type)
  if (reply.type !== 'text/plain') response.setHeader('cache-control', 'no-cache, private')
  // Send a Buffer. With a string body, Node would also write the headers in the body's encoding.
  response.end(Buffer.from(reply.content))
}
