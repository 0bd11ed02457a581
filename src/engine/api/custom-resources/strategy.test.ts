import { describe, expect, it } from 'vitest'
import type { JSONSchemaProps } from '../generated/apiextensions-v1'
import { fieldErrorText } from '../machinery/field'
import type { KubeObject } from '../object'
import { customPrinter } from './columns'
import { withDefaults } from './defaulting'
import { hasFormat } from './formats'
import { prune } from './pruning'
import { customResourceStrategy } from './strategy'

const text = { type: 'string' }
const integer = { type: 'integer' }
const object = (properties: object, more = {}) =>
  ({ type: 'object', properties, ...more }) as JSONSchemaProps
const list = (items: object, more = {}) => ({ type: 'array', items, ...more })
const keyed = { 'x-kubernetes-list-type': 'map', 'x-kubernetes-list-map-keys': ['name'] }
const preserved = { 'x-kubernetes-preserve-unknown-fields': true }
const embedded = { type: 'object', 'x-kubernetes-embedded-resource': true, ...preserved }

const widget = (a: unknown) =>
  ({
    apiVersion: 'a.io/v1',
    kind: 'W',
    metadata: { name: 'w', resourceVersion: '1' },
    a,
  }) as KubeObject

/** The errors for the field `a`, on create or, with `old`, on update. */
function errorsOf(schema: object, value: unknown, old?: unknown): readonly string[] {
  const version = { apiVersion: 'a.io/v1', kind: 'W', namespaced: false, subresources: {} }
  const strategy = customResourceStrategy({ ...version, schema: object({ a: schema }) })
  const next = strategy.defaults(widget(value))
  const errors =
    old === undefined ? strategy.validate(next) : strategy.validateUpdate(next, widget(old))
  return errors.map(fieldErrorText)
}

describe('validation', () => {
  it.each([
    [integer, 'x', 'a: Invalid value: "string": a in body must be of type integer: "string"'],
    [
      { 'x-kubernetes-int-or-string': true },
      true,
      'a: Invalid value: "boolean": a in body must be of type integer,string: "boolean"',
    ],
    [
      list(text),
      [null],
      'a[0]: Invalid value: "null": a[0] in body must be of type string: "null"',
    ],
    [
      { ...text, minLength: 2 },
      'é',
      'a: Invalid value: "é": a in body should be at least 2 chars long',
    ],
    [{ ...text, maxLength: 2 }, 'abc', 'a: Too long: may not be more than 2 bytes'],
    [{ ...text, pattern: '^a' }, 'b', `a: Invalid value: "b": a in body should match '^a'`],
    [
      { ...text, format: 'date' },
      '2023-02-29',
      'a: Invalid value: "2023-02-29": a in body must be of type date: "2023-02-29"',
    ],
    [{ ...integer, multipleOf: 2 }, 3, 'a: Invalid value: 3: a in body should be a multiple of 2'],
    [
      { type: 'number', maximum: 2, exclusiveMaximum: true },
      2,
      'a: Invalid value: 2: a in body should be less than 2',
    ],
    [
      { ...integer, format: 'int32' },
      2 ** 31,
      '<nil>: Invalid value: "": Checked value must be of type integer with format int32 in a',
    ],
    [{ ...integer, enum: [1, 2] }, 3, 'a: Unsupported value: 3: supported values: "1", "2"'],
    [list(text, { maxItems: 1 }), ['a', 'b'], 'a: Too many: 2: must have at most 1 item'],
    [
      list(text, { 'x-kubernetes-list-type': 'set' }),
      ['a', 'a', 'a'],
      'a[1]: Duplicate value: "a"',
    ],
    [
      list(object({ name: text }), keyed),
      [{ name: 'a' }, { name: 'a' }],
      'a[1]: Duplicate value: {"name":"a"}',
    ],
    [object({}, { required: ['constructor'] }), {}, 'a.constructor: Required value'],
    [embedded, { apiVersion: 'v1' }, 'a.kind: Required value'],
    [
      { ...text, not: { enum: ['x'] } },
      'x',
      '<nil>: Invalid value: "": "a" must not validate the schema (not)',
    ],
    [
      object({}, { oneOf: [{}, {}] }),
      {},
      '<nil>: Invalid value: "": "a" must validate one and only one schema (oneOf). Found 2 valid alternatives',
    ],
  ])('rejects a value that violates %j', (schema, value, message) => {
    expect(errorsOf(schema, value)).toEqual([message])
  })

  it('ignores the errors of unchanged values in an update, except in unkeyed lists', () => {
    const item = object({ name: text, size: { ...integer, maximum: 1 } })
    const [large, small] = [
      { name: 'large', size: 2 },
      { name: 'small', size: 1 },
    ]
    expect(errorsOf(list(item, keyed), [small, { ...large }], [large])).toEqual([])
    expect(errorsOf(list(item, keyed), [{ ...large, size: 3 }], [large])).toHaveLength(1)
    expect(errorsOf(list(item), [{ ...large }], [large])).toEqual([])
    expect(errorsOf(list(item), [large, small], [large])).toHaveLength(1)
  })

  it('matches a pattern that would backtrack exponentially', () => {
    expect(errorsOf({ ...text, pattern: '^(a+)+$' }, `${'a'.repeat(5_000)}b`)).toHaveLength(1)
  })

  it('gives up when a schema multiplies the work', () => {
    const schema = list({ ...integer, anyOf: Array(2_000).fill({ minimum: 2 }) })
    expect(errorsOf(schema, Array(2_000).fill(1))).toEqual([expect.stringContaining('cost limit')])
  })

  it('rejects an object whose nested defaults grow exponentially', () => {
    let schema: object = text
    for (let depth = 0; depth < 12; depth++) {
      schema = list(object({ a: schema }), { default: Array(10).fill({}) })
    }
    expect(errorsOf(schema, [{}])).toEqual([
      expect.stringContaining("the schema's defaults would add"),
    ])
  })
})

it.each([
  ['uri', 'https://a/b', 'a'],
  ['email', 'A <a@b.c>', 'a b'],
  ['hostname', 'a.example.com', 'a_b'],
  ['ipv4', '10.0.0.1', '::1'],
  ['cidr', '10.0.0.0/8', '10.0.0.0/33'],
  ['mac', '00:11:22:33:44:55', '00:11'],
  ['uuid4', '9b1deb4d-3b7d-4bad-9bdd-2b0d7b3dcb6d', '9b1deb4d-3b7d-3bad-9bdd-2b0d7b3dcb6d'],
  ['isbn', '978-0321751041', '0321751044'],
  ['creditcard', '4111 1111 1111 1111', '4111 1111 1111 1112'],
  ['duration', '3 days', '5'],
  ['date-time', '2024-02-29T23:59:59.5+01:00', '2024-01-01T00:00:00'],
])('checks the format %s', (format, valid, invalid) => {
  expect([hasFormat(valid, format), hasFormat(invalid, format)]).toEqual([true, false])
})

it('prunes unknown fields and nulls, and reports the paths', () => {
  const schema = object({
    a: object({ gone: text, kept: { ...text, nullable: true }, free: preserved, inner: embedded }),
  })
  const inner = { kind: 'Pod', metadata: { name: 'p', labels: {}, extra: 1 }, spec: 1 }
  const a = { z: 1, b: 1, gone: null, kept: null, free: [{ x: null }], inner }
  expect(prune(schema, widget(a))).toEqual({
    value: widget({ kept: null, free: a.free, inner: { ...inner, metadata: { name: 'p' } } }),
    unknownFields: ['a.b', 'a.z', 'a.inner.metadata.extra'],
    error: undefined,
  })
})

it('applies defaults top down, and only below objects that exist', () => {
  const inner = { size: { ...integer, default: 1 } }
  const schema = object({
    a: object(inner, { default: {} }),
    b: object(inner),
    c: list(object(inner)),
  })
  expect(withDefaults(schema, { c: [{ size: null }, { size: 0 }] })).toEqual({
    a: { size: 1 },
    c: [{ size: 1 }, { size: 0 }],
  })
})

it('prints the first match of each column in its type', () => {
  const columns = [
    ['string', '.a'],
    ['integer', '.a[?(@.name=="x")].size'],
    ['boolean', '.a[0].size'],
    ['date', '.a[0].name'],
  ].map(([type = '', jsonPath = '']) => ({ name: type, type, jsonPath }))
  expect(customPrinter(columns).cells(widget([{ size: 2.5, name: 'x' }]), 0)).toEqual([
    'w',
    '[{"name":"x","size":2.5}]',
    2,
    null,
    '<invalid>',
  ])
})
