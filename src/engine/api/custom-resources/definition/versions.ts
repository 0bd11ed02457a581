// Validates a CRD's `spec.versions`: apiextensions-apiserver's
// `validateCustomResourceDefinitionVersion`. Upstream's internal type moves a field that is the
// same in all versions to `spec`, so its errors appear there, and only once.

import { withSortedKeys } from '../../../std/go-text'
import type {
  CustomResourceColumnDefinition,
  CustomResourceDefinitionVersion,
  CustomResourceSubresourceScale,
  JSONSchemaProps,
} from '../../generated/apiextensions-v1'
import { duplicate, type FieldError, invalid, Path, required, tooMany } from '../../machinery/field'
import { isDNS1035Label } from '../../machinery/names'
import { semanticEqual } from '../../machinery/semantic-equal'
import { fieldSchemaOf } from '../schema-parts'
import { nestedSchemaError } from './nested-schemas'
import { validateRootSchema } from './root-schema'

type Version = CustomResourceDefinitionVersion

const SPEC = Path.of('spec')
const VERSIONS = SPEC.child('versions')
const COLUMN_TYPES = ['boolean', 'date', 'integer', 'number', 'string']
const COLUMN_FORMATS = 'byte,date,date-time,double,float,int32,int64,password'.split(',')
const selectableFieldsMax = 8
const deprecationWarningLengthMax = 256

const sharableFields = [
  'schema',
  'subresources',
  'additionalPrinterColumns',
  'selectableFields',
] as const
type SharableField = (typeof sharableFields)[number]

const sharedFieldsOf = (versions: readonly Version[]): readonly SharableField[] =>
  sharableFields.filter((field) =>
    versions.every((version) => semanticEqual(version[field], versions[0]?.[field])),
  )

export function validateVersions(versions: readonly Version[], errors: FieldError[]): void {
  const shared = sharedFieldsOf(versions)
  const fields = sharableFields.filter((field) => !shared.includes(field))
  for (const [i, { schema }] of versions.entries()) {
    if (schema?.openAPIV3Schema) continue
    errors.push(required(VERSIONS.index(i).child('schema', 'openAPIV3Schema')))
  }
  for (const [i, version] of versions.entries()) {
    const path = VERSIONS.index(i)
    const { name = '' } = version
    const messages = isDNS1035Label(name)
    if (messages.length > 0) errors.push(invalid(path.child('name'), name, messages.join(',')))
    validateDeprecation(version, path.child('deprecationWarning'), errors)
    validateFields(version, { fields, path }, errors)
  }
  if (new Set(versions.map(({ name }) => name)).size < versions.length) {
    errors.push(invalid(VERSIONS, internalForm(versions), 'must contain unique version names'))
  }
  if (versions.filter(({ storage }) => storage).length === 1) return
  errors.push(
    invalid(
      VERSIONS,
      internalForm(versions),
      'must have exactly one version marked as storage version',
    ),
  )
}

/** The versions as errors print them: with Go's field names, and without the shared fields. */
function internalForm(versions: readonly Version[]): unknown {
  const shared = sharedFieldsOf(versions)
  const own = (version: Version, field: SharableField) => {
    const value = shared.includes(field) ? undefined : version[field]
    return value ? withSortedKeys(value) : null
  }
  const printed = versions.map((version) => ({
    Name: version.name ?? '',
    Served: version.served ?? false,
    Storage: version.storage ?? false,
    Deprecated: version.deprecated ?? false,
    DeprecationWarning: version.deprecationWarning ?? null,
    Schema: own(version, 'schema'),
    Subresources: own(version, 'subresources'),
    AdditionalPrinterColumns: own(version, 'additionalPrinterColumns'),
    SelectableFields: own(version, 'selectableFields'),
  }))
  return printed.length > 0 ? printed : null
}

export function validateSharedFields(versions: readonly Version[], errors: FieldError[]): void {
  const [first] = versions
  if (first) validateFields(first, { fields: sharedFieldsOf(versions), path: SPEC }, errors)
}

function validateFields(
  version: Version,
  { fields, path }: { readonly fields: readonly SharableField[]; readonly path: Path },
  errors: FieldError[],
): void {
  const { subresources, additionalPrinterColumns = [] } = version
  const schema = version.schema?.openAPIV3Schema
  if (schema && fields.includes('schema')) {
    const at = path.child(path === SPEC ? 'validation' : 'schema', 'openAPIV3Schema')
    const malformed = nestedSchemaError(schema)
    if (malformed !== undefined) errors.push(invalid(at, '', malformed))
    else validateRootSchema(schema, { path: at, hasStatus: !!subresources?.status }, errors)
  }
  if (subresources?.scale && fields.includes('subresources')) {
    validateScale(subresources.scale, path.child('subresources', 'scale'), errors)
  }
  if (fields.includes('additionalPrinterColumns')) {
    for (const [i, column] of additionalPrinterColumns.entries()) {
      validateColumn(column, path.child('additionalPrinterColumns').index(i), errors)
    }
  }
  if (fields.includes('selectableFields')) {
    validateSelectableFields(version, path.child('selectableFields'), errors)
  }
}

function validateDeprecation(version: Version, path: Path, errors: FieldError[]): void {
  const { deprecated, deprecationWarning: text } = version
  if (text === undefined) return
  const add = (detail: string) => errors.push(invalid(path, text, detail))
  const unprintable = text.search(/\p{C}/u)
  if (!deprecated) add('can only be set for deprecated versions')
  else if (text === '') add('must not be an empty string')
  else if (text.length > deprecationWarningLengthMax) {
    add(`must be <= ${deprecationWarningLengthMax} characters long`)
  } else if (unprintable >= 0) {
    const found = `non-printable character found at index ${unprintable}`
    add(`must only contain printable UTF-8 characters; ${found}`)
  }
}

const simplePathRule = 'must be a simple json path starting with .'

function validateScale(scale: CustomResourceSubresourceScale, path: Path, errors: FieldError[]) {
  const check = (field: keyof CustomResourceSubresourceScale, parents: readonly string[]) => {
    const [value, at] = [scale[field], path.child(field)]
    if (!value) errors.push(required(at))
    else if (!value.startsWith('.')) errors.push(invalid(at, value, simplePathRule))
    else if (!parents.some((parent) => value.startsWith(`${parent}.`))) {
      const where = parents.length > 1 ? `either ${parents.join(' or ')}` : parents[0]
      errors.push(invalid(at, value, `should be a json path under ${where}`))
    }
  }
  check('specReplicasPath', ['.spec'])
  check('statusReplicasPath', ['.status'])
  if (scale.labelSelectorPath) check('labelSelectorPath', ['.spec', '.status'])
}

function validateColumn(column: CustomResourceColumnDefinition, path: Path, errors: FieldError[]) {
  const { name, type, format, jsonPath } = column
  const oneOf = (values: readonly string[]) => `must be one of ${values.join(',')}`
  if (!name) errors.push(required(path.child('name')))
  if (!type) errors.push(required(path.child('type'), oneOf(COLUMN_TYPES)))
  else if (!COLUMN_TYPES.includes(type)) {
    errors.push(invalid(path.child('type'), type, oneOf(COLUMN_TYPES)))
  }
  if (format && !COLUMN_FORMATS.includes(format)) {
    errors.push(invalid(path.child('format'), format, oneOf(COLUMN_FORMATS)))
  }
  const at = path.child('JSONPath')
  if (!jsonPath) errors.push(required(at))
  else if (!jsonPath.startsWith('.')) errors.push(invalid(at, jsonPath, simplePathRule))
}

function validateSelectableFields(version: Version, path: Path, errors: FieldError[]): void {
  const seen = new Set<string>()
  for (const [i, { jsonPath }] of (version.selectableFields ?? []).entries()) {
    const at = path.index(i).child('jsonPath')
    const detail = jsonPath && selectableFieldError(jsonPath, version.schema?.openAPIV3Schema)
    if (!jsonPath) errors.push(required(at))
    else if (detail) errors.push(invalid(at, jsonPath, detail))
    else if (seen.has(jsonPath)) errors.push(duplicate(at, jsonPath))
    else seen.add(jsonPath)
  }
  if (seen.size > selectableFieldsMax) errors.push(tooMany(path, seen.size, selectableFieldsMax))
}

function selectableFieldError(jsonPath: string, root?: JSONSchemaProps): string | undefined {
  const [first, ...names] = jsonPath.split('.')
  const invalidPath = (reason: string) => `is an invalid path: ${reason}`
  if (jsonPath.includes('[')) return invalidPath('array notation is not allowed')
  if (first !== '') return invalidPath(`expected [ or . but got: ${first}`)
  const schema = names.reduce((parent, name) => parent && fieldSchemaOf(parent, name), root)
  if (!schema) return invalidPath('does not refer to a valid field')
  if (names[0] === 'metadata') return 'must not point to fields in metadata'
  if (['string', 'boolean', 'integer'].includes(schema.type ?? '')) return undefined
  return 'must point to a field of type string, boolean or integer. Enum string fields and strings with formats are allowed.'
}
