import { applyConflictStatus } from '../../../api/apply/conflict-status'
import {
  fieldsAppliedClientSide,
  kubectlManager,
  refreshLastApplied,
} from '../../../api/apply/from-client-side'
import { type FieldWriter, managersAfterUpdate, serverSideApply } from '../../../api/apply/managers'
import { configurationError } from '../../../api/apply/validate'
import type { Status } from '../../../api/generated/meta-v1'
import { invalidStatus, required } from '../../../api/machinery/field'
import { badRequestStatus, conflictStatus, unknownErrorStatus } from '../../../api/machinery/status'
import type { KubeObject } from '../../../api/object'
import { decodeValue } from '../../../api/schema/decode-value'
import type { ApiResponse } from '../../../client/request'
import type { Task } from '../../../sim/task'
import { parseJson } from '../../../std/json'
import { type Backend, errorResponse, type ResourceRequest } from './backend'
import { checkName } from './body'
import { createObject } from './create'
import { emptyObjectFor, typeOfRequest, withManagers, writerOf } from './field-managers'
import type { Parsed } from './parsed'
import { writeObject } from './update'

/** The field manager that owns the fields set before the object had `managedFields`. */
const beforeFirstApply = 'before-first-apply'

/**
 * Serves server-side apply: merges the applied configuration into the object and records which
 * manager owns each field. Creates the object if it does not exist.
 */
export function* applyObject(backend: Backend, request: ResourceRequest): Task<ApiResponse> {
  const parsed = parseConfiguration(request)
  if (!parsed.ok) return errorResponse(parsed.status)
  const configuration = parsed.value
  const writer = writerOf(backend, request)
  let isMissing = false
  const response = yield* writeObject(
    backend,
    request,
    (live) => {
      isMissing = false
      return applyConfiguration(live, { request, configuration, writer })
    },
    () => {
      isMissing = request.info.subresource === ''
    },
  )
  if (!isMissing) return response
  // When server-side apply creates the object, upstream's `applyPatcher` rejects a uid in the
  // configuration and ignores a resourceVersion.
  const { resourceVersion: _, ...metadata } = configuration.metadata
  if (metadata.uid) {
    const reason = `uid mismatch: the provided object specified uid ${metadata.uid}, and no existing object was found`
    return errorResponse(conflictStatus(request.resource.groupResource, metadata.name, reason))
  }
  const newObject = applyConfiguration(emptyObjectFor(request), { request, configuration, writer })
  if (!newObject.ok) return errorResponse(newObject.status)
  const managers = newObject.value.metadata.managedFields
  return yield* createObject(backend, { ...request, managers }, { ...configuration, metadata })
}

/**
 * Merges an applied configuration into the live object and updates its `managedFields`. Fails with
 * 409 on a conflict.
 */
function applyConfiguration(
  live: KubeObject,
  input: {
    readonly request: ResourceRequest
    readonly configuration: KubeObject
    readonly writer: FieldWriter
  },
): Parsed<KubeObject> & { readonly isDecoded?: boolean } {
  const { request, configuration, writer } = input
  const type = typeOfRequest(request)
  let managers = live.metadata.managedFields ?? []
  if (managers.length === 0) {
    const change = { before: emptyObjectFor(request), after: live, managers }
    managers = managersAfterUpdate(type, change, { ...writer, manager: beforeFirstApply })
  }
  const force = request.query.force === 'true'
  const isKubectl = writer.manager === kubectlManager
  const takeOver = isKubectl ? fieldsAppliedClientSide(type, live) : undefined
  request.trace?.enter('The field ownership check')
  const result = serverSideApply(type, { live, configuration, managers, force, takeOver }, writer)
  if (!result.ok) return { ok: false, status: applyConflictStatus(result.conflicts) }
  const object = withManagers(result.object as KubeObject, result.managers)
  const value = isKubectl ? refreshLastApplied(object, configuration) : object
  return { ok: true, value, isDecoded: true }
}

function parseConfiguration(request: ResourceRequest): Parsed<KubeObject> {
  const reject = (status: Status) => ({ ok: false, status }) as const
  const { resource, query } = request
  if (!query.fieldManager) {
    const errors = [required('fieldManager', 'is required for apply patch')]
    return reject(invalidStatus({ group: 'meta.k8s.io', kind: 'PatchOptions' }, '', errors))
  }
  let { body } = request.request
  if (typeof body === 'string') {
    const parsed = parseJson(body)
    if (!parsed.ok) return reject(badRequestStatus(`error decoding YAML: ${parsed.error}`))
    body = parsed.value
  }
  const { apiVersion, kind, metadata } = (body ?? {}) as Partial<KubeObject>
  const expected =
    resource.group === '' ? resource.version : `${resource.group}/${resource.version}`
  if (apiVersion !== expected) {
    const versions = `Specified patch version: ${apiVersion ?? ''}, expected: ${expected}`
    return reject(badRequestStatus(`Incorrect version specified in apply patch. ${versions}`))
  }
  if (metadata?.managedFields !== undefined) {
    return reject(badRequestStatus('metadata.managedFields must be nil'))
  }
  const { custom } = resource
  const type = typeOfRequest(request)
  const versionKind = `${resource.group}/${resource.version}, Kind=${kind ?? ''}`
  const target = `${metadata?.namespace ?? ''}/${metadata?.name ?? ''}; ${versionKind}`
  const error = configurationError(custom?.configurationType ?? type, body)
  if (error !== undefined) {
    return reject(unknownErrorStatus(`failed to create typed patch object (${target}): ${error}`))
  }
  // The schema accepts some values that the Go type doesn't, such as 1.5 for an integer.
  const typed = custom ? custom.coerce(body) : decodeValue(type, body)
  if (typed.error !== undefined) {
    const reason = `unable to convert unstructured object to ${versionKind}: ${typed.conversionError ?? typed.error}`
    return reject(
      unknownErrorStatus(`failed to convert new object (${target}) to proper version: ${reason}`),
    )
  }
  return checkName(request, typed.value as KubeObject)
}
