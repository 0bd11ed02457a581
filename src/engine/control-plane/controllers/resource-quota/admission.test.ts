import { expect, it } from 'vitest'
import {
  type ControllerFixture,
  controllerFixture,
} from '../../../../testing/fixtures/controller-fixture'
import { DEPLOYMENTS, LIMITRANGES, PODS, RESOURCEQUOTAS, SERVICES } from '../../../api/resources'
import { seconds } from '../../../sim/time'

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

it('checks a resize, and an update that moves a pod into another scope', () => {
  const c = controllerFixture('all', 0)
  c.create(LIMITRANGES, 'l', { limits: [{ type: 'Pod', min: { cpu: '100m' } }] })
  c.create(RESOURCEQUOTAS, 'jobs', { hard: { cpu: '300m' }, scopes: ['Terminating'] })
  c.create(RESOURCEQUOTAS, 'q', { hard: { cpu: '500m' }, scopes: ['NotTerminating'] })
  c.until(() => used(c) !== undefined)
  const sized = (cpu: string) => ({
    containers: [{ ...containers[0], resources: { requests: { cpu } } }],
  })
  const errorOf = (spec: object, subresource?: string) => {
    const where = { namespace: 'default', name: 'p', subresource }
    const result = c.runTask(c.client.patch(PODS, where, 'strategic-merge', { spec }))
    c.advance(seconds(1))
    return result.ok ? undefined : result.error.message
  }
  c.create(PODS, 'p', sized('200m'))
  expect(errorOf(sized('900m'), 'resize')).toContain('q, requested: cpu=700m, used: cpu=200m')
  expect(errorOf(sized('50m'), 'resize')).toContain('minimum cpu usage per Pod is 100m')
  expect(errorOf(sized('400m'), 'resize')).toBeUndefined()
  expect(used(c)).toEqual({ cpu: '400m' })
  expect(errorOf({ activeDeadlineSeconds: 60 })).toContain('jobs, requested: cpu=400m')
  expect(errorOf(sized('300m'), 'resize')).toBeUndefined()
  expect(errorOf({ activeDeadlineSeconds: 60 })).toBeUndefined()
  expect(used(c)).toEqual({ cpu: '0' })
})
