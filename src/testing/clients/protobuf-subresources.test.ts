// Tests of the subresources and reviews that perform an action, called with protobuf bodies.
import { afterAll, beforeAll, expect, it, vi } from 'vitest'
import { encodeProtobuf, ProtobufClient } from './protobuf-client'
import type { JsonObject } from './samples'
import { type ServedTestCluster, serveCluster } from './served-cluster'

const core = '/api/v1/namespaces/default'
let cluster: ServedTestCluster
let client: ProtobufClient

const send = (method: string, path: string, object?: object) =>
  client.send({ method, path, ...(object ? { body: encodeProtobuf(object as JsonObject) } : {}) })

const container = { name: 'c', image: 'busybox', command: ['sleep', '9999'] }
const pod = (name: string, extraSpec: object = {}) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name },
  spec: { containers: [{ ...container, resources: { requests: { cpu: '10m' } } }], ...extraSpec },
})

beforeAll(async () => {
  cluster = await serveCluster({ workers: 1 })
  client = new ProtobufClient(cluster.port)
  expect(await send('POST', `${core}/pods`, pod('it'))).toMatchObject({ status: 201 })
  const isRunning = async () => {
    const { object } = await send('GET', `${core}/pods/it`)
    expect(object).toMatchObject({ status: { phase: 'Running' } })
  }
  await vi.waitFor(isRunning, { timeout: 30_000 })
})

afterAll(() => cluster.close())

it('requests a token and reviews it', async () => {
  const kind = { apiVersion: 'authentication.k8s.io/v1', kind: 'TokenRequest' }
  const path = `${core}/serviceaccounts/default/token`
  const issued = await send('POST', path, { ...kind, spec: { expirationSeconds: 3600 } })
  expect(issued).toMatchObject({ status: 201, object: { status: { token: expect.any(String) } } })
  const { token } = (issued.object as unknown as { status: { token: string } }).status
  const review = { apiVersion: 'authentication.k8s.io/v1', kind: 'TokenReview', spec: { token } }
  const reviewed = await send('POST', '/apis/authentication.k8s.io/v1/tokenreviews', review)
  const username = 'system:serviceaccount:default:default'
  expect(reviewed).toMatchObject({ status: 201, object: { status: { user: { username } } } })
})

it('resizes a pod and adds an ephemeral container', async () => {
  const spec = { containers: [{ ...container, resources: { requests: { cpu: '20m' } } }] }
  const updateSubresource = async (subresource: string, extraSpec: object) => {
    for (;;) {
      const { object } = await send('GET', `${core}/pods/it`)
      const changed = { ...object, spec: { ...(object.spec as object), ...extraSpec } }
      const response = await send('PUT', `${core}/pods/it/${subresource}`, changed)
      if (response.status !== 409) return response
    }
  }
  const { object } = await send('GET', `${core}/pods/it`)
  const [current] = (object.spec as unknown as { containers: object[] }).containers
  const resized = { containers: [{ ...current, resources: spec.containers[0]?.resources }] }
  expect(await updateSubresource('resize', resized)).toMatchObject({ status: 200 })
  const ephemeralContainers = [{ name: 'debug', image: 'busybox', command: ['sleep', '9'] }]
  const debugged = await updateSubresource('ephemeralcontainers', { ephemeralContainers })
  expect(debugged).toMatchObject({ status: 200, object: { spec: { ephemeralContainers } } })
})

it('binds, evicts and deletes pods', async () => {
  await send('POST', `${core}/pods`, pod('two', { schedulerName: 'nobody' }))
  const target = { apiVersion: 'v1', kind: 'Node', name: 'worker-1' }
  const binding = { apiVersion: 'v1', kind: 'Binding', metadata: { name: 'two' }, target }
  expect(await send('POST', `${core}/pods/two/binding`, binding)).toMatchObject({ status: 201 })
  const eviction = { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name: 'two' } }
  expect(await send('POST', `${core}/pods/two/eviction`, eviction)).toMatchObject({ status: 201 })
  const options = { apiVersion: 'v1', kind: 'DeleteOptions', gracePeriodSeconds: 0 }
  expect(await send('DELETE', `${core}/pods/it`, options)).toMatchObject({ status: 200 })
  expect(await send('GET', `${core}/pods/it`)).toMatchObject({ status: 404 })
})
