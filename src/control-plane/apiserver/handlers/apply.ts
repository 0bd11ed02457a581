import { applyConflictStatus } from '../../../api/apply/conflict-status'
import { type FieldWriter, managersAfterUpdate, serverSideApply } from '../../../api/apply/managers'
import type { Status } from '../../../api/generated/meta-v1'
import { decodeValue } from '../../../api/machinery/decode-value'
import { invalidStatus, required } from '../../../api/machinery/field'
import { parseJson } from '../../../api/machinery/json'
import { badRequestStatus, conflictStatus, unknownErrorStatus } from '../../../api/machinery/status'
import type { KubeObject } from '../../../api/object'
import type { ApiResponse } from '../../../client/request'
import type { Task } from '../../../sim/task'
import { type Backend, type ResourceRequest, refused } from './backend'
import { checkName } from './body'
import { createObject } from './create'
import { blank, typeOfRequest, withManagers, writerOf } from './field-managers'
import type { Parsed } from './list-options'
import { writeObject } from './update'

/** The field manager that owns the fields set before the object had `managedFields`. */
const beforeFirstApply = 'before-first-apply'

/**
 * Serves server-side apply: merges the applied configuration into the object and records which
 * manager owns each field. Creates the object if it does not exist.
 */
export function* applyObject(backend: Backend, request: ResourceRequest): Task<ApiResponse> {
  const read = readConfiguration(request)
  if (!read.ok) return refused(read.status)
  const configuration = read.value
  const writer = writerOf(backend, request)
  let isMissing = false
  const response = yield* writeObject(
    backend,
    request,
    (live) => {
      isMissing = false
      return appliedTo(live, { request, configuration, writer })
    },
    () => {
      isMissing = request.info.subresource === ''
    },
  )
  if (!isMissing) return response
  // For a missing object, upstream's `applyPatcher` rejects a uid and ignores a resourceVersion.
  const { resourceVersion: _, ...metadata } = configuration.metadata
  if (metadata.uid) {
    const why = `uid mismatch: the provided object specified uid ${metadata.uid}, and no existing object was found`
    return refused(conflictStatus(request.resource.groupResource, metadata.name, why))
  }
  const fresh = appliedTo(blank(request), { request, configuration, writer })
  if (!fresh.ok) return refused(fresh.status)
  const managers = fresh.value.metadata.managedFields
  return yield* createObject(backend, { ...request, managers }, { ...configuration, metadata })
}

/**
 * Merges an applied configuration into the live object and updates its `managedFields`. Fails with
 * 409 on a conflict.
 */
function appliedTo(
  live: KubeObject,
  given: {
    readonly request: ResourceRequest
    readonly configuration: KubeObject
    readonly writer: FieldWriter
  },
): Parsed<KubeObject> & { readonly isRead?: boolean } {
  const { request, configuration, writer } = given
  const type = typeOfRequest(request)
  let managers = live.metadata.managedFields ?? []
  if (managers.length === 0) {
    const change = { before: blank(request), after: live, managers }
    managers = managersAfterUpdate(type, change, { ...writer, manager: beforeFirstApply })
  }
  const force = request.query.force === 'true'
  const result = serverSideApply(type, { live, configuration, managers, force }, writer)
  if (!result.ok) return { ok: false, status: applyConflictStatus(result.conflicts) }
  const object = withManagers(result.object as KubeObject, result.managers)
  return { ok: true, value: object, isRead: true }
}

function readConfiguration(request: ResourceRequest): Parsed<KubeObject> {
  const refuse = (status: Status) => ({ ok: false, status }) as const
  const { resource, info, query } = request
  if (!query.fieldManager) {
    const errors = [required('fieldManager', 'is required for apply patch')]
    return refuse(invalidStatus({ group: 'meta.k8s.io', kind: 'PatchOptions' }, '', errors))
  }
  let { body } = request.request
  if (typeof body === 'string') {
    const parsed = parseJson(body)
    if (!parsed.ok) return refuse(badRequestStatus(`error decoding YAML: ${parsed.error}`))
    body = parsed.value
  }
  const { apiVersion, kind, metadata } = (body ?? {}) as Partial<KubeObject>
  const expected =
    resource.group === '' ? resource.version : `${resource.group}/${resource.version}`
  if (apiVersion !== expected) {
    const what = `Specified patch version: ${apiVersion ?? ''}, expected: ${expected}`
    return refuse(badRequestStatus(`Incorrect version specified in apply patch. ${what}`))
  }
  if (metadata?.managedFields !== undefined) {
    return refuse(badRequestStatus('metadata.managedFields must be nil'))
  }
  const typed = decodeValue(typeOfRequest(request), body)
  const fault = typed.error ?? typed.strict[0]?.replace(/^unknown field "(.*)"$/, undeclared)
  if (fault !== undefined) {
    const which = `${info.namespace}/${info.name}; ${expected}, Kind=${kind ?? ''}`
    return refuse(unknownErrorStatus(`failed to create typed patch object (${which}): ${fault}`))
  }
  return checkName(request, typed.value as KubeObject)
}

const undeclared = '.$1: field not declared in schema'
