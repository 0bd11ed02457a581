import { expect, it } from 'vitest'
import { controllerFixture } from '../../../../testing/fixtures/controller-fixture'
import { CONFIGMAPS, PODS, RESOURCEQUOTAS } from '../../../api/resources'
import { resourceQuotaController } from './controller'

it("counts a namespace's usage, and lowers it when a pod is deleted", () => {
  const c = controllerFixture([resourceQuotaController])
  const resources = { requests: { cpu: '100m' } }
  const run = (name: string, image: string) =>
    c.create(PODS, name, { restartPolicy: 'Never', containers: [{ name: 'c', image, resources }] })
  run('a', 'sleep')
  run('b', 'sleep')
  c.create(CONFIGMAPS, 'c', {})
  const hard = { pods: '5', 'requests.cpu': '1', 'count/configmaps': '9' }
  c.create(RESOURCEQUOTAS, 'q', { hard })
  const used = () => c.get(RESOURCEQUOTAS, 'q').status?.used
  c.until(() => used() !== undefined)
  expect(c.get(RESOURCEQUOTAS, 'q').status).toEqual({
    hard,
    used: { pods: '2', 'requests.cpu': '200m', 'count/configmaps': '1' },
  })
  c.runTask(c.client.delete(PODS, { namespace: 'default', name: 'a' }))
  c.until(() => used()?.pods === '1')
  expect(used()?.['requests.cpu']).toBe('100m')
})
