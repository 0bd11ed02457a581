import { expect, it } from 'vitest'
import { owningServiceKey } from './endpoint-slice'

it.each([
  [{ 'kubernetes.io/service-name': 'web' }, 'shop/web'],
  [{ app: 'web' }, 'shop/'],
])('finds the Service of a slice with the labels %j', (labels, key) => {
  expect(owningServiceKey({ metadata: { name: 'web-x', namespace: 'shop', labels } })).toBe(key)
})
