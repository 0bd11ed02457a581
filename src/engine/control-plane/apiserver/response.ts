// Converts responses to the form that the Accept header requests (the object, a Table or
// PartialObjectMetadata), like upstream's `transformResponseObject`.
import type { ListMeta } from '../../api/generated/meta-v1'
import { type NegotiatedFormat, negotiate } from '../../api/machinery/negotiation'
import { toPartialObjectMetadata } from '../../api/machinery/partial-metadata'
import type { KubeObject } from '../../api/object'
import { type IncludeObject, tableOf } from '../../api/tables/table'
import type { ApiResponse, WatchEvent } from '../../client/request'
import type { ResourceRequest } from './handlers/backend'

/**
 * Returns the transformation that a request's Accept header selects. Undefined for the plain
 * object.
 */
function transformOf(request: ResourceRequest): NegotiatedFormat['transform'] {
  const { accept } = request.request
  return accept ? negotiate(accept)?.transform : undefined
}

/**
 * Relabels a Table or PartialObjectMetadata as `meta.k8s.io/v1beta1` if the client requested that
 * version.
 */
function withMetaVersion<T extends object>(request: ResourceRequest, body: T): T {
  const { accept } = request.request
  if (!accept || negotiate(accept)?.version !== 'v1beta1') return body
  return { ...body, apiVersion: 'meta.k8s.io/v1beta1' }
}

/** Returns a response with one object, in the form that the client accepts. */
export function objectResponse(
  request: ResourceRequest,
  object: KubeObject,
  status = 200,
): ApiResponse {
  const transform = transformOf(request)
  if (transform === undefined) return { status, body: object }
  if (transform !== 'Table')
    return { status, body: withMetaVersion(request, toPartialObjectMetadata(object)) }
  const { resourceVersion } = object.metadata
  return { status, body: buildTable(request, [object], { resourceVersion }) }
}

/**
 * Returns a list response in the form that the client accepts. Unlike upstream's, the items have
 * `apiVersion` and `kind`.
 */
export function listResponse(
  request: ResourceRequest,
  items: readonly KubeObject[],
  metadata: ListMeta,
): ApiResponse {
  const transform = transformOf(request)
  if (transform === 'Table') return { status: 200, body: buildTable(request, items, metadata) }
  const { kind, apiVersion, custom } = request.resource
  if (custom && transform === undefined) {
    // An unstructured list has `continue` even if it is empty.
    const listMeta = { continue: '', ...metadata }
    return { status: 200, body: { apiVersion, items, kind: custom.listKind, metadata: listMeta } }
  }
  const body =
    transform === undefined
      ? { kind: `${kind}List`, apiVersion, metadata, items }
      : {
          kind: 'PartialObjectMetadataList',
          apiVersion: 'meta.k8s.io/v1',
          metadata,
          items: items.map(toPartialObjectMetadata),
        }
  return { status: 200, body: transform === undefined ? body : withMetaVersion(request, body) }
}

/**
 * Returns the function that converts a watch's events to the requested version and form, or
 * undefined if they need no conversion. `wall` returns the current time, because a Table row shows
 * the object's age when the event is sent.
 */
export function watchEventTransform(
  request: ResourceRequest,
  wall: () => number,
): ((event: WatchEvent<KubeObject>) => WatchEvent) | undefined {
  const transform = transformOf(request)
  const { conversion } = request.resource
  if (conversion && transform !== 'Table') {
    return ({ type, object }) => {
      const converted = type === 'BOOKMARK' ? object : conversion.fromStored(object)
      if (transform === undefined) return { type, object: converted }
      return { type, object: withMetaVersion(request, toPartialObjectMetadata(converted)) }
    }
  }
  if (transform === undefined) return undefined
  if (transform !== 'Table') {
    return ({ type, object }) => ({
      type,
      object: withMetaVersion(request, toPartialObjectMetadata(object)),
    })
  }
  let omitColumns = false
  return ({ type, object }) => {
    const { resourceVersion } = object.metadata
    const rows = type === 'BOOKMARK' ? [] : [conversion?.fromStored(object) ?? object]
    const requestAtSendTime = { ...request, now: wall() }
    const body = buildTable(requestAtSendTime, rows, { resourceVersion }, omitColumns)
    omitColumns = true
    return { type, object: body }
  }
}

function buildTable(
  request: ResourceRequest,
  objects: readonly KubeObject[],
  metadata: ListMeta,
  omitColumns = false,
): object {
  const { resource, now } = request
  const { kind, custom } = resource
  const includeObject = request.query.includeObject as IncludeObject | undefined
  // The columns of a built-in kind are defined for its storage version.
  const conversion = custom ? undefined : resource.conversion
  const group = conversion?.storedGroup ?? resource.group
  const printed = conversion ? objects.map(conversion.toStored) : objects
  const tableOptions = { group, kind, objects: printed, metadata, now, includeObject, omitColumns }
  return withMetaVersion(request, tableOf({ ...tableOptions, printer: custom?.printer }))
}
