import { expect, it } from 'vitest'
import { distinctName, indexNames } from './distinct-names'

const at = (namespace: string, name: string) => ({ namespace, name })
const index = indexNames([
  at('default', 'web'),
  at('dev', 'web'),
  at('dev', 'db'),
  at('kube-system', 'db'),
])

it.each([
  ['default', 'web', 'web in default'],
  ['dev', 'web-0', 'web-0 in dev'],
  ['dev', 'db', 'db'],
  ['prod', 'db', 'db in prod'],
  ['', 'web', 'web'],
])('names %s/%s as "%s"', (namespace, name, text) => {
  expect(distinctName(at(namespace, name), index)).toBe(text)
})

it('leaves out only default if the other names are unknown', () => {
  expect([at('default', 'web'), at('dev', 'db')].map((one) => distinctName(one))).toEqual([
    'web',
    'db in dev',
  ])
})
