import type {
  PersistentVolumeClaimSpec,
  PersistentVolumeClaimTemplate,
  TypedObjectReference,
} from '../../generated/core-v1'
import { type FieldError, forbidden, invalid, type Path, required } from '../../machinery/field'
import { canonicalQuantity } from '../../machinery/quantity'
import { semanticEqual } from '../../machinery/semantic-equal'
import {
  checkDNSSubdomain,
  checkLabelSelector,
  checkLabels,
  checkOptionalOneOf,
  isPositiveQuantity,
  nameIsDNSLabel,
  nameIsDNSSubdomain,
  reportInvalid,
} from '../checks'
import { validateAnnotations } from '../metadata'

export const ACCESS_MODES = ['ReadOnlyMany', 'ReadWriteMany', 'ReadWriteOnce', 'ReadWriteOncePod']
export const VOLUME_MODES = ['Block', 'Filesystem']

/**
 * Validates an ephemeral volume's claim template, whose metadata may have only labels and
 * annotations.
 */
export function validateClaimTemplate(
  template: PersistentVolumeClaimTemplate,
  path: Path,
  errors: FieldError[],
): void {
  const { metadata } = template
  const at = path.child('metadata')
  validateAnnotations(metadata?.annotations, at.child('annotations'), errors)
  checkLabels(metadata?.labels, at.child('labels'), errors)
  for (const field of Object.keys(metadata ?? {})) {
    if (field === 'labels' || field === 'annotations') continue
    errors.push(forbidden(at.child(field), 'cannot be set'))
  }
  validateClaimSpec(template.spec ?? {}, path.child('spec'), errors)
}

/** Validates the spec of a PersistentVolumeClaim (`ValidatePersistentVolumeClaimSpec`). */
export function validateClaimSpec(
  spec: PersistentVolumeClaimSpec,
  path: Path,
  errors: FieldError[],
): void {
  if (!spec.accessModes?.length) {
    errors.push(required(path.child('accessModes'), 'at least 1 access mode is required'))
  }
  checkLabelSelector(spec.selector, path.child('selector'), errors)
  checkAccessModes(spec.accessModes, path.child('accessModes'), errors)
  checkSize(spec, path.child('resources').key('storage'), errors)
  checkClassName(spec.storageClassName, path.child('storageClassName'), errors)
  checkOptionalOneOf(spec.volumeMode, VOLUME_MODES, path.child('volumeMode'), errors)
  if (spec.dataSource) checkDataSource(spec.dataSource, path.child('dataSource'), errors)
  if (spec.dataSourceRef) checkDataSource(spec.dataSourceRef, path.child('dataSourceRef'), errors)
  if (spec.dataSource && spec.dataSourceRef && !spec.dataSourceRef.namespace) {
    const { apiGroup, kind, name } = spec.dataSourceRef
    if (!semanticEqual(spec.dataSource, { apiGroup, kind, name })) {
      errors.push(invalid(path, path.child('dataSource').toString(), 'must match dataSourceRef'))
    }
  }
  checkClassName(spec.volumeAttributesClassName, path.child('volumeAttributesClassName'), errors)
}

/**
 * Checks that the access modes are supported, and that ReadWriteOncePod is not combined with
 * others.
 */
export function checkAccessModes(
  modes: readonly string[] | undefined,
  path: Path,
  errors: FieldError[],
): void {
  if (!modes) return
  for (const mode of modes) {
    checkOptionalOneOf(mode, ACCESS_MODES, path, errors)
  }
  const others = modes.some((mode) => mode !== 'ReadWriteOncePod' && ACCESS_MODES.includes(mode))
  if (others && modes.includes('ReadWriteOncePod')) {
    errors.push(forbidden(path, 'may not use ReadWriteOncePod with other access modes'))
  }
}

/** Checks the name of a StorageClass or VolumeAttributesClass. An unset or empty name is valid. */
export function checkClassName(name: string | undefined, path: Path, errors: FieldError[]): void {
  if (name) reportInvalid(nameIsDNSSubdomain(name, false), name, path, errors)
}

function checkSize(spec: PersistentVolumeClaimSpec, path: Path, errors: FieldError[]): void {
  const size = spec.resources?.requests?.storage
  if (size === undefined) errors.push(required(path))
  else if (!isPositiveQuantity(size)) {
    errors.push(invalid(path, canonicalQuantity(size), 'must be greater than zero'))
  }
}

function checkDataSource(source: TypedObjectReference, path: Path, errors: FieldError[]): void {
  if (!source.name) errors.push(required(path.child('name')))
  if (!source.kind) errors.push(required(path.child('kind')))
  if (!source.apiGroup && source.kind !== 'PersistentVolumeClaim') {
    const detail = "must be 'PersistentVolumeClaim' when referencing the default apiGroup"
    errors.push(invalid(path, source.kind ?? '', detail))
  }
  if (source.apiGroup) checkDNSSubdomain(source.apiGroup, path.child('apiGroup'), errors)
  if (source.namespace) {
    reportInvalid(
      nameIsDNSLabel(source.namespace, false),
      source.namespace,
      path.child('namespace'),
      errors,
    )
  }
}
