import fs from 'node:fs'
import { describe, expect, it } from 'vitest'
import type { ValidationRule } from '../../generated/apiextensions-v1'
import { fieldErrorText, Path } from '../../machinery/field'
import type { CelProgram } from '../program'
import type { CelSchema } from '../schema-types'
import { compileRules } from './compile-rules'
import { evaluateRules } from './object-rules'
import { validateSchemaRules } from './schema-rules'

const integer: CelSchema = { type: 'integer' }
const text = (maxLength?: number): CelSchema => ({
  type: 'string',
  ...(maxLength && { maxLength }),
})
const list = (items: CelSchema, maxItems?: number): CelSchema => ({
  type: 'array',
  items,
  ...(maxItems && { maxItems }),
})
const object = (properties: { [name: string]: CelSchema }): CelSchema => ({
  type: 'object',
  properties,
})
const named = (properties: { [name: string]: CelSchema }): CelSchema => ({
  ...object(properties),
  required: ['name'],
})
const ruled = (schema: CelSchema, ...rules: (ValidationRule | string)[]): CelSchema => ({
  ...schema,
  'x-kubernetes-validations': rules.map((rule) => (typeof rule === 'string' ? { rule } : rule)),
})

describe('when a CRD is written', () => {
  const errorsOf = (spec: CelSchema): string[] =>
    validateSchemaRules(object({ spec }), Path.root).map((error) =>
      fieldErrorText(error).replace(/^properties\[spec\]\.|x-kubernetes-validations/g, ''),
    )

  // Each line has a rule and its estimated cost in kube-apiserver v1.34.3.
  it('estimates the same costs as a real API server', () => {
    const self = object({
      i: integer,
      d: { type: 'number' },
      b: { type: 'boolean' },
      s: text(100),
      t: text(25),
      u: text(),
      e: { type: 'string', enum: ['a', 'longer-value-here'] },
      x: { 'x-kubernetes-int-or-string': true },
      dur: { type: 'string', format: 'duration' },
      ts: { type: 'string', format: 'date-time' },
      by: { ...text(64), format: 'byte' },
      l: list(text(30), 16),
      n: list(integer, 10),
      un: list(integer),
      m: { type: 'object', maxProperties: 8, additionalProperties: text(50) },
      o: list(named({ name: text(63), port: integer, tags: list(text(20), 4) }), 6),
      uo: list(named({ name: text(10) })),
      'a-b': integer,
      namespace: text(63),
    })
    const table = fs.readFileSync(new URL('../testdata/estimates.tsv', import.meta.url), 'utf8')
    const lines = table.trimEnd().split('\n')
    const { type, rules } = compileRules(
      ruled(self, ...lines.map((line) => line.split('\t')[0]!)),
      false,
    )
    const estimates = rules.map(
      ({ rule, program }) => `${rule.rule}\t${(program as CelProgram).estimateCost(type!)}`,
    )
    expect(estimates).toEqual(lines)
  })

  it('refuses a quadratic rule until the schema bounds its list', () => {
    const rule = 'self.all(a, self.exists_one(b, a == b))'
    expect(errorsOf(ruled(list(integer), rule))).toEqual([
      expect.stringMatching(
        /^\[0\]\.rule: Forbidden: estimated rule cost exceeds budget by factor of more than 100x/,
      ),
      expect.stringContaining('contributed to estimated rule cost total exceeding cost limit'),
      expect.stringContaining(
        'estimated rule cost total for entire OpenAPIv3 schema exceeds budget',
      ),
    ])
    expect(errorsOf(ruled(list(integer, 100), rule))).toEqual([])
  })

  const spec = object({ a: text(9) })
  it.each<[CelSchema, RegExp]>([
    [
      ruled(spec, 'self.b'),
      /^\[0\]\.rule: .*compilation failed: ERROR: <input>:1:5: undefined field 'b'/,
    ],
    [ruled(spec, 'self.a'), /cel expression must evaluate to a bool$/],
    [
      ruled(spec, { rule: 'true', messageExpression: '1' }),
      /messageExpression must evaluate to a string$/,
    ],
    [
      ruled(spec, { rule: 'true', fieldPath: '.b' }),
      /^\[0\]\.fieldPath: Invalid value: ".b": must be a valid path$/,
    ],
    [ruled(spec, { rule: 'true', reason: 'No' }), /^\[0\]\.reason: Unsupported value: "No"/],
    [
      ruled(spec, { rule: 'true', optionalOldSelf: true }),
      /may not be set if oldSelf is not used in rule$/,
    ],
    [ruled(spec, 'true ||\nfalse'), /message must be specified if rule contains line breaks$/],
    [
      list(ruled(integer, 'self == oldSelf'), 5),
      /uncorrelatable portion of the schema within properties\[spec\]$/,
    ],
    [
      ruled({ ...integer, default: 0 }, 'self > 0'),
      /^default: Invalid value: 0: failed rule: self > 0$/,
    ],
  ])('reports mistake %#', (schema, expected) => {
    expect(errorsOf(schema)).toEqual([expect.stringMatching(expected)])
  })
})

describe('when an object is written', () => {
  const errorsOf = (spec: CelSchema, value: unknown, old?: unknown): string[] => {
    const stored = old === undefined ? undefined : { spec: old }
    const { errors, warnings } = evaluateRules(object({ spec }), { spec: value }, stored)
    return [...errors.map(fieldErrorText), ...warnings.map((warning) => `Warning: ${warning}`)]
  }
  const set: CelSchema = { ...list(text()), 'x-kubernetes-list-type': 'set' }

  it.each<[CelSchema, string, unknown]>([
    [{ type: 'number' }, 'type(self) == double', 1],
    [{ 'x-kubernetes-int-or-string': true }, "type(self) == string && self == '5%'", '5%'],
    [{ type: 'string', format: 'duration' }, "self == duration('36h')", '1d12h'],
    [{ type: 'string', format: 'date' }, 'self.getDate() == 29', '2024-02-29'],
    [{ type: 'string', format: 'date-time' }, 'self.getHours() == 9', '2024-02-29T10:00:00+01:00'],
    [{ type: 'string', format: 'byte' }, "self == b'hi'", 'aGk='],
    [set, "self == ['a', 'b'] && size(self + ['a']) == 2", ['b', 'a']],
    [
      object({ 'a-b.c': integer, if: integer }),
      'self.a__dash__b__dot__c == self.__if__',
      { 'a-b.c': 1, if: 1 },
    ],
    [object({ a: { ...text(), nullable: true } }), '!has(self.a)', { a: null }],
    [
      { type: 'object', 'x-kubernetes-preserve-unknown-fields': true },
      '!has(dyn(self).a)',
      { a: 1 },
    ],
  ])('types values by their schema: %j', (schema, rule, value) => {
    expect(errorsOf(ruled(schema, rule), value)).toEqual([])
    expect(errorsOf(ruled(schema, `!(${rule})`), value)).toEqual([
      expect.stringContaining('failed rule'),
    ])
  })

  it('prints a scalar but not an object, with the message, reason and field of the rule', () => {
    const spec = ruled(
      object({
        a: ruled(integer, { rule: 'self > 1', messageExpression: "'got ' + string(self)" }),
        b: integer,
      }),
      { rule: 'has(self.b)', message: 'needs b' },
      { rule: 'has(self.b)', reason: 'FieldValueRequired', fieldPath: '.b' },
      'self.b > 0',
    )
    expect(errorsOf(spec, { a: 1 })).toEqual([
      'spec: Invalid value: needs b',
      'spec.b: Required value: failed rule: has(self.b)',
      'spec: Invalid value: "object": no such key: b evaluating rule: self.b > 0',
      'spec.a: Invalid value: 1: got 1',
    ])
  })

  it('runs a transition rule only with an old value, which a map list finds by key', () => {
    const ports: CelSchema = {
      ...list(named({ name: text(), port: ruled(integer, 'self == oldSelf') })),
      'x-kubernetes-list-type': 'map',
      'x-kubernetes-list-map-keys': ['name'],
    }
    const next = [
      { name: 'new', port: 1 },
      { name: 'b', port: 2 },
      { name: 'a', port: 3 },
    ]
    expect(errorsOf(ports, next)).toEqual([])
    expect(
      errorsOf(ports, next, [
        { name: 'a', port: 1 },
        { name: 'b', port: 2 },
      ]),
    ).toEqual(['spec[2].port: Invalid value: 3: failed rule: self == oldSelf'])
  })

  it('runs a rule with optionalOldSelf for a new object too', () => {
    const spec = ruled(integer, { rule: 'oldSelf.hasValue() || self == 0', optionalOldSelf: true })
    expect(errorsOf(spec, 1)).toHaveLength(1)
    expect(errorsOf(spec, 1, 0)).toEqual([])
  })

  it('only warns of a failing value that the update leaves as it was', () => {
    const spec = list(ruled(integer, 'self > 0'))
    const error = 'spec[0]: Invalid value: 0: failed rule: self > 0'
    expect(errorsOf(spec, [0], [0])).toEqual([`Warning: ${error}`])
    expect(errorsOf(spec, [0, 1], [0])).toEqual([error])
  })

  it('stops at the cost limit of a rule, and at the budget of the object', () => {
    const spec = list(ruled(text(), 'self.contains(self)'))
    expect(errorsOf(spec, ['a'.repeat(20_000), 'a'.repeat(20_000)])).toEqual([
      expect.stringMatching(
        /^spec\[0\].*no further validation rules will be run due to call cost exceeds limit/,
      ),
    ])
    expect(errorsOf(spec, Array(20).fill('a'.repeat(9000)))).toEqual([
      expect.stringMatching(/^spec\[12\].*validation failed due to running out of cost budget/),
    ])
  })
})
