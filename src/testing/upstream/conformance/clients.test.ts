import { beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { isReady } from '#engine/api/machinery/conditions'
import { ENDPOINTSLICES, PODS } from '#engine/api/resources'
import type { ConnectionFrame } from '#engine/client/connection'
import { minutes, seconds } from '#engine/sim/time'
import { agnhost, busybox, Suite } from './suite'

let s: Suite

beforeAll(() => {
  s = new Suite()
})

beforeEach(() => s.beginTest())

const post = (path: string, body: object) => s.send({ method: 'POST', path, body })
const merge = 'application/merge-patch+json'

describe('[sig-apps] CronJob', () => {
  const template = (command: readonly string[]) => ({
    spec: { restartPolicy: 'OnFailure', containers: [{ name: 'c', image: busybox, command }] },
  })
  const create = (spec: object) => {
    const jobTemplate = { spec: { template: template(['sleep', '300']) } }
    const body = {
      metadata: { name: 'it' },
      spec: { schedule: '*/1 * * * ?', jobTemplate, ...spec },
    }
    expect(post(`/apis/batch/v1/namespaces/${s.namespace}/cronjobs`, body).status).toBe(201)
  }
  const jobs = () =>
    (s.get(`/apis/batch/v1/namespaces/${s.namespace}/jobs`).body as { items: unknown[] }).items

  it('should not schedule jobs when suspended [Slow] [Conformance]', () => {
    create({ suspend: true })
    s.c.advance(minutes(5))
    expect(jobs()).toHaveLength(0)
  })

  it('should not schedule new jobs when ForbidConcurrent [Slow] [Conformance]', () => {
    create({ concurrencyPolicy: 'Forbid' })
    s.until('one Job exists', () => jobs().length === 1)
    s.c.advance(minutes(4))
    expect(jobs()).toHaveLength(1)
  })
})

it('[sig-scheduling] SchedulerPredicates [Serial] validates that there exists conflict between pods with same hostPort and protocol but one using 0.0.0.0 hostIP [Conformance]', () => {
  const create = (name: string, hostIP: string) => {
    const ports = [{ hostPort: 54_322, containerPort: 8080, protocol: 'TCP', hostIP }]
    const nodeSelector = { 'kubernetes.io/hostname': 'worker-1' }
    s.create(name, { nodeSelector, containers: [{ args: ['netexec'], ports }] })
  }
  create('pod4', '0.0.0.0')
  s.until('the first pod is ready', () => s.has('pod4') && isReady(s.pod('pod4')))
  create('pod5', '127.0.0.1')
  s.c.advance(minutes(5))
  expect(s.pod('pod5').spec.nodeName).toBeUndefined()
})

describe('[sig-cli] Kubectl', () => {
  it('logs logs should be able to retrieve and filter logs [Conformance]', () => {
    const args = ['logs-generator', '--log-lines-total', '100', '--run-duration', '20s']
    s.create('it', { restartPolicy: 'Never', containers: [{ args }] })
    s.until(
      'the pod has logged a line',
      () => s.has('it') && s.log('it').includes('/api/v1/namespaces/kube-system'),
    )
    expect(s.log('it', 'c', { tailLines: '1' }).match(/\n/g)).toHaveLength(1)
    expect(s.log('it', 'c', { limitBytes: '1' })).toHaveLength(1)
    const time = /^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d+Z I/
    expect(s.log('it', 'c', { tailLines: '1', timestamps: 'true' })).toMatch(time)
    s.c.advance(seconds(3))
    const lines = (sinceSeconds: string) => s.log('it', 'c', { sinceSeconds }).split('\n').length
    expect(lines('1')).toBeLessThan(lines('86400'))
  })

  const createController = (replicas: number) => {
    const labels = { name: 'update-demo', version: 'nautilus' }
    const image = 'registry.k8s.io/e2e-test-images/nautilus:1.8'
    const containers = [{ name: 'update-demo', image, ports: [{ containerPort: 80 }] }]
    const template = { metadata: { labels }, spec: { containers } }
    const body = { metadata: { name: 'it' }, spec: { replicas, selector: labels, template } }
    expect(post(s.path('replicationcontrollers'), body).status).toBe(201)
  }
  const waitForServingPods = (count: number) =>
    s.until(`${count} pods serve the image name`, () => {
      const pods = s.c.view(PODS).all.filter(({ metadata }) => metadata.namespace === s.namespace)
      const pages = pods.filter(isReady).map(({ metadata }) => {
        const { body } = s.get(s.path('pods', `${metadata.name}/proxy/data.json`))
        return JSON.stringify(body)
      })
      return (
        pods.length === count &&
        pages.filter((page) => page.includes('nautilus.jpg')).length === count
      )
    })

  it('client Update Demo should create and stop a replication controller [Conformance]', () => {
    createController(2)
    waitForServingPods(2)
    const query = { propagationPolicy: 'Background' }
    s.send({ method: 'DELETE', path: s.path('replicationcontrollers', 'it'), query })
    waitForServingPods(0)
  })

  it('client Update Demo should scale a replication controller [Conformance]', () => {
    createController(2)
    waitForServingPods(2)
    for (const replicas of [1, 2]) {
      s.patch('replicationcontrollers', 'it', { spec: { replicas } })
      waitForServingPods(replicas)
    }
  })

  it('client Kubectl expose should create services for rc [Conformance]', () => {
    const labels = { app: 'agnhost', role: 'primary' }
    const ports = [{ name: 'agnhost-server', containerPort: 6379 }]
    const containers = [{ name: 'agnhost-primary', image: agnhost, ports }]
    const template = { metadata: { labels }, spec: { containers } }
    const spec = { replicas: 1, selector: labels, template }
    expect(post(s.path('replicationcontrollers'), { metadata: { name: 'it' }, spec }).status).toBe(
      201,
    )
    const pod = () => s.c.view(PODS).all.find(({ metadata }) => metadata.namespace === s.namespace)
    s.until('the pod logs Paused', () => s.log(pod()?.metadata.name ?? 'none').includes('Paused'))
    for (const [name, port] of [
      ['rm2', 1234],
      ['rm3', 2345],
    ] as const) {
      s.apply('Service', name, { spec: { selector: labels, ports: [{ port, targetPort: 6379 }] } })
      const slices = () =>
        s.c.view(ENDPOINTSLICES).all.filter(({ metadata }) => metadata.name.startsWith(`${name}-`))
      s.until(`${name} has an EndpointSlice with the port`, () =>
        slices().some((slice) => slice.ports?.[0]?.port === 6379),
      )
    }
  })

  it('client Guestbook application should create and stop a working application [Conformance]', () => {
    const start = (app: string, replicas: number, args: readonly string[], port: number) => {
      const containers = [
        {
          name: 'c',
          image: agnhost,
          args: ['guestbook', ...args],
          ports: [{ containerPort: port }],
        },
      ]
      const template = { metadata: { labels: { app } }, spec: { containers } }
      s.apply('Service', app, { spec: { selector: { app }, ports: [{ port }] } })
      s.apply('Deployment', app, {
        spec: { replicas, selector: { matchLabels: { app } }, template },
      })
    }
    const getGuestbook = (query: string) =>
      s.get(`${s.path('services', 'frontend/proxy/guestbook')}?${query}`)
    start('agnhost-primary', 1, ['--http-port', '6379'], 6379)
    start('agnhost-replica', 2, ['--replicaof', 'agnhost-primary', '--http-port', '6379'], 6379)
    start('frontend', 3, ['--backend-port', '6379'], 80)
    const responseContains = (query: string, text: string) => () =>
      JSON.stringify(getGuestbook(query).body).includes(text)
    s.until('the guestbook responds', responseContains('cmd=get&key=messages', 'data'))
    s.until(
      'the entry is written',
      responseContains('cmd=set&key=messages&value=TestEntry', 'Updated'),
    )
    s.until('the entry is read back', responseContains('cmd=get&key=messages', 'TestEntry'))
  })
})

it('[sig-storage] PersistentVolumes CSI Conformance should run through the lifecycle of a PV and a PVC [Conformance]', () => {
  const volumes = '/api/v1/persistentvolumes'
  const common = { accessModes: ['ReadWriteOnce'], storageClassName: 'none' }
  const csi = { driver: 'e2e-driver-0', volumeHandle: 'e2e-volume-handle-0' }
  const pv = {
    ...common,
    capacity: { storage: '1Gi' },
    persistentVolumeReclaimPolicy: 'Retain',
    csi,
  }
  expect(post(volumes, { metadata: { name: 'pv' }, spec: pv }).status).toBe(201)
  const resources = { requests: { storage: '1Gi' } }
  const claims = s.path('persistentvolumeclaims')
  expect(post(claims, { metadata: { name: 'pvc' }, spec: { ...common, resources } }).status).toBe(
    201,
  )
  for (const path of [`${volumes}/pv`, `${claims}/pvc`]) {
    const body = { metadata: { labels: { patched: 'true' } } }
    expect(s.send({ method: 'PATCH', path, contentType: merge, body }).status).toBe(200)
  }
  for (const path of [`${claims}/pvc`, `${volumes}/pv`]) {
    expect(s.send({ method: 'DELETE', path }).status).toBe(200)
    s.until(`${path} is deleted`, () => s.get(path).status === 404)
  }
})

it('[sig-node] [DRA] CRUD Tests resource.k8s.io/v1 ResourceClaim [Conformance]', () => {
  const path = `/apis/resource.k8s.io/v1/namespaces/${s.namespace}/resourceclaims`
  const requests = [{ name: 'req-0', exactly: { deviceClassName: 'some-class' } }]
  const spec = { devices: { requests } }
  expect(post(path, { metadata: { name: 'it' }, spec }).status).toBe(201)
  const body = { metadata: { annotations: { patched: 'true' } } }
  const patched = s.send({ method: 'PATCH', path: `${path}/it`, contentType: merge, body })
  expect(patched.status).toBe(200)
  const head = { apiVersion: 'resource.k8s.io/v1', kind: 'ResourceClaim' }
  const applied = s.send({
    method: 'PATCH',
    path: `${path}/it`,
    contentType: 'application/apply-patch+yaml',
    query: { fieldManager: 'test', force: 'true' },
    body: { ...head, metadata: { name: 'it', labels: { applied: 'yes' } }, spec },
  })
  expect(applied).toMatchObject({ status: 200, body: { metadata: { labels: { applied: 'yes' } } } })
  const status = { status: { devices: [] } }
  const statusPatch = {
    method: 'PATCH',
    path: `${path}/it/status`,
    contentType: merge,
    body: status,
  } as const
  expect(s.send(statusPatch).status).toBe(200)
  expect(s.send({ method: 'DELETE', path }).status).toBe(200)
  expect((s.get(path).body as { items: unknown[] }).items).toHaveLength(0)
})

it('forwards a port to servers with line-based protocols', () => {
  const values = { BIND_PORT: '80', EXPECTED_CLIENT_DATA: 'abc', CHUNKS: '10', CHUNK_SIZE: '10' }
  const env = Object.entries({ ...values, CHUNK_INTERVAL: '100' }).map(([name, value]) => ({
    name,
    value,
  }))
  s.start('it', { containers: [{ args: ['port-forward-tester'], env }, { image: 'redis:7' }] })
  const forward = (port: number, ...parts: readonly string[]) => {
    const frames: ConnectionFrame[] = []
    s.c.inject('test.forward', () => {
      const request = { method: 'POST', path: s.path('pods', 'it/portforward') } as const
      const connection = s.c.cluster.outside.connect(request, (frame) => frames.push(frame))
      connection.send({ type: 'dial', channel: 1, port })
      for (const bytes of parts) connection.send({ type: 'bytes', channel: 1, bytes })
      connection.send({ type: 'end', channel: 1 })
    })
    s.until('the connection is closed', () => frames.some(({ type }) => type === 'end'))
    return frames.map((frame) => (frame.type === 'bytes' ? frame.bytes : '')).join('')
  }
  expect(forward(80, 'abc')).toBe('x'.repeat(100))
  expect(s.log('it', 'c')).toContain('Received expected client data')
  const set = '*3\r\n$3\r\nSET\r\n$1\r\na\r\n$3\r\nb\nc\r\n'
  expect(forward(6379, set.slice(0, 9), set.slice(9), 'GET a\r\n')).toBe('+OK\r\n$3\r\nb\nc\r\n')
  expect(forward(6379, '\0\0\0\x08')).toBe('')
})
