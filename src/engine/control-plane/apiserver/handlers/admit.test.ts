import { expect, it } from 'vitest'
import { apiFixture } from '../../../../testing/fixtures/api-fixture'
import { podNodeSelector } from '../../../api/kinds/admission/plugins/pod-node-selector'
import { CONFIGMAPS, NAMESPACES, PODS, PRIORITYCLASSES, SERVICES } from '../../../api/resources'
import type { Result } from '../../../client/request'

const on = ['NamespaceAutoProvision', 'PodNodeSelector', 'DenyServiceExternalIPs']
const { client, runTask } = apiFixture({
  plugins: { on, off: ['ServiceAccount'], configured: [podNodeSelector(new Map())] },
})
const errorOf = (result: Result<unknown>) => (result.ok ? undefined : result.error.message)

it('AD5: NamespaceAutoProvision creates a missing namespace', () => {
  const metadata = { name: 'settings', namespace: 'new' }
  expect(errorOf(runTask(client.create(CONFIGMAPS, { metadata })))).toBeUndefined()
  expect(runTask(client.get(NAMESPACES, { name: 'new' }))).toMatchObject({
    value: { status: { phase: 'Active' } },
  })
})

it("AD5: PodNodeSelector adds the namespace's selector, and refuses a conflict", () => {
  const annotations = { 'scheduler.alpha.kubernetes.io/node-selector': 'env=test' }
  runTask(client.create(NAMESPACES, { metadata: { name: 'test', annotations } }))
  const create = (nodeSelector: object) => {
    const spec = { nodeSelector, containers: [{ name: 'c', image: 'nginx' }] }
    return runTask(
      client.create(PODS, { metadata: { generateName: 'a-', namespace: 'test' }, spec }),
    )
  }
  expect(create({ disk: 'ssd' })).toMatchObject({
    value: { spec: { nodeSelector: { disk: 'ssd', env: 'test' } } },
  })
  expect(errorOf(create({ env: 'production' }))).toBe(
    'pods "a-" is forbidden: pod node label selector conflicts with its namespace node label selector',
  )
})

it('AD5: DenyServiceExternalIPs refuses external IPs', () => {
  const spec = { ports: [{ port: 80 }], externalIPs: ['192.0.2.1'] }
  const service = { metadata: { name: 'web', namespace: 'default' }, spec }
  expect(errorOf(runTask(client.create(SERVICES, service)))).toBe(
    'services "web" is forbidden: Use of external IPs is denied by admission control',
  )
})

it('Priority allows only one default class', () => {
  const create = (name: string) =>
    runTask(client.create(PRIORITYCLASSES, { metadata: { name }, value: 1, globalDefault: true }))
  expect(create('first').ok).toBe(true)
  runTask(client.list(PRIORITYCLASSES, {}))
  expect(errorOf(create('second'))).toContain('PriorityClass first is already marked as default')
})
