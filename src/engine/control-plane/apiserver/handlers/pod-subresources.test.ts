import { expect, it } from 'vitest'
import {
  type ApiFixture,
  apiFixture,
  createServiceAccount,
} from '../../../../testing/fixtures/api-fixture'
import type { Pod } from '../../../api/generated/core-v1'
import type { ApiRequest } from '../../../client/request'

const pods = '/api/v1/namespaces/default/pods'
const contentType = 'application/strategic-merge-patch+json'

function send(api: ApiFixture, request: ApiRequest): { status: number; body: Pod & Error } {
  const { status, body } = api.runTask(api.client.send(request))
  return { status, body: body as unknown as Pod & Error }
}

function withPod(resources: object): ApiFixture {
  const api = apiFixture()
  createServiceAccount(api)
  const containers = [{ name: 'c', image: 'nginx', resources }]
  const body = { metadata: { name: 'a' }, spec: { containers } }
  expect(send(api, { method: 'POST', path: pods, body }).status).toBe(201)
  return api
}

const patch = (subresource: string, body: object): ApiRequest => ({
  method: 'PATCH',
  path: `${pods}/a/${subresource}`,
  contentType,
  body: JSON.stringify(body),
})

it('adds ephemeral containers, and rejects changes to existing ones', () => {
  const api = withPod({})
  const add = (name: string, image: string) => {
    const spec = { ephemeralContainers: [{ name, image }], hostname: 'ignored' }
    return send(api, patch('ephemeralcontainers', { spec }))
  }
  const { status, body } = add('debug', 'busybox')
  expect([status, body.metadata.generation, body.spec.hostname]).toEqual([200, 2, undefined])
  expect(body.spec.ephemeralContainers).toMatchObject([{ name: 'debug', image: 'busybox' }])
  expect(add('debug', 'alpine').body.message).toContain(
    'existing ephemeral containers "debug" may not be changed',
  )
  expect(add('c', 'busybox').body.message).toContain('Duplicate value: "c"')
  expect(add('other', 'busybox').body.spec.ephemeralContainers).toHaveLength(2)
})

it('resizes cpu and memory, and rejects other resources, removed requests and nodes without resize support', () => {
  const api = withPod({ requests: { cpu: '100m' } })
  const resize = (resources: object) =>
    send(api, patch('resize', { spec: { containers: [{ name: 'c', resources }] } }))
  const { status, body } = resize({ requests: { cpu: '200m' } })
  expect([status, body.metadata.generation]).toEqual([200, 2])
  expect(body.spec.containers[0]?.resources).toEqual({ requests: { cpu: '200m' } })
  expect(resize({ requests: { cpu: null } }).body.message).toContain(
    'resource requests cannot be removed',
  )
  expect(resize({ requests: { 'ephemeral-storage': '1Gi' } }).body.message).toContain(
    'only cpu and memory resources are mutable',
  )
  const running = {
    name: 'c',
    ready: true,
    restartCount: 0,
    image: 'nginx',
    imageID: '',
    state: {},
  }
  const containerStatuses = [{ ...running, state: { running: {} } }]
  expect(send(api, patch('status', { status: { containerStatuses } })).status).toBe(200)
  expect(resize({ requests: { cpu: '300m' } }).body.message).toContain(
    'Pod running on node without support for resize',
  )
})
