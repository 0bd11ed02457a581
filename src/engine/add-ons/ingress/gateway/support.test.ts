import { readFileSync } from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { sourceFilesAt } from '../../../../testing/rules/option-reads'
import type { Gateway } from '../../../api/generated/gateway-v1'
import { fieldGap, flagGap, unsimulatedFields } from './support'

interface Schema {
  readonly $ref?: string
  readonly items?: Schema
  readonly properties?: { readonly [name: string]: Schema }
}

const file = path.resolve(import.meta.dirname, '../../../api/data/schema.json')
const definitions: { readonly [id: string]: Schema } = JSON.parse(
  readFileSync(file, 'utf8'),
).definitions
const group = 'io.k8s.networking.gateway.v1.'
const code = sourceFilesAt('engine/add-ons/ingress/gateway')
  .filter((source) => !source.endsWith('support.ts'))
  .map((source) => readFileSync(source, 'utf8').replace(/^\s*(\/\/|\/?\*).*$/gm, ''))
const words = new Set(code.join('\n').match(/\w+/g))

/** Returns the outermost fields below `prefix` whose names don't occur in the controller's code. */
function unreadFields({ $ref, items, properties = {} }: Schema, prefix: string): string[] {
  const id = $ref?.split('/').at(-1)
  if (id) return id.startsWith(group) ? unreadFields(definitions[id]!, prefix) : []
  if (items) return unreadFields(items, `${prefix}[]`)
  return Object.entries(properties).flatMap(([name, schema]) =>
    words.has(name) ? unreadFields(schema, `${prefix}.${name}`) : [`${prefix}.${name}`],
  )
}

/** Fields that only describe an object, or whose other values validation refuses. */
const withoutEffect = ['spec.description', 'spec.listeners[].tls.mode']

it.each([
  'GatewayClass',
  'Gateway',
  'HTTPRoute',
  'GRPCRoute',
  'ReferenceGrant',
  'BackendTLSPolicy',
])('reads every field of a %s, or lists it as not simulated', (kind) => {
  const listed = [...(unsimulatedFields[kind] ?? []), ...withoutEffect]
  const unread = unreadFields(definitions[`${group}${kind}Spec`]!, 'spec')
  expect(unread.filter((field) => !listed.some((path) => field.startsWith(path)))).toEqual([])
})

it('has a notice for the fields that a Gateway sets', () => {
  const noticeFor = (spec: object) => fieldGap('Gateway', { spec } as Gateway)?.notice
  expect(noticeFor({ listeners: [{ tls: {} }, {}] })).toBeUndefined()
  expect(noticeFor({ listeners: [{}, { tls: { options: {} } }], tls: { frontend: {} } })).toBe(
    "Kubarium doesn't simulate spec.listeners[].tls.options and spec.tls.frontend, so they have no effect",
  )
})

it('has a notice for every flag except the address pool', () => {
  expect(flagGap(['--address-pool=10.0.0.0/28'])).toBeUndefined()
  expect(flagGap(['--address-pool', '10.0.0.0/28', '-v=4'])?.notice).toContain('simulate -v, so')
})
