// Serves GET and LIST from the watch cache, with etcd as the fallback, like upstream's `Cacher.Get`
// and `Cacher.GetList`.
import type { Status } from '../../../api/generated/meta-v1'
import { badRequestStatus, expiredStatus, notFoundStatus } from '../../../api/machinery/status'
import type { KubeObject } from '../../../api/object'
import type { ApiResponse } from '../../../client/request'
import type { Task } from '../../../sim/task'
import { prefixEnd } from '../../etcd/client'
import type { Freshness } from '../cache/cache-view'
import { objectKey } from '../cache/ordered-objects'
import { matchesFilter, type ObjectFilter } from '../cache/watcher'
import { addressOf, type ServedResource } from '../resources'
import { listResponse, objectResponse } from '../response'
import { etcdFailureStatus, objectFromKv } from '../storage/object-store'
import { type Backend, errorResponse, type ResourceRequest, stalenessStatus } from './backend'
import { type ContinuePosition, decodeContinue, encodeContinue } from './continue-token'
import { type ParsedListOptions, parseListOptions, parseRevision } from './list-options'
import type { Parsed } from './parsed'

const continueTooOld =
  'The provided continue parameter is too old to display a consistent list result. You can start ' +
  'a new list without the continue parameter, or use the continue token in this response to ' +
  'retrieve the remainder of the results. Continuing with the provided token results in an ' +
  'inconsistent list - objects that were created, modified, or deleted between the time the first ' +
  'chunk was returned and now may show up in the list.'

/** A resource's objects in key order, as of one revision. */
interface Collection {
  readonly items: readonly KubeObject[]
  readonly revision: number
  /** Whether the objects were read from etcd rather than from the watch cache. */
  readonly isFromEtcd?: boolean
}

/**
 * Serves GET on one object. Without a resourceVersion, the read reflects every write acknowledged
 * before it.
 */
export function* getObject(backend: Backend, request: ResourceRequest): Task<ApiResponse> {
  const found = yield* findObject(backend, request)
  return found.ok ? objectResponse(request, found.value) : errorResponse(found.status)
}

export function* findObject(backend: Backend, request: ResourceRequest): Task<Parsed<KubeObject>> {
  const { resource, info, query } = request
  const version = parseRevision(query.resourceVersion)
  if (!version.ok) return version
  const address = addressOf(resource, info.namespace, info.name)
  request.trace?.enter(version.value === undefined ? 'etcd' : 'The watch cache')
  const freshness = yield* waitForFreshness(backend, version.value)
  let object: KubeObject | undefined
  // Upstream always reads etcd here. The cache gives the same result, except after a restore.
  const isRestored = version.value === undefined && backend.cache.isAheadOfEtcd
  if (freshness.ok && !isRestored)
    object = backend.cache.resource(address.prefix).objects.get(address.namespace, address.name)
  else if (freshness.ok || (version.value === undefined && 'behind' in freshness)) {
    const read = yield* backend.store.read(address)
    if (!read.ok) return read
    object = read.object
  } else return { ok: false, status: stalenessStatus(freshness) }
  if (!object) return { ok: false, status: notFoundStatus(resource.groupResource, info.name) }
  if (info.subresource !== '') request.trace?.enter('The subresource handler')
  const webhook = resource.custom?.webhook
  if (!webhook) return { ok: true, value: resource.conversion?.fromStored(object) ?? object }
  const converted = yield* webhook.fromStored(backend, [object])
  return converted.ok ? { ok: true, value: converted.value[0] as KubeObject } : converted
}

/** Converts stored objects to a resource's version. Only a conversion webhook waits, or fails. */
export function* convertItems(
  backend: Backend,
  { conversion, custom }: ServedResource,
  { items, isFromEtcd }: Omit<Collection, 'revision'>,
): Task<Parsed<readonly KubeObject[]>> {
  const webhook = custom?.webhook
  if (!webhook) return { ok: true, value: conversion ? items.map(conversion.fromStored) : items }
  return yield* isFromEtcd ? webhook.fromStored(backend, items) : webhook.fromCached(backend, items)
}

/**
 * Serves LIST, paginated by `limit` and `continue`. The resourceVersion selects the latest data
 * (unset), any cached data (`0`), or data at or not older than a revision.
 */
export function* listObjects(backend: Backend, request: ResourceRequest): Task<ApiResponse> {
  const { resource } = request
  const options = parseListOptions(request, false)
  if (!options.ok) return errorResponse(options.status)
  const { filter, limit, continue: token } = options.value
  let from: ContinuePosition | undefined
  if (token !== undefined) {
    from = decodeContinue(token)
    if (!from) return errorResponse(badRequestStatus('continue key is not valid: invalid token'))
  }
  const isCached = options.value.resourceVersion !== undefined && !exactRevision(options.value)
  request.trace?.enter(isCached ? 'The watch cache' : 'etcd')
  const found = yield* readCollection(backend, resource, options.value, from)
  if (!found.ok) return errorResponse(found.status)
  const { revision } = found.value
  const items = yield* convertItems(backend, resource, found.value)
  if (!items.ok) return errorResponse(items.status)
  const page = paginate(items.value, { filter, limit, start: from?.start, revision })
  return listResponse(request, page.items, {
    resourceVersion: String(revision),
    ...(page.next === undefined ? undefined : { continue: page.next }),
    ...(page.remaining === undefined ? undefined : { remainingItemCount: page.remaining }),
  })
}

function* readCollection(
  backend: Backend,
  resource: ServedResource,
  options: ParsedListOptions,
  from: ContinuePosition | undefined,
): Task<Parsed<Collection>> {
  const exact = from ? (from.revision < 0 ? undefined : from.revision) : exactRevision(options)
  if (exact !== undefined)
    return yield* readCollectionAt(backend, resource, { exact, options, from })
  const version = from ? undefined : options.resourceVersion
  const freshness = yield* waitForFreshness(backend, version)
  if (!freshness.ok) {
    if (version === undefined && 'behind' in freshness) {
      return yield* readCollectionFromEtcd(backend, resource, { options, from })
    }
    return { ok: false, status: stalenessStatus(freshness) }
  }
  const { cache } = backend
  const cached = cache.resource(resource.prefix)
  const { objects } = cached
  const { namespace, name } = options.filter
  const listNamespace = resource.namespaced ? namespace : undefined
  const isConverted = resource.conversion !== undefined || resource.custom !== undefined
  let items: readonly KubeObject[]
  if (name !== undefined && (namespace !== undefined || !resource.namespaced)) {
    const object = objects.get(namespace ?? '', name)
    items = object ? [object] : []
  } else if (isSelective(options.filter) && options.limit === 0 && !isConverted) {
    items = cached.find(options.filter)
  } else items = objects.list(listNamespace)
  return { ok: true, value: { items, revision: cache.revision } }
}

/** Returns the revision at which a list must be served. Undefined if newer data is acceptable. */
function exactRevision(options: ParsedListOptions): number | undefined {
  const { resourceVersion, match, limit } = options
  if (resourceVersion === undefined || resourceVersion === 0) return undefined
  if (match === 'Exact' || (match === undefined && limit > 0)) return resourceVersion
  return undefined
}

interface ListQuery {
  readonly options: ParsedListOptions
  readonly from: ContinuePosition | undefined
}

/**
 * Reads a collection at an exact revision: from the watch cache if the resource has not changed
 * since, otherwise from etcd.
 */
function* readCollectionAt(
  backend: Backend,
  resource: ServedResource,
  query: ListQuery & { readonly exact: number },
): Task<Parsed<Collection>> {
  const { cache } = backend
  const freshness = yield* waitForFreshness(backend, query.exact)
  if (!freshness.ok) return { ok: false, status: stalenessStatus(freshness) }
  const cached = cache.resource(resource.prefix)
  const { namespace } = query.options.filter
  // A paginated list expires when etcd compacts its revision, even if the cache could still serve
  // it.
  if (cached.lastRevision <= query.exact && query.exact >= backend.history.compacted) {
    const items = cached.objects.list(resource.namespaced ? namespace : undefined)
    return { ok: true, value: { items, revision: query.exact } }
  }
  return yield* readCollectionFromEtcd(backend, resource, query)
}

/**
 * Reads a collection from etcd, bypassing the watch cache. Reads the latest revision if `exact` is
 * undefined.
 */
function* readCollectionFromEtcd(
  backend: Backend,
  resource: ServedResource,
  query: ListQuery & { readonly exact?: number },
): Task<Parsed<Collection>> {
  const { namespace } = query.options.filter
  const key = namespace === undefined ? resource.prefix : `${resource.prefix}${namespace}/`
  const request = { key, rangeEnd: prefixEnd(key), revision: query.exact ?? 0 }
  const result = yield* backend.etcd.range(request)
  if (result.ok) {
    const items = result.value.kvs.map(objectFromKv)
    const revision = query.exact ?? result.value.header.revision
    return { ok: true, value: { items, revision, isFromEtcd: true } }
  }
  if (result.error !== 'compacted') return { ok: false, status: etcdFailureStatus(result) }
  return { ok: false, status: compactedStatus(query.from) }
}

function compactedStatus(from: ContinuePosition | undefined): Status {
  if (!from) return expiredStatus('The resourceVersion for the provided list is too old.')
  const status = expiredStatus(continueTooOld)
  const metadata = { continue: encodeContinue({ revision: -1, start: from.start }) }
  return { ...status, metadata }
}

/** Waits until the watch cache is as fresh as a request's resourceVersion requires. */
function waitForFreshness(backend: Backend, resourceVersion: number | undefined): Task<Freshness> {
  const { cache } = backend
  return resourceVersion === undefined
    ? cache.freshOrBehind()
    : cache.waitForRevision(resourceVersion)
}

function isSelective({ name, nodeName, matches }: ObjectFilter): boolean {
  return name !== undefined || nodeName !== undefined || matches !== undefined
}

interface Page {
  readonly items: readonly KubeObject[]
  readonly next: string | undefined
  readonly remaining: number | undefined
}

function paginate(
  all: readonly KubeObject[],
  query: {
    readonly filter: ObjectFilter
    readonly limit: number
    readonly start: string | undefined
    readonly revision: number
  },
): Page {
  const { filter, limit, start, revision } = query
  const selective = isSelective(filter)
  if (!selective && limit === 0 && start === undefined) {
    return { items: all, next: undefined, remaining: undefined }
  }
  const keyOf = (object: KubeObject): string =>
    filter.namespace === undefined
      ? objectKey(object.metadata.namespace ?? '', object.metadata.name)
      : object.metadata.name
  let first = 0
  if (start !== undefined) while (first < all.length && keyOf(all[first]!) < start) first++
  const items: KubeObject[] = []
  let last = first
  for (; last < all.length && (limit === 0 || items.length < limit); last++) {
    const object = all[last] as KubeObject
    if (!selective || matchesFilter(filter, object)) items.push(object)
  }
  if (limit === 0 || last >= all.length) return { items, next: undefined, remaining: undefined }
  const next = encodeContinue({ revision, start: `${keyOf(all[last - 1]!)}\0` })
  return { items, next, remaining: selective ? undefined : all.length - last }
}
