import { expect, it } from 'vitest'
import { type ApiFixture, apiFixture } from '../../../testing/fixtures/api-fixture'
import type { Lease } from '../../api/generated/coordination-v1'
import type { ComponentStatus } from '../../api/generated/core-v1'
import type { KubeObject, ResourceRef } from '../../api/object'
import { ENDPOINTS, ENDPOINTSLICES, LEASES, SERVICES } from '../../api/resources'
import type { ObjectList } from '../../client/api-client'
import { healthPorts } from '../../client/healthz'
import { minutes, seconds } from '../../sim/time'
import { serverIdentity } from './identity-lease'

const kubernetes = { namespace: 'default', name: 'kubernetes' }

function identityLeases(api: ApiFixture): readonly Lease[] {
  const listed = api.runTask(api.client.list<Lease>(LEASES, { namespace: 'kube-system' }))
  return listed.ok ? listed.value.items : []
}

it('P8 recreates the kubernetes Service and its endpoints after they are deleted', () => {
  const api = apiFixture()
  const resources: ResourceRef<KubeObject>[] = [SERVICES, ENDPOINTS, ENDPOINTSLICES]
  const found = () => resources.map((kind) => api.runTask(api.client.get(kind, kubernetes)).ok)
  expect(found()).toEqual([true, true, true])
  for (const kind of resources) api.runTask(api.client.delete(kind, kubernetes))
  expect(found()).toEqual([false, false, false])
  api.advance(seconds(11))
  expect(found()).toEqual([true, true, true])
})

it('P9 recreates a deleted flow schema within a minute', () => {
  const api = apiFixture()
  const path = '/apis/flowcontrol.apiserver.k8s.io/v1/flowschemas/exempt'
  const status = (method: 'GET' | 'DELETE') => api.runTask(api.client.send({ method, path })).status
  expect([status('DELETE'), status('GET')]).toEqual([200, 404])
  api.advance(minutes(1))
  expect(status('GET')).toBe(200)
})

it('computes the same server identity as upstream', () => {
  expect(serverIdentity('vm')).toBe('apiserver-wlv32tlttr4jl3gtroqexyxapa')
})

it('P13 every server renews its Lease while it runs, and deletes it on shutdown', () => {
  const api = apiFixture({ masters: 3 })
  api.until(() => identityLeases(api).length === 3, seconds(1))
  const [first] = identityLeases(api)
  expect(first?.spec.holderIdentity).toMatch(/^apiserver-[a-z2-7]{26}_[0-9a-f-]{36}$/)
  api.advance(seconds(11))
  const [later] = identityLeases(api)
  expect(later?.metadata.uid).toBe(first?.metadata.uid)
  const renewed = (lease: Lease | undefined) => Date.parse(String(lease?.spec.renewTime))
  expect(Math.round((renewed(later) - renewed(first)) / 1_000)).toBe(10)
  api.sim.inject('stop', () => api.masters[2]?.process('kube-apiserver')?.terminate())
  api.advance(seconds(3))
  expect(identityLeases(api)).toHaveLength(2)
})

it('P13 deletes a Lease that has not been renewed for an hour', () => {
  const api = apiFixture({ masters: 3 })
  api.until(() => identityLeases(api).length === 3, seconds(1))
  api.sim.inject('off', () => api.masters[2]?.powerOff('abrupt'))
  api.advance(minutes(30))
  expect(identityLeases(api)).toHaveLength(3)
  api.advance(minutes(95))
  expect(identityLeases(api)).toHaveLength(2)
})

it('probes the local components to serve componentstatuses', () => {
  const api = apiFixture()
  const health = () => {
    const path = '/api/v1/componentstatuses'
    const { body } = api.runTask(
      api.client.send<ObjectList<ComponentStatus>>({ method: 'GET', path }),
    )
    return (body as ObjectList<ComponentStatus>).items.map(({ metadata, conditions }) => {
      const [{ status, message } = { status: '', message: '' }] = conditions ?? []
      return `${metadata.name} ${status} ${message}`
    })
  }
  api.start(
    'kube-scheduler',
    ({ network }) => ({
      start: () =>
        network.listen(healthPorts.scheduler, {
          onCall: (_, reply) => reply({ status: 200, body: 'ok' }),
        }),
    }),
    'master-1',
  )
  expect(health()).toEqual([
    'scheduler True ok',
    'controller-manager False Get "https://127.0.0.1:10257/healthz": dial tcp 127.0.0.1:10257: connect: connection refused',
    'etcd-0 True ok',
  ])
  const response = api.runTask(
    api.client.send({ method: 'GET', path: '/api/v1/componentstatuses/nothing' }),
  )
  expect(response).toMatchObject({
    status: 404,
    body: { message: 'componentstatus "nothing" not found' },
  })
})
