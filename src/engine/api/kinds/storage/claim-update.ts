// Upstream's `ValidatePersistentVolumeClaimUpdate` and `ValidatePersistentVolumeClaimStatusUpdate`.
import type { PersistentVolumeClaim } from '../../generated/core-v1'
import { type FieldError, forbidden, invalid, notSupported, Path } from '../../machinery/field'
import { mustQuantity, quantityValue } from '../../machinery/quantity'
import { semanticEqual } from '../../machinery/semantic-equal'
import { providedBytes, requestedBytes, storageAnnotations } from '../../storage/claims'
import { FIELD_IMMUTABLE, isNegativeQuantity } from '../checks'
import { put } from '../copy-on-write'
import { internalDiff } from '../internal-form'

const SPEC = Path.of('spec')
const STATUS = Path.of('status')
const { betaClass } = storageAnnotations
const RESIZE_STATUSES = [
  'ControllerResizeInProgress',
  'ControllerResizeInfeasible',
  'NodeResizeInProgress',
  'NodeResizeInfeasible',
  'NodeResizePending',
]

export function checkClaimUpdate(
  next: PersistentVolumeClaim,
  old: PersistentVolumeClaim,
  errors: FieldError[],
): void {
  const [annotation, oldAnnotation] = [next, old].map((c) => c.metadata.annotations?.[betaClass])
  const className = next.spec.storageClassName
  // A claim without a class may get one once: the one in its beta annotation, if it has that.
  const getsClass =
    old.spec.storageClassName === undefined && (oldAnnotation ?? className) === className
  const replacesAnnotation = getsClass && annotation === undefined
  if ((annotation ?? '') !== (oldAnnotation ?? '') && !replacesAnnotation) {
    const at = Path.of('metadata', 'annotations', betaClass)
    errors.push(invalid(at, annotation ?? '', FIELD_IMMUTABLE))
  }
  if (next.spec === old.spec) return
  checkSpecImmutable(
    getsClass ? put(next.spec, 'storageClassName', undefined) : next.spec,
    old,
    errors,
  )
  if (requestedBytes(next) < requestedBytes(old) && requestedBytes(next) <= providedBytes(old)) {
    const at = SPEC.child('resources', 'requests', 'storage')
    errors.push(forbidden(at, 'field can not be less than status.capacity'))
  }
  if (next.spec.volumeMode !== old.spec.volumeMode) {
    errors.push(invalid(Path.of('volumeMode'), next.spec.volumeMode ?? null, FIELD_IMMUTABLE))
  }
  const attributes = next.spec.volumeAttributesClassName
  const isRemoved = !attributes && attributes !== old.spec.volumeAttributesClassName
  if (isRemoved && old.status?.currentVolumeAttributesClassName !== undefined) {
    const value = attributes === undefined ? 'nil' : 'empty string'
    const detail = `update to ${value} is forbidden when status.currentVolumeAttributesClassName is not nil`
    errors.push(forbidden(SPEC.child('volumeAttributesClassName'), detail))
  }
}

function checkSpecImmutable(
  spec: PersistentVolumeClaim['spec'],
  old: PersistentVolumeClaim,
  errors: FieldError[],
): void {
  const before = old.spec.volumeName ? old.spec : put(old.spec, 'volumeName', spec.volumeName)
  let after = spec
  if (old.status?.phase === 'Bound') {
    const storage = old.spec.resources?.requests?.storage ?? '0'
    const requests = spec.resources?.requests && { ...spec.resources.requests, storage }
    after = put(after, 'resources', { ...spec.resources, requests })
    after = put(after, 'volumeAttributesClassName', old.spec.volumeAttributesClassName)
  }
  const hasSameClass = after.storageClassName === before.storageClassName
  if (hasSameClass && semanticEqual(after, before)) return
  const diff = internalDiff('PersistentVolumeClaimSpec', before, after)
  const detail = `spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims\n${diff}`
  errors.push(forbidden(SPEC, detail))
}

export function checkClaimStatus(
  { status = {} }: PersistentVolumeClaim,
  errors: FieldError[],
): void {
  const checkQuantity = (quantity: string | number, path: Path) => {
    if (!isNegativeQuantity(quantity)) return
    const value = quantityValue(mustQuantity(quantity))
    errors.push(invalid(path, value, 'must be a valid resource quantity'))
  }
  const checkName = (name: string, path: Path): boolean => {
    const isValid = name === 'storage' || (name.includes('/') && !name.includes('kubernetes.io/'))
    if (!isValid) errors.push(notSupported(path, name, ['storage']))
    return isValid
  }
  for (const [name, quantity] of Object.entries(status.capacity ?? {})) {
    checkQuantity(quantity, STATUS.child('capacity').key(name))
  }
  const statuses = STATUS.child('allocatedResourceStatuses')
  for (const [name, value] of Object.entries(status.allocatedResourceStatuses ?? {})) {
    checkName(name, statuses)
    if (!RESIZE_STATUSES.includes(value)) errors.push(notSupported(statuses, name, RESIZE_STATUSES))
  }
  const allocated = STATUS.child('allocatedResources')
  for (const [name, quantity] of Object.entries(status.allocatedResources ?? {})) {
    if (checkName(name, allocated)) checkQuantity(quantity, allocated.key(name))
  }
}
