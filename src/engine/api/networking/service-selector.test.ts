import { expect, it } from 'vitest'
import type { Service } from '../generated/core-v1'
import { serviceSelects, usesSelector } from './service-selector'

const labels = { app: 'web', tier: 'front' }

it.each([
  [{ selector: { app: 'web' } }, true, true],
  [{ selector: { app: 'web', tier: 'back' } }, true, false],
  [{ selector: { canary: '' } }, true, false],
  [{ selector: { app: 'web' }, type: 'ExternalName' }, false, false],
  [{ selector: {} }, false, false],
  [{}, false, false],
])('a Service with %j uses its selector: %s, and selects the pod: %s', (spec, uses, selects) => {
  const service = { metadata: { name: 'web', namespace: 'shop' }, spec } as Service
  expect(usesSelector(service)).toBe(uses)
  expect(serviceSelects(service, { namespace: 'shop', labels })).toBe(selects)
  expect(serviceSelects(service, { namespace: 'other', labels })).toBe(false)
  expect(serviceSelects(service, { namespace: 'shop' })).toBe(false)
})
