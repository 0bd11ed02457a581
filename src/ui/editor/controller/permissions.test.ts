import { expect, it } from 'vitest'
import { resourceUses } from './permissions'

it.each([
  ["const A = 'po'; export const watches = { for: A, owns: [`cm`] }", 'list po, list cm'],
  ["const watches = { for: 'po' }; k8s.delete(watches.for, 'a')", 'list po, delete po'],
  ["// k8s.list('secrets')\nconst text = \"k8s.list('nodes')\"", ''],
  [
    "k8s.create(pod()); function pod() { return { kind: 'Pod', a: { kind: 'Node' } } }",
    'create Pod',
  ],
  [
    "const a = () => ({ apiVersion: 'batch/v1', kind: 'Job' }); k8s.create(a())",
    'create Job.batch',
  ],
  ["const a = await k8s.get('po', 'b'); k8s.updateStatus({ ...a })", 'list po, update po/status'],
  ["for (const a of (await k8s.list('po')).slice(1)) k8s.update(a)", 'list po, update po'],
  ["(await k8s.list('po')).map((a) => k8s.update(structuredClone(a)))", 'list po, update po'],
  ["const drop = (type) => k8s.delete(type, 'a'); drop('cm'); drop('po')", 'delete cm, delete po'],
  ['export function reconcile(key, api) { api.bind(pod, node) }', 'create pods/binding'],
  [
    "let a = b, b = a; k8s.create(a); k8s.list('sec' + 'rets'); k8s.constructor('po')",
    'create , list ',
  ],
  ["if (a {\n}\nk8s.patch('po', 'a', {})", 'patch po'],
])('%j needs %j', (script, expected) => {
  const uses = resourceUses(script).map(
    ({ verbs, name, subresource }) => `${verbs[0]} ${name}${subresource ? `/${subresource}` : ''}`,
  )
  expect(uses.join(', ')).toBe(expected)
})
