// Validates `ObjectMeta` (apimachinery's `pkg/api/validation/objectmeta.go`).
import type { ObjectMeta, OwnerReference } from '../generated/meta-v1'
import { type FieldError, forbidden, invalid, Path, required, tooLong } from '../machinery/field'
import { byteLength, isQualifiedName } from '../machinery/names'
import { semanticEqual } from '../machinery/semantic-equal'
import { checkLabels, type NameRule, nameIsDNSLabel, reportInvalid } from './checks'

const METADATA = Path.of('metadata')
const NAME = METADATA.child('name')
const GENERATE_NAME = METADATA.child('generateName')
const NAMESPACE = METADATA.child('namespace')
const LABELS = METADATA.child('labels')
const ANNOTATIONS = METADATA.child('annotations')
const OWNER_REFERENCES = METADATA.child('ownerReferences')
const FINALIZERS = METADATA.child('finalizers')

const annotationsBytesMax = 256 * 1024
const IMMUTABLE = 'field is immutable'
const STANDARD_FINALIZERS: ReadonlySet<string> = new Set([
  'kubernetes',
  'orphan',
  'foregroundDeletion',
])

/** Validates metadata on create. A name from `generateName` must already have been generated. */
export function validateObjectMeta(
  meta: ObjectMeta,
  kind: { readonly namespaced: boolean; readonly nameRule: NameRule },
  errors: FieldError[],
): void {
  if (meta.generateName) {
    reportInvalid(kind.nameRule(meta.generateName, true), meta.generateName, GENERATE_NAME, errors)
  }
  if (!meta.name) errors.push(required(NAME, 'name or generateName is required'))
  else reportInvalid(kind.nameRule(meta.name, false), meta.name, NAME, errors)
  if (!kind.namespaced) {
    if (meta.namespace) errors.push(forbidden(NAMESPACE, 'not allowed on this type'))
  } else if (!meta.namespace) errors.push(required(NAMESPACE))
  else reportInvalid(nameIsDNSLabel(meta.namespace, false), meta.namespace, NAMESPACE, errors)
  if ((meta.generation ?? 0) < 0) {
    const path = METADATA.child('generation')
    errors.push(invalid(path, meta.generation, 'must be greater than or equal to 0'))
  }
  validateCommon(meta, errors)
  if (meta.finalizers) validateFinalizers(meta.finalizers, errors)
}

/** Validates metadata on update: immutable fields are unchanged, and changed fields are valid. */
export function validateObjectMetaUpdate(
  next: ObjectMeta,
  old: ObjectMeta,
  errors: FieldError[],
): void {
  if (old.deletionTimestamp !== undefined) validateNoNewFinalizers(next, old, errors)
  if (!next.resourceVersion) {
    const path = METADATA.child('resourceVersion')
    errors.push(invalid(path, '', 'must be specified for an update'))
  }
  if ((next.generation ?? 0) < (old.generation ?? 0)) {
    const path = METADATA.child('generation')
    errors.push(invalid(path, next.generation ?? 0, 'must not be decremented'))
  }
  checkImmutable(next.name, old.name, 'name', errors)
  checkImmutable(next.namespace, old.namespace, 'namespace', errors)
  checkImmutable(next.uid, old.uid, 'uid', errors)
  checkImmutable(next.creationTimestamp, old.creationTimestamp, 'creationTimestamp', errors)
  checkImmutable(next.deletionTimestamp, old.deletionTimestamp, 'deletionTimestamp', errors)
  checkImmutable(
    next.deletionGracePeriodSeconds,
    old.deletionGracePeriodSeconds,
    'deletionGracePeriodSeconds',
    errors,
  )
  if (next.labels !== old.labels || next.annotations !== old.annotations)
    validateCommon(next, errors)
  else if (next.ownerReferences !== old.ownerReferences) validateOwners(next, errors)
  if (next.finalizers && next.finalizers !== old.finalizers) {
    validateFinalizers(next.finalizers, errors)
  }
}

/**
 * Carries server-managed metadata over from the stored object, as `rest.BeforeUpdate` does:
 * `creationTimestamp`, the deletion fields, and an omitted UID, namespace or `managedFields`.
 * Returns `next` itself if nothing changes.
 */
export function keepSystemMetadata(next: ObjectMeta, old: ObjectMeta): ObjectMeta {
  let out: { -readonly [K in keyof ObjectMeta]: ObjectMeta[K] } | undefined
  const carryOver = <K extends keyof ObjectMeta>(key: K) => {
    if (semanticEqual(next[key], old[key]) || old[key] === undefined) return
    out ??= { ...next }
    out[key] = old[key]
  }
  if (!next.uid) carryOver('uid')
  if (!next.namespace) carryOver('namespace')
  if (!next.managedFields?.length) carryOver('managedFields')
  carryOver('creationTimestamp')
  if (old.deletionTimestamp !== undefined) {
    carryOver('deletionTimestamp')
    if (next.deletionGracePeriodSeconds === undefined) carryOver('deletionGracePeriodSeconds')
  } else if (next.deletionTimestamp !== undefined) {
    out ??= { ...next }
    delete out.deletionTimestamp
    delete out.deletionGracePeriodSeconds
  }
  if (next.selfLink !== undefined) {
    out ??= { ...next }
    delete out.selfLink
  }
  return out ?? next
}

/**
 * Validates annotations: each lowercased key is a qualified name, and the total is at most 256 KiB.
 */
export function validateAnnotations(
  annotations: Readonly<Record<string, string>> | undefined,
  path: Path,
  errors: FieldError[],
): void {
  if (!annotations) return
  let size = 0
  for (const key of Object.keys(annotations)) {
    reportInvalid(isQualifiedName(key.toLowerCase()), key, path, errors)
    size += byteLength(key) + byteLength(annotations[key]!)
  }
  if (size > annotationsBytesMax) errors.push(tooLong(path, annotationsBytesMax))
}

/** Checks that a finalizer name without a slash is one of Kubernetes' standard finalizers. */
export function checkKubeFinalizer(name: string, path: Path, errors: FieldError[]): void {
  if (name.includes('/') || STANDARD_FINALIZERS.has(name)) return
  errors.push(invalid(path, name, unqualifiedFinalizer))
}

const unqualifiedFinalizer = 'name is neither a standard finalizer name nor is it fully qualified'

/** Drops the errors of `checkKubeFinalizer`, which applies to neither CRDs nor custom resources. */
export const allowAnyFinalizer = (errors: readonly FieldError[]): FieldError[] =>
  errors.filter(({ detail }) => detail !== unqualifiedFinalizer)

function validateCommon(meta: ObjectMeta, errors: FieldError[]): void {
  checkLabels(meta.labels, LABELS, errors)
  validateAnnotations(meta.annotations, ANNOTATIONS, errors)
  validateOwners(meta, errors)
}

function validateFinalizers(finalizers: readonly string[], errors: FieldError[]): void {
  if (finalizers.includes('orphan') && finalizers.includes('foregroundDeletion')) {
    const detail = 'finalizer orphan and foregroundDeletion cannot be both set'
    errors.push(invalid(FINALIZERS, finalizers, detail))
  }
  for (const name of finalizers) reportInvalid(isQualifiedName(name), name, FINALIZERS, errors)
  finalizers.forEach((name, i) => {
    checkKubeFinalizer(name, FINALIZERS.index(i), errors)
  })
}

function validateNoNewFinalizers(next: ObjectMeta, old: ObjectMeta, errors: FieldError[]): void {
  const extra = (next.finalizers ?? []).filter((name) => !old.finalizers?.includes(name)).sort()
  if (extra.length === 0) return
  const list = `[]string{${extra.map((name) => JSON.stringify(name)).join(', ')}}`
  const detail = `no new finalizers can be added if the object is being deleted, found new finalizers ${list}`
  errors.push(forbidden(FINALIZERS, detail))
}

function validateOwners(meta: ObjectMeta, errors: FieldError[]): void {
  const owners = meta.ownerReferences
  if (!owners) return
  let controller: OwnerReference | undefined
  for (const owner of owners) {
    validateOwner(owner, errors)
    if (owner.controller !== true) continue
    if (controller) {
      const detail = `Only one reference can have Controller set to true. Found "true" in references for ${controller.kind}/${controller.name} and ${owner.kind}/${owner.name}`
      errors.push(invalid(OWNER_REFERENCES, owners, detail))
    } else controller = owner
  }
}

function validateOwner(owner: OwnerReference, errors: FieldError[]): void {
  const path = OWNER_REFERENCES
  const version = owner.apiVersion?.split('/').at(-1)
  if (!version) {
    const detail = 'version must not be empty'
    errors.push(invalid(path.child('apiVersion'), owner.apiVersion ?? '', detail))
  }
  if (!owner.kind) errors.push(invalid(path.child('kind'), '', 'must not be empty'))
  if (!owner.name) errors.push(invalid(path.child('name'), '', 'must not be empty'))
  if (!owner.uid) errors.push(invalid(path.child('uid'), '', 'must not be empty'))
  if (owner.apiVersion === 'v1' && owner.kind === 'Event') {
    const detail = '/v1, Kind=Event is disallowed from being an owner'
    errors.push(invalid(path, owner, detail))
  }
}

function checkImmutable(next: unknown, old: unknown, name: string, errors: FieldError[]): void {
  if (next === old || (!next && !old)) return
  errors.push(invalid(METADATA.child(name), next, IMMUTABLE))
}
