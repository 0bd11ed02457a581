import type { Namespace } from '../../../api/generated/core-v1'
import { conflictStatus, notFoundStatus } from '../../../api/machinery/status'
import type { ApiResponse } from '../../../client/request'
import type { Task } from '../../../sim/task'
import { addressOf } from '../resources'
import { objectResponse } from '../response'
import { admitAction } from './admit'
import { type Backend, errorResponse, type ResourceRequest } from './backend'
import { checkName, decodeRequestBody, isDryRun } from './body'
import { withWarnings } from './warnings'

/**
 * Serves PUT on `namespaces/finalize`, like upstream's `FinalizeREST`. This is the only way to
 * change a namespace's `spec.finalizers`. A terminating namespace is removed when no finalizer is
 * left.
 */
export function* finalizeNamespace(backend: Backend, request: ResourceRequest): Task<ApiResponse> {
  const { resource, info } = request
  const body = decodeRequestBody(request, resource)
  if (!body.ok) return errorResponse(body.status)
  const nameCheck = checkName(request, body.value.object)
  if (!nameCheck.ok) return errorResponse(nameCheck.status)
  const desired = nameCheck.value as Namespace
  let { warnings } = body.value
  const result = yield* backend.store.write(
    { ...addressOf(resource, '', info.name), trace: request.trace },
    function* (current) {
      if (!current) {
        return { type: 'refuse', status: notFoundStatus(resource.groupResource, info.name) }
      }
      const { resourceVersion } = desired.metadata
      if (resourceVersion && resourceVersion !== current.metadata.resourceVersion) {
        const final = Number(current.metadata.resourceVersion) > Number(resourceVersion)
        const status = conflictStatus(resource.groupResource, info.name)
        return { type: 'refuse', status, final }
      }
      const action = { operation: 'UPDATE', object: desired, oldObject: current } as const
      const admitted = yield* admitAction(backend, request, action)
      warnings = [...body.value.warnings, ...admitted.warnings]
      if (!admitted.ok) return { type: 'refuse', status: admitted.status }
      const finalizers = (admitted.object as Namespace).spec?.finalizers ?? []
      const { finalizers: _, ...spec } = (current as Namespace).spec ?? {}
      const next = { ...current, spec: finalizers.length > 0 ? { ...spec, finalizers } : spec }
      const { deletionTimestamp, finalizers: others = [] } = current.metadata
      if (isDryRun(request)) return { type: 'answer', object: next }
      if (deletionTimestamp !== undefined && finalizers.length === 0 && others.length === 0) {
        return { type: 'delete', response: next }
      }
      return { type: 'put', object: next }
    },
  )
  if (!result.ok) return errorResponse(result.status)
  return withWarnings(objectResponse(request, result.object), warnings)
}
