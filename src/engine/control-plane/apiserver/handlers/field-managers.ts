// Maintains `metadata.managedFields` on creates and updates, like upstream's `FieldManager`.
import { type FieldWriter, type Managers, managersAfterUpdate } from '../../../api/apply/managers'
import { structOfResource } from '../../../api/kinds/custom-kind'
import { goShape } from '../../../api/kinds/go-shape'
import { formatTime } from '../../../api/machinery/time'
import type { KubeObject } from '../../../api/object'
import type { StructType } from '../../../api/schema/schema'
import type { Backend, ResourceRequest } from './backend'

const managerLengthMax = 128

/**
 * Describes a request's field manager. Its name is the `fieldManager` parameter, or else the
 * product name in the User-Agent.
 */
export function writerOf(backend: Backend, request: ResourceRequest): FieldWriter {
  const { resource, info, query } = request
  const { group, version } = resource
  const program = request.request.userAgent?.split('/')[0] || 'unknown'
  const hasStatus = resource.subresources.has('status')
  const foreign = info.subresource === '' ? 'status' : 'spec'
  return {
    manager: query.fieldManager || program.slice(0, managerLengthMax),
    apiVersion: group === '' ? version : `${group}/${version}`,
    subresource: request.through ?? info.subresource,
    now: formatTime(backend.env.clock.wall()),
    resetField: hasStatus ? foreign : undefined,
  }
}

export function typeOfRequest({ resource }: ResourceRequest): StructType {
  return structOfResource(resource)
}

export function withManagers(object: KubeObject, managedFields: Managers): KubeObject {
  const { managedFields: _, ...rest } = object.metadata
  const metadata = managedFields.length > 0 ? { ...object.metadata, managedFields } : rest
  return { ...object, metadata }
}

/**
 * Returns an empty object of the request's kind: the baseline against which a first write's fields
 * are computed.
 */
export function emptyObjectFor({ resource }: ResourceRequest): KubeObject {
  const { group, version, kind } = resource
  return goShape(group, version, kind, { metadata: {} } as KubeObject)
}

/**
 * Sets the initial `managedFields` of a new object. To save time and memory, an object from one of
 * the cluster's own programs gets none, unless the request names a field manager.
 */
export function withInitialManagedFields(
  backend: Backend,
  request: ResourceRequest,
  object: KubeObject,
): KubeObject {
  if (request.managers) return withManagers(object, request.managers)
  if (!request.query.fieldManager && isFromCluster(request)) return object
  const change = { before: emptyObjectFor(request), after: object, managers: [] }
  const managers = managersAfterUpdate(typeOfRequest(request), change, writerOf(backend, request))
  return withManagers(object, managers)
}

const isFromCluster = ({ user, request }: ResourceRequest): boolean =>
  user.user.startsWith('system:') || /^kub(arium|eadm)/.test(request.userAgent ?? 'kubarium')

const APPLY_PATCH = 'application/apply-patch+yaml'

export function isApply({ request, info }: ResourceRequest): boolean {
  if (info.verb !== 'patch' || !request.contentType?.includes(APPLY_PATCH)) return false
  return request.contentType.split(';')[0]?.trim() === APPLY_PATCH
}

/**
 * Updates `managedFields` after an update or patch. Skips objects that have none, and server-side
 * apply, which has already set them.
 */
export function withUpdatedManagedFields(
  backend: Backend,
  request: ResourceRequest,
  change: { readonly before: KubeObject; readonly after: KubeObject },
): KubeObject {
  const { before, after } = change
  const managers = after.metadata.managedFields
  if (before === after || !managers?.length || isApply(request)) return after
  if (isReset(managers)) {
    const { managedFields: _, ...metadata } = after.metadata
    return { ...after, metadata }
  }
  const writer = writerOf(backend, request)
  const next = managersAfterUpdate(typeOfRequest(request), { ...change, managers }, writer)
  return next === managers ? after : withManagers(after, next)
}

/** Whether a client asks to clear `managedFields`, which it does with a list of one empty entry. */
function isReset([first, ...rest]: Managers): boolean {
  return rest.length === 0 && !first?.manager && !first?.operation && !first?.fieldsV1
}
