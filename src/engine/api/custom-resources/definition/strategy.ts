// The CustomResourceDefinition strategy, with apiextensions-apiserver's
// `ValidateCustomResourceDefinition`.

import { goQuote } from '../../../std/go-text'
import type {
  CustomResourceDefinition,
  CustomResourceDefinitionNames,
  CustomResourceDefinitionSpec,
} from '../../generated/apiextensions-v1'
import { checkOneOf, FIELD_IMMUTABLE } from '../../kinds/checks'
import { fillEmpty, mapField, put } from '../../kinds/copy-on-write'
import { allowAnyFinalizer } from '../../kinds/metadata'
import { type KindStrategy, strategyOf } from '../../kinds/strategy'
import { hasCondition } from '../../machinery/conditions'
import { type FieldError, invalid, Path, required } from '../../machinery/field'
import { isDNS1035Label, isDNS1123Subdomain } from '../../machinery/names'
import { kindErrors } from '../embedded-resources'
import { supportedFormat } from '../formats'
import { allSchemas } from '../schema-parts'
import { approvalAnnotation, approvalOf } from './api-approval'
import { validateConversion, withConversionDefaults } from './conversion'
import { decodeNestedSchemas } from './nested-schemas'
import { validateSharedFields, validateVersions } from './versions'

const SPEC = Path.of('spec')
const NAMES = SPEC.child('names')
const SCOPES = ['Cluster', 'Namespaced']

const base = strategyOf<CustomResourceDefinition>({
  namespaced: false,
  hasStatus: true,
  hasGeneration: true,
  allowUnconditionalUpdate: false,
  defaults: (crd, old) => (crd.spec && crd.spec === old?.spec ? crd : withSpecDefaults(crd)),
  prepareForCreate: withStorageVersionRecorded,
  prepareForUpdate: withStorageVersionRecorded,
  validate(crd, errors) {
    const { name } = crd.metadata
    if (name && name !== `${crd.spec.names.plural ?? ''}.${crd.spec.group ?? ''}`) {
      const detail = `must be spec.names.plural+"."+spec.group`
      errors.push(invalid(Path.of('metadata', 'name'), name, detail))
    }
    validateSpec(crd.spec, errors)
    validateStoredVersions(crd, errors)
    validateApproval(crd, undefined, errors)
  },
  validateUpdate(next, old, errors) {
    if (next.spec !== old.spec) validateSpec(next.spec, errors)
    validateImmutableFields(next, old, errors)
    validateStoredVersions(next, errors)
    validateApproval(next, old, errors)
  },
  validateStatusUpdate({ status }, _, errors) {
    validateNameSyntax(status?.acceptedNames ?? {}, Path.of('status', 'acceptedNames'), errors)
  },
})

export const crdStrategy: KindStrategy<CustomResourceDefinition> = {
  ...base,
  validate: (crd) => allowAnyFinalizer(base.validate(crd)),
  validateUpdate: (next, old) => allowAnyFinalizer(base.validateUpdate(next, old)),
  validateStatusUpdate: (next, old) => allowAnyFinalizer(base.validateStatusUpdate(next, old)),
}

/** Warns of the formats that a write adds to a CRD's schemas, and that the API server ignores. */
export function formatWarnings(
  crd: CustomResourceDefinition,
  old: CustomResourceDefinition | undefined,
): string[] {
  if (crd.spec === old?.spec) return []
  const ignoredFormats = (definition: CustomResourceDefinition | undefined) =>
    (definition?.spec.versions ?? [])
      .flatMap(({ schema }) => allSchemas(schema?.openAPIV3Schema ?? {}))
      .filter(({ type = 'string' }) => ['string', 'integer', 'number'].includes(type))
      .flatMap((schema) => (schema.format && !supportedFormat(schema) ? [schema.format] : []))
  const before = new Set(ignoredFormats(old))
  const added = ignoredFormats(crd).filter((format) => !before.has(format))
  return added.map((format) => `unrecognized format ${goQuote(format)}`)
}

function withSpecDefaults(crd: CustomResourceDefinition): CustomResourceDefinition {
  let spec = crd.spec ?? ({} as CustomResourceDefinitionSpec)
  const names = spec.names ?? ({} as CustomResourceDefinitionNames)
  const { kind } = names
  const derived = kind ? { singular: kind.toLowerCase(), listKind: `${kind}List` } : {}
  spec = put(spec, 'names', fillEmpty(names, derived))
  spec = put(spec, 'conversion', withConversionDefaults(spec.conversion))
  spec = mapField(spec, 'versions', decodeNestedSchemas)
  return put(crd, 'spec', spec)
}

/** Adds the storage version to `status.storedVersions`. Only a write to the status removes one. */
function withStorageVersionRecorded(crd: CustomResourceDefinition): CustomResourceDefinition {
  const storage = crd.spec.versions?.find((version) => version.storage)?.name
  const before = crd.status?.storedVersions ?? []
  if (storage === undefined || before.includes(storage)) return crd
  return { ...crd, status: { ...crd.status, storedVersions: [...before, storage] } }
}

function validateSpec(spec: CustomResourceDefinitionSpec, errors: FieldError[]): void {
  const { group = '', scope, versions = [], names } = spec
  validateGroup(group, errors)
  checkOneOf(scope, SCOPES, SPEC.child('scope'), errors)
  validateVersions(versions, errors)
  for (const field of ['plural', 'singular', 'kind', 'listKind'] as const) {
    if (!names[field]) errors.push(required(NAMES.child(field)))
  }
  validateNameSyntax(names, NAMES, errors)
  validateSharedFields(versions, errors)
  if (spec.conversion) validateConversion(spec.conversion, errors)
  if (!spec.preserveUnknownFields) return
  const detail =
    'cannot set to true, set x-kubernetes-preserve-unknown-fields to true in spec.versions[*].schema instead'
  errors.push(invalid(SPEC.child('preserveUnknownFields'), true, detail))
}

function validateGroup(group: string, errors: FieldError[]): void {
  const at = SPEC.child('group')
  const messages = isDNS1123Subdomain(group)
  if (group === '') errors.push(required(at))
  else if (messages.length > 0) errors.push(invalid(at, group, messages.join(',')))
  else if (!group.includes('.')) {
    errors.push(invalid(at, group, 'should be a domain with at least one dot'))
  }
}

function validateNameSyntax(
  names: Partial<CustomResourceDefinitionNames>,
  path: Path,
  errors: FieldError[],
): void {
  const { plural, singular, kind, listKind, shortNames = [], categories = [] } = names
  const checkLabel = (value: string, at: Path): void => {
    const messages = isDNS1035Label(value)
    if (messages.length > 0) errors.push(invalid(at, value, messages.join(',')))
  }
  if (plural) checkLabel(plural, path.child('plural'))
  if (singular) checkLabel(singular, path.child('singular'))
  if (kind) errors.push(...kindErrors(kind, `${path}.kind`))
  if (listKind) errors.push(...kindErrors(listKind, `${path}.listKind`))
  for (const [i, name] of shortNames.entries()) checkLabel(name, path.child('shortNames').index(i))
  if (kind && kind === listKind) {
    errors.push(invalid(path.child('listKind'), listKind, 'kind and listKind may not be the same'))
  }
  for (const [i, name] of categories.entries()) checkLabel(name, path.child('categories').index(i))
}

/** The scope and the kind are part of the stored objects, so they are fixed once those can exist. */
function validateImmutableFields(
  { spec }: CustomResourceDefinition,
  old: CustomResourceDefinition,
  errors: FieldError[],
): void {
  const check = (value: string | undefined, before: string, path: Path) => {
    if (value !== before) errors.push(invalid(path, value ?? '', FIELD_IMMUTABLE))
  }
  if (hasCondition(old, 'Established')) {
    check(spec.scope, old.spec.scope, SPEC.child('scope'))
    check(spec.names.kind, old.spec.names.kind, NAMES.child('kind'))
  }
  check(spec.group, old.spec.group, SPEC.child('group'))
  check(spec.names.plural, old.spec.names.plural, NAMES.child('plural'))
}

function validateStoredVersions(crd: CustomResourceDefinition, errors: FieldError[]): void {
  const at = Path.of('status', 'storedVersions')
  const { versions = [] } = crd.spec
  const stored = crd.status?.storedVersions
  if (!stored?.length) {
    errors.push(invalid(at, stored, 'must have at least one stored version'))
    return
  }
  for (const { name, storage } of versions) {
    if (!storage || stored.includes(name)) continue
    errors.push(invalid(at, stored, `must have the storage version ${name}`))
  }
  for (const [i, name] of stored.entries()) {
    if (versions.some((version) => version.name === name)) continue
    const detail = `missing from spec.versions; ${name} was previously a storage version, and must remain in spec.versions until a storage migration ensures no data remains persisted in ${name} and removes ${name} from status.storedVersions`
    errors.push(invalid(at.index(i), name, detail))
  }
}

function validateApproval(
  crd: CustomResourceDefinition,
  old: CustomResourceDefinition | undefined,
  errors: FieldError[],
): void {
  const approval = approvalOf(crd)
  if (!approval || (old && approvalOf(old)?.reason === approval.reason)) return
  const at = Path.of('metadata', 'annotations').key(approvalAnnotation)
  if (approval.reason === 'MissingAnnotation') errors.push(required(at, approval.message))
  if (approval.reason !== 'InvalidAnnotation') return
  errors.push(invalid(at, crd.metadata.annotations?.[approvalAnnotation], approval.message))
}
