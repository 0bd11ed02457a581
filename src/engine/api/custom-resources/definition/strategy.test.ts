import { describe, expect, it } from 'vitest'
import type { CustomResourceDefinition } from '../../generated/apiextensions-v1'
import { fieldErrorText } from '../../machinery/field'
import { crdStrategy } from './strategy'

const stringSchema = { type: 'string' }
const intOrString = {
  anyOf: [{ type: 'integer' }, { type: 'string' }],
  'x-kubernetes-int-or-string': true,
}

/** Returns the validation errors of a CRD whose versions have these schemas. */
function errorsOf(...schemas: readonly object[]): readonly string[] {
  const definition = {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: 'crons.example.com' },
    spec: {
      group: 'example.com',
      scope: 'Namespaced',
      names: { plural: 'crons', kind: 'Cron' },
      versions: schemas.map((schema, i) => ({
        name: `v${i + 1}`,
        served: true,
        storage: i === 0,
        schema: { openAPIV3Schema: schema },
      })),
    },
  } as unknown as CustomResourceDefinition
  const { defaults, prepareForCreate, validate } = crdStrategy
  return validate(prepareForCreate(defaults(definition))).map(fieldErrorText)
}

function root(spec: object): object {
  return { type: 'object', properties: { spec } }
}

describe('CRD schema validation', () => {
  it.each([
    ['fields', { type: 'object', properties: { a: stringSchema, port: intOrString } }],
    ['maps', { type: 'object', additionalProperties: stringSchema }],
    ['free form', { 'x-kubernetes-preserve-unknown-fields': true }],
    [
      'keyed lists',
      {
        type: 'array',
        'x-kubernetes-list-type': 'map',
        'x-kubernetes-list-map-keys': ['name'],
        items: { type: 'object', required: ['name'], properties: { name: stringSchema } },
      },
    ],
    [
      'alternatives',
      {
        type: 'object',
        properties: { a: stringSchema },
        oneOf: [{ required: ['a'] }, { required: ['b'] }],
      },
    ],
  ])('accepts %s', (_, spec) => {
    expect(errorsOf(root(spec))).toEqual([])
  })

  it.each([
    [{}, '.type: Required value: must not be empty for specified object fields'],
    [
      { type: 'array', items: {} },
      '.items.type: Required value: must not be empty for specified array items',
    ],
    [{ type: 'array' }, '.items: Required value: must be specified'],
    [
      { type: 'text' },
      '.type: Unsupported value: "text": supported values: "array", "boolean", "integer", "number", "object", "string"',
    ],
    [
      { type: 'object', properties: { a: stringSchema }, additionalProperties: stringSchema },
      '.additionalProperties: Forbidden: additionalProperties and properties are mutual exclusive',
    ],
    [
      {
        type: 'object',
        properties: { a: stringSchema },
        anyOf: [{ properties: { a: stringSchema } }],
      },
      '.anyOf[0].properties[a].type: Forbidden: must be empty to be structural',
    ],
  ])('rejects %j', (spec, message) => {
    expect(errorsOf(root(spec))).toEqual([
      `spec.validation.openAPIV3Schema.properties[spec]${message}`,
    ])
  })

  it("rejects a field in the root's anyOf that is missing from properties", () => {
    const at = 'spec.validation.openAPIV3Schema'
    expect(errorsOf({ type: 'object', anyOf: [{ properties: { b: {} } }] })).toEqual([
      `${at}.properties[b]: Required value: because it is defined in ${at}.anyOf[0].properties[b]`,
    ])
  })

  it('reports errors per version unless all versions have the same schema', () => {
    const detail = 'type: Required value: must not be empty for specified object fields'
    expect(errorsOf(root({}), root({}))).toEqual([
      `spec.validation.openAPIV3Schema.properties[spec].${detail}`,
    ])
    expect(errorsOf(root(stringSchema), root({}))).toEqual([
      `spec.versions[1].schema.openAPIV3Schema.properties[spec].${detail}`,
    ])
  })
})
