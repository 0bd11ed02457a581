// The checks that precede the generic handlers for a custom resource: apiextensions-apiserver's
// `crdHandler.ServeHTTP`.
import type { Status } from '../../../api/generated/meta-v1'
import { findCondition, hasCondition } from '../../../api/machinery/conditions'
import {
  failure,
  forbiddenStatus,
  notFoundStatus,
  resourceNotFoundStatus,
} from '../../../api/machinery/status'
import { parseTime } from '../../../api/machinery/time'
import { JSON_PATCH, MERGE_PATCH } from '../../../api/patch/patch'
import type { ApiResponse } from '../../../client/request'
import { type Task, wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { type Backend, errorResponse, type ResourceRequest } from '../handlers/backend'
import { fieldValidation, isDryRun } from '../handlers/body'
import { isApply } from '../handlers/field-managers'
import { serveResource } from '../handlers/resource'
import type { CustomResource } from '../resources'

const patchTypes = [JSON_PATCH, MERGE_PATCH, 'application/apply-patch+yaml']

/**
 * How long a create waits if its CRD was established less than this time ago, so that the other API
 * servers serve the resource before its first object exists.
 */
const establishingDelay = seconds(2)

export function* serveCustomResource(
  backend: Backend,
  request: ResourceRequest,
  custom: CustomResource,
): Task<ApiResponse> {
  const rejection = checkRoute(request) ?? checkTerminating(backend, request, custom)
  if (rejection) return errorResponse(rejection)
  if (request.info.verb === 'create' && !isDryRun(request)) {
    const since = findCondition(custom.crd, 'Established')?.lastTransitionTime ?? ''
    if (request.now - (parseTime(since) ?? 0) < establishingDelay) {
      yield* wait(backend.env.clock.sleep(establishingDelay, 'apiserver.crd.create'))
    }
  }
  return yield* serveResource(backend, request)
}

function checkRoute({ request, info, resource }: ResourceRequest): Status | undefined {
  const { subresource, verb } = info
  if (resource.namespaced && info.namespace === '' && verb !== 'list') {
    return resourceNotFoundStatus()
  }
  if (subresource !== '' && !resource.subresources.has(subresource)) {
    return notFoundStatus(resource.groupResource, info.name)
  }
  if (subresource !== '' && !resource.subresources.get(subresource)?.verbs.includes(verb)) {
    const { group, name } = resource.groupResource
    const message = `${verb} is not supported on resources of kind "${name}.${group}"`
    return failure(405, 'MethodNotAllowed', message, { group, kind: name })
  }
  const contentType = request.contentType?.split(';')[0]?.trim() ?? ''
  if (verb !== 'patch' || patchTypes.includes(contentType)) return undefined
  const message = `the body of the request was in an unknown format - accepted media types include: ${patchTypes.join(', ')}`
  return failure(415, 'UnsupportedMediaType', message)
}

/** Forbids new objects while the CRD is being deleted: upstream's `forbidCreateAdmission`. */
function checkTerminating(
  { cache }: Backend,
  request: ResourceRequest,
  custom: CustomResource,
): Status | undefined {
  if (!hasCondition(custom.crd, 'Terminating')) return undefined
  const { info, resource } = request
  let { name } = info
  if (info.verb === 'create') {
    const { body } = request.request
    const decoded = custom.decode({ body, fieldValidation: fieldValidation(request) })
    if (!decoded.ok) return decoded.status
    name = decoded.object.metadata?.name ?? ''
  } else if (
    !isApply(request) ||
    cache.resource(resource.prefix).objects.get(info.namespace, name)
  ) {
    return undefined
  }
  const reason = 'create not allowed while custom resource definition is terminating'
  return forbiddenStatus(resource.groupResource, name, reason)
}
