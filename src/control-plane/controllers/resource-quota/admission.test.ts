import { expect, it } from 'vitest'
import { DEPLOYMENTS, PODS, RESOURCEQUOTAS, SERVICES } from '../../../api/resources'
import { seconds } from '../../../sim/time'
import {
  type ControllerFixture,
  controllerFixture,
} from '../../../testing/fixtures/controller-fixture'

const containers = [{ name: 'c', image: 'sleep' }]
const used = (c: ControllerFixture) => c.get(RESOURCEQUOTAS, 'q').status?.used

it('rejects a pod that exceeds a quota, and reports the usage', () => {
  const c = controllerFixture()
  c.create(RESOURCEQUOTAS, 'q', { hard: { pods: '1' } })
  c.until(() => used(c) !== undefined)
  c.create(PODS, 'first', { containers })
  expect(used(c)).toEqual({ pods: '1' })
  expect(() => c.create(PODS, 'second', { containers })).toThrow(
    'pods "second" is forbidden: exceeded quota: q, requested: pods=1, used: pods=1, limited: pods=1',
  )
})

it('requires containers to specify the resources that a quota limits', () => {
  const c = controllerFixture()
  c.create(RESOURCEQUOTAS, 'q', { hard: { 'requests.cpu': '1', 'limits.memory': '1Gi' } })
  c.until(() => used(c) !== undefined)
  expect(() => c.create(PODS, 'p', { containers })).toThrow(
    'pods "p" is forbidden: failed quota: q: must specify limits.memory for: c; requests.cpu for: c',
  )
})

it('enforces a quota under concurrent creates, and on updates', () => {
  const c = controllerFixture()
  c.create(RESOURCEQUOTAS, 'q', { hard: { pods: '100', 'services.nodeports': '1' } })
  c.until(() => used(c) !== undefined)
  const labels = { app: 'x' }
  const template = { metadata: { labels }, spec: { containers } }
  c.create(DEPLOYMENTS, 'd', { replicas: 120, selector: { matchLabels: labels }, template })
  c.until(() => c.list(PODS).length === 100, seconds(60))
  c.advance(seconds(5))
  expect(c.list(PODS)).toHaveLength(100)
  expect(used(c)?.pods).toBe('100')
  c.create(SERVICES, 's', { ports: [{ port: 80 }] })
  c.patch(SERVICES, 's', { type: 'NodePort' })
  expect(used(c)?.['services.nodeports']).toBe('1')
  expect(() => c.create(SERVICES, 't', { type: 'NodePort', ports: [{ port: 80 }] })).toThrow(
    'exceeded quota: q, requested: services.nodeports=1, used: services.nodeports=1',
  )
})
