import type { Status } from '../../../api/generated/meta-v1'
import {
  badRequestStatus,
  methodNotAllowedStatus,
  resourceNotFoundStatus,
} from '../../../api/machinery/status'
import type { ApiResponse } from '../../../client/request'
import type { Task } from '../../../sim/task'
import { accessReviewGroup, serveAccessReview } from './access-reviews'
import { applyObject } from './apply'
import { type Backend, errorResponse, type ResourceRequest } from './backend'
import { bindPod } from './binding'
import { checkWriteOptions } from './body'
import { componentStatusesPrefix, serveComponentStatuses } from './component-status'
import { isConnectRequest } from './connect'
import { createObject } from './create'
import { deleteCollection, deleteObject } from './delete'
import { evictPod } from './eviction'
import { isApply } from './field-managers'
import { finalizeNamespace } from './finalize'
import { checkHeaders } from './headers'
import { readPodLog } from './pod-log'
import { serveProxy } from './proxy'
import { getObject, listObjects } from './read'
import { serveReview } from './reviews'
import { serveScale } from './scale'
import { requestToken } from './token'
import { patchObject, updateObject } from './update'

/** The subresources that, like `status`, read the whole object but write only part of it. */
const statusLike: ReadonlySet<string> = new Set([
  'status',
  'approval',
  'ephemeralcontainers',
  'resize',
])

/**
 * Dispatches a resource request to the handler for its verb and subresource, like the routes of
 * upstream's `APIInstaller`. Watches are served by `serveWatch`.
 */
export function serveResource(backend: Backend, request: ResourceRequest): Task<ApiResponse> {
  const { info, resource } = request
  if (!hasRoute(request)) {
    return errorTask(info.name === '' ? methodNotAllowedStatus() : resourceNotFoundStatus())
  }
  if (info.subresource !== '') return serveSubresource(backend, request)
  if (!resource.verbs.has(info.verb)) return errorTask(methodNotAllowedStatus())
  const rejection = checkHeaders(request) ?? checkWriteOptions(request)
  if (rejection) return errorTask(rejection)
  const { body } = request.request
  if (resource.prefix === componentStatusesPrefix) return serveComponentStatuses(backend, request)
  const hasName = info.name !== '' && info.verb !== 'list' && info.verb !== 'deletecollection'
  switch (info.verb) {
    case 'get':
      return getObject(backend, request)
    case 'list':
      return listObjects(backend, request)
    case 'create':
      if (hasName) return errorTask(methodNotAllowedStatus())
      return createOrReview(backend, request, body)
    case 'update':
      return hasName ? updateObject(backend, request) : errorTask(methodNotAllowedStatus())
    case 'patch':
      if (!hasName) return errorTask(methodNotAllowedStatus())
      return isApply(request) ? applyObject(backend, request) : patchObject(backend, request)
    case 'delete':
      return deleteObject(backend, request)
    case 'deletecollection':
      return deleteCollection(backend, request)
    default:
      return errorTask(methodNotAllowedStatus())
  }
}

/**
 * Whether a route exists for a request. For a namespaced resource, only list and watch may omit the
 * namespace.
 */
function hasRoute({ info, resource }: ResourceRequest): boolean {
  if (!resource.namespaced || info.namespace !== '') return true
  return info.verb === 'list' || info.verb === 'watch'
}

function serveSubresource(backend: Backend, request: ResourceRequest): Task<ApiResponse> {
  const { resource, info } = request
  const found = resource.subresources.get(info.subresource)
  if (!found) return errorTask(resourceNotFoundStatus())
  if (info.subresource === 'proxy') return serveProxy(backend, request)
  if (!found.verbs.includes(info.verb)) return errorTask(methodNotAllowedStatus())
  if (info.subresource === 'log') return readPodLog(backend, request)
  if (isConnectRequest(request)) return errorTask(badRequestStatus('Upgrade request required'))
  const rejection = checkHeaders(request) ?? checkWriteOptions(request)
  if (rejection) return errorTask(rejection)
  switch (info.subresource) {
    case 'scale':
      return serveScale(backend, request)
    case 'binding':
      return bindPod(backend, request)
    case 'eviction':
      return evictPod(backend, request)
    case 'finalize':
      return finalizeNamespace(backend, request)
    case 'token':
      return requestToken(backend, request)
  }
  if (!statusLike.has(info.subresource)) return errorTask(resourceNotFoundStatus())
  switch (info.verb) {
    case 'get':
      return getObject(backend, request)
    case 'update':
      return updateObject(backend, request)
    default:
      return isApply(request) ? applyObject(backend, request) : patchObject(backend, request)
  }
}

function createOrReview(backend: Backend, request: ResourceRequest, body: unknown) {
  if (request.resource.group === accessReviewGroup) return serveAccessReview(backend, request)
  const review = serveReview(backend, request)
  return review ? completedTask(review) : createObject(backend, request, body)
}

function errorTask(status: Status): Task<ApiResponse> {
  return completedTask(errorResponse(status))
}

/** Wraps a response in a task that completes immediately. */
// biome-ignore lint/correctness/useYield: callers need a Task, although this one never waits
function* completedTask(response: ApiResponse): Task<ApiResponse> {
  return response
}
