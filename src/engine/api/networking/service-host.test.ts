import { expect, it } from 'vitest'
import { resolveServiceHost } from './service-host'

const services = ['shop/db', 'shop/shop', 'billing/db']

it.each([
  ['db', 'shop/db'],
  ['db.billing', 'billing/db'],
  ['db.shop', 'shop/db'],
  ['db.billing.svc', 'billing/db'],
  ['DB.billing.SVC.cluster.local.', 'billing/db'],
  ['db-0.db', 'shop/db'],
  ['leader.db', 'shop/db'],
  ['db-0.db.billing', 'billing/db'],
  ['db-0.db.billing.svc.cluster.local', 'billing/db'],
  ['db.other', undefined],
  ['db.shop.', undefined],
  ['db.example.com', undefined],
  ['db.svc.cluster.local', undefined],
  ['db-0.db.svc.cluster.local', undefined],
  ['a.db-0.db.shop', undefined],
])('resolves %s in the namespace shop to %s', (host, expected) => {
  const keys = resolveServiceHost(host, 'shop').map(({ namespace, name }) => `${namespace}/${name}`)
  expect(keys.find((key) => services.includes(key))).toBe(expected)
})
