import type { Scale } from '../../../api/generated/autoscaling-v1'
import type { LabelSelector, Status } from '../../../api/generated/meta-v1'
import { invalid, invalidStatus } from '../../../api/machinery/field'
import { formatRequirements, selectorRequirements } from '../../../api/machinery/selectors'
import {
  badRequestStatus,
  conflictStatus,
  internalErrorStatus,
} from '../../../api/machinery/status'
import type { KubeObject } from '../../../api/object'
import type { ApiResponse } from '../../../client/request'
import { parseWarningHeader } from '../../../client/result'
import type { Task } from '../../../sim/task'
import type { ServedResource } from '../resources'
import { objectResponse } from '../response'
import { admitAction } from './admit'
import { type Backend, errorResponse, type ResourceRequest } from './backend'
import { decodeRequestBody } from './body'
import type { Parsed } from './parsed'
import { findObject } from './read'
import { applyRequestPatch, checkPatchType, writeObject } from './update'
import { withWarnings } from './warnings'

const scaleKind = { group: 'autoscaling', version: 'v1', kind: 'Scale' }

type Scalable = KubeObject & {
  readonly spec?: {
    readonly replicas?: number
    readonly selector?: LabelSelector | { readonly [label: string]: string }
  }
  readonly status?: { readonly replicas?: number; readonly selector?: string }
}

/** Serves GET, PUT and PATCH on the `scale` subresource, like upstream's `ScaleREST`. */
export function* serveScale(backend: Backend, request: ResourceRequest): Task<ApiResponse> {
  switch (request.info.verb) {
    case 'get': {
      const found = yield* findObject(backend, request)
      if (!found.ok) return errorResponse(found.status)
      const fields = request.resource.custom?.scale
      if (!fields || fields.replicas(found.value) !== undefined) {
        return scaleResponse(request, found.value)
      }
      const missing = `the spec replicas field "${fields.specReplicasPath}" does not exist`
      return errorResponse(internalErrorStatus(missing))
    }
    case 'update':
      return yield* updateScale(backend, request)
    default:
      return yield* patchScale(backend, request)
  }
}

function* updateScale(backend: Backend, request: ResourceRequest): Task<ApiResponse> {
  const body = decodeRequestBody(request, scaleKind)
  if (!body.ok) return errorResponse(body.status)
  const scale = body.value.object as Scale
  const response = yield* writeScale(backend, request, () => ({ ok: true, value: scale }))
  return withWarnings(response, body.value.warnings)
}

function* patchScale(backend: Backend, request: ResourceRequest): Task<ApiResponse> {
  const rejection = checkPatchType(request)
  if (rejection) return rejection
  return yield* writeScale(backend, request, (current) => {
    const patched = applyRequestPatch(request, scaleOf(request, current), scaleResourceOf(request))
    if (!patched.ok) return patched
    const scale = patched.object as Scale
    const fields = request.resource.custom?.scale
    if (!fields || (scale.spec?.replicas ?? fields.replicas(current)) !== undefined) {
      return { ok: true, value: scale }
    }
    const message = `the spec replicas field "${fields.specReplicasPath}" cannot be empty`
    return { ok: false, status: badRequestStatus(message) }
  })
}

function* writeScale(
  backend: Backend,
  request: ResourceRequest,
  desiredScale: (current: Scalable) => Parsed<Scale>,
): Task<ApiResponse> {
  const withoutAccept = { ...request, request: { ...request.request, accept: undefined } }
  const mainRequest = {
    ...withoutAccept,
    info: { ...request.info, subresource: '' },
    through: 'scale',
  }
  let warnings: readonly string[] = []
  const response = yield* writeObject(backend, mainRequest, function* (current: Scalable) {
    const scale = desiredScale(current)
    if (!scale.ok) return scale
    const admitted = yield* admitAction(backend, request, {
      operation: 'UPDATE',
      kind: scaleKind,
      object: scale.value,
      oldObject: scaleOf(request, current),
      validate: (object) => validateScale(request, current, object as Scale),
    })
    warnings = admitted.warnings
    if (!admitted.ok) return admitted
    const replicas = (admitted.object as Scale).spec?.replicas ?? 0
    const scaled = request.resource.custom?.scale?.withReplicas(current, replicas)
    return { ok: true, value: scaled ?? { ...current, spec: { ...current.spec, replicas } } }
  })
  if (response.status !== 200) return withWarnings(response, warnings)
  return withWarnings(scaleResponse(request, response.body as Scalable), [
    ...warnings,
    ...parseWarningHeader(response.headers?.Warning),
  ])
}

/**
 * Returns an object's Scale in the format that the client accepts. A Table has the columns of
 * Scale, not of the scaled kind.
 */
function scaleResponse(request: ResourceRequest, object: Scalable): ApiResponse {
  return objectResponse(
    { ...request, resource: scaleResourceOf(request) },
    scaleOf(request, object),
  )
}

function scaleResourceOf({ resource }: ResourceRequest): ServedResource {
  return { ...resource, ...scaleKind, conversion: undefined, custom: undefined }
}

function validateScale(
  request: ResourceRequest,
  current: Scalable,
  scale: Scale,
): Status | undefined {
  const { info, resource } = request
  const { name } = scale.metadata
  if (name && name !== info.name) {
    const message = `the name of the object (${name}) does not match the name on the URL (${info.name})`
    return badRequestStatus(message)
  }
  const replicas = scale.spec?.replicas ?? 0
  // A custom resource's own validation rejects a negative count.
  if (replicas < 0 && !resource.custom) {
    const errors = [invalid('spec.replicas', replicas, 'must be greater than or equal to 0')]
    return invalidStatus(scaleKind, info.name, errors)
  }
  const { resourceVersion } = scale.metadata
  if (resourceVersion && resourceVersion !== current.metadata.resourceVersion) {
    request.trace?.enter('etcd')
    return conflictStatus(resource.groupResource, info.name)
  }
  return undefined
}

/** Builds the Scale of a workload or of a custom resource. */
function scaleOf({ resource }: ResourceRequest, object: Scalable): Scale {
  const { name, namespace, uid, resourceVersion, creationTimestamp } = object.metadata
  const fields = resource.custom?.scale
  const replicas = fields ? fields.replicas(object) : object.spec?.replicas
  return {
    kind: 'Scale',
    apiVersion: 'autoscaling/v1',
    metadata: { name, namespace, uid, resourceVersion, creationTimestamp },
    spec: replicas ? { replicas } : {},
    status: fields?.status(object) ?? {
      replicas: object.status?.replicas ?? 0,
      selector: formatScaleSelector(object),
    },
  } as Scale
}

function formatScaleSelector(object: Scalable): string {
  const selector = object.spec?.selector
  if (!selector) return ''
  const labelSelector =
    object.kind === 'ReplicationController'
      ? { matchLabels: selector as { readonly [label: string]: string } }
      : (selector as LabelSelector)
  return formatRequirements(selectorRequirements(labelSelector) ?? [])
}
