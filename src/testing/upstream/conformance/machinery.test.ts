import { beforeAll, beforeEach, describe, expect, it } from 'vitest'
import type { Pod, ResourceQuota } from '#engine/api/generated/core-v1'
import { isReady } from '#engine/api/machinery/conditions'
import { PODS, RESOURCEQUOTAS } from '#engine/api/resources'
import { minutes, seconds } from '#engine/sim/time'
import { busybox, Suite } from './suite'

let s: Suite

beforeAll(() => {
  s = new Suite()
})

beforeEach(() => s.beginTest())

const post = (path: string, body: object) => s.send({ method: 'POST', path, body })
const containers = [{ name: 'c', image: 'registry.k8s.io/pause:3.10.1' }]

describe('[sig-api-machinery] ResourceQuota', () => {
  const hard = {
    pods: '5',
    services: '10',
    'services.nodeports': '1',
    'services.loadbalancers': '1',
    replicationcontrollers: '10',
    resourcequotas: '1',
    configmaps: '10',
    secrets: '10',

    cpu: '1',
    memory: '500Mi',
    'count/replicasets.apps': '5',
    'requests.ephemeral-storage': '50Gi',
  }
  const quota = (name = 'it') =>
    s.c.view(RESOURCEQUOTAS).get(`${s.namespace}/${name}`) as ResourceQuota
  const used = (resource: string, name = 'it') => quota(name)?.status?.used?.[resource]
  const create = (name = 'it', more: object = {}) => {
    s.apply('ResourceQuota', name, { spec: { hard, ...more } })
    s.until('the quota has a status', () => quota(name)?.status?.hard?.pods === '5')
  }

  it('should create a ResourceQuota and ensure its status is promptly calculated. [Conformance]', () => {
    create()
    expect(quota().status).toMatchObject({ hard, used: { pods: '0', resourcequotas: '1' } })
  })

  const template = { metadata: { labels: { a: 'b' } }, spec: { containers } }
  const kinds: readonly (readonly [string, string, string, object])[] = [
    ['configMap', 'configmaps', '/api/v1 configmaps', { data: { a: 'b' } }],
    ['secret', 'secrets', '/api/v1 secrets', { stringData: { a: 'b' } }],
    ['service', 'services', '/api/v1 services', { spec: { ports: [{ port: 80 }] } }],
    [
      'replication controller',
      'replicationcontrollers',
      '/api/v1 replicationcontrollers',
      { spec: { replicas: 0, selector: { a: 'b' }, template } },
    ],
    [
      'replica set',
      'count/replicasets.apps',
      '/apis/apps/v1 replicasets',
      { spec: { replicas: 0, selector: { matchLabels: { a: 'b' } }, template } },
    ],
  ]
  for (const [kindName, resource, rootAndPlural, fields] of kinds) {
    it(`should create a ResourceQuota and capture the life of a ${kindName}. [Conformance]`, () => {
      s.c.advance(seconds(2))
      create()
      const before = Number(used(resource))
      const [root, plural] = rootAndPlural.split(' ')
      const path = `${root}/namespaces/${s.namespace}/${plural}`
      expect(post(path, { metadata: { name: 'one' }, ...fields }).status).toBe(201)
      s.until('the quota usage rises', () => Number(used(resource)) === before + 1)
      s.send({ method: 'DELETE', path: `${path}/one` })
      s.until('the quota usage is released', () => Number(used(resource)) === before)
    })
  }

  const specWithRequests = (requests: object, more: object = {}) => ({
    containers: [{ ...containers[0], resources: { requests } }],
    ...more,
  })

  it('should create a ResourceQuota and capture the life of a pod. [Conformance]', () => {
    create()
    const requests = { cpu: '500m', memory: '252Mi', 'ephemeral-storage': '30Gi' }
    const path = s.path('pods')
    expect(post(path, { metadata: { name: 'one' }, spec: specWithRequests(requests) }).status).toBe(
      201,
    )
    s.until('the quota usage rises', () => used('cpu') === '500m' && used('memory') === '252Mi')
    const second = post(path, {
      metadata: { name: 'two' },
      spec: specWithRequests({ cpu: '600m', memory: '1Mi' }),
    })
    expect(second.status).toBe(403)
    s.send({ method: 'DELETE', path: s.path('pods', 'one'), query: { gracePeriodSeconds: '0' } })
    s.until('the quota usage is released', () => used('cpu') === '0' && used('pods') === '0')
  })

  it.each<[string, readonly string[], object, object]>([
    [
      'should verify ResourceQuota with best effort scope. [Conformance]',
      ['BestEffort', 'NotBestEffort'],
      {},
      specWithRequests({ cpu: '100m', memory: '10Mi' }),
    ],
    [
      'should verify ResourceQuota with terminating scopes. [Conformance]',
      ['NotTerminating', 'Terminating'],
      specWithRequests({ cpu: '100m', memory: '10Mi' }),
      specWithRequests({ cpu: '100m', memory: '10Mi' }, { activeDeadlineSeconds: 3600 }),
    ],
  ])('%s', (_, scopes, ...specs) => {
    for (const [i, scope] of scopes.entries())
      s.apply('ResourceQuota', `q${i}`, { spec: { hard: { pods: '5' }, scopes: [scope] } })
    s.until(
      'both quotas have a status',
      () => used('pods', 'q0') === '0' && used('pods', 'q1') === '0',
    )
    for (const [i, spec] of specs.entries()) {
      const body = { metadata: { name: 'one' }, spec: { containers, ...spec } }
      expect(post(s.path('pods'), body).status).toBe(201)
      s.until('the matching quota counts the pod', () => used('pods', `q${i}`) === '1')
      expect(used('pods', `q${1 - i}`)).toBe('0')
      s.send({ method: 'DELETE', path: s.path('pods', 'one'), query: { gracePeriodSeconds: '0' } })
      s.until('the quota usage is released', () => used('pods', `q${i}`) === '0')
    }
  })

  it('should apply changes to a resourcequota status [Conformance]', () => {
    create()
    const path = s.path('resourcequotas', 'it/status')
    const contentType = 'application/merge-patch+json'
    const body = { status: { hard: { cpu: '2' } } }
    expect(s.send({ method: 'PATCH', path, contentType, body })).toMatchObject({
      status: 200,
      body: { status: { hard: { cpu: '2' } } },
    })
    s.until('the controller restores the status', () => quota().status?.hard?.cpu === '1')
  })
})

it('[sig-apps] ReplicationController should surface a failure condition on a common issue like exceeded quota [Conformance]', () => {
  s.apply('ResourceQuota', 'it', { spec: { hard: { pods: '2' } } })
  s.c.advance(seconds(2))
  const template = { metadata: { labels: { a: 'b' } }, spec: { containers } }
  const path = s.path('replicationcontrollers')
  post(path, { metadata: { name: 'it' }, spec: { replicas: 3, selector: { a: 'b' }, template } })
  const conditions = () =>
    (s.get(`${path}/it`).body as { status: { conditions?: { type: string }[] } }).status.conditions
  s.until('the ReplicaFailure condition is set', () => conditions()?.[0]?.type === 'ReplicaFailure')
  s.patch('replicationcontrollers', 'it', { spec: { replicas: 2 } })
  s.until('the ReplicaFailure condition is removed', () => (conditions() ?? []).length === 0)
})

it('[sig-scheduling] LimitRange should create a LimitRange with defaults and ensure pod has those defaults applied. [Conformance]', () => {
  const amounts = (cpu: string, memory: string) => ({ cpu, memory, 'ephemeral-storage': '200Gi' })
  const limits = [
    {
      type: 'Container',
      min: amounts('50m', '100Mi'),
      max: amounts('500m', '500Mi'),
      default: amounts('500m', '500Mi'),
      defaultRequest: amounts('100m', '200Mi'),
    },
  ]
  post(s.path('limitranges'), { metadata: { name: 'it' }, spec: { limits } })
  s.c.advance(seconds(1))
  const path = s.path('pods')
  expect(post(path, { metadata: { name: 'one' }, spec: { containers } }).body).toMatchObject({
    spec: {
      containers: [
        { resources: { requests: amounts('100m', '200Mi'), limits: amounts('500m', '500Mi') } },
      ],
    },
  })
  const resources = { requests: { cpu: '10m', memory: '50Mi' } }
  const small = { containers: [{ ...containers[0], resources }] }
  expect(post(path, { metadata: { name: 'two' }, spec: small }).status).toBe(403)
})

describe('[sig-node] RuntimeClass', () => {
  const classes = '/apis/node.k8s.io/v1/runtimeclasses'
  const run = (runtimeClassName: string) =>
    post(s.path('pods'), { metadata: { name: 'it' }, spec: { runtimeClassName, containers } })

  it('should reject a Pod requesting a non-existent RuntimeClass [NodeConformance] [Conformance]', () => {
    expect(run('none').status).toBe(403)
  })

  it('should reject a Pod requesting a deleted RuntimeClass [NodeConformance] [Conformance]', () => {
    post(classes, { metadata: { name: 'gone' }, handler: 'runc' })
    s.send({ method: 'DELETE', path: `${classes}/gone` })
    s.until('the pod is rejected', () => run('gone').status === 403)
  })

  it('should schedule a Pod requesting a RuntimeClass and initialize its Overhead [NodeConformance] [Conformance]', () => {
    const overhead = { podFixed: { cpu: '10m', memory: '1Mi' } }
    post(classes, { metadata: { name: 'heavy' }, handler: 'runc', overhead })
    s.c.advance(seconds(1))
    expect(run('heavy').body).toMatchObject({ spec: { overhead: overhead.podFixed } })
    s.until('the pod is scheduled', () => s.has('it') && s.pod('it').spec.nodeName !== undefined)
  })
})

describe('[sig-auth] ServiceAccounts', () => {
  const tokenDirectory = '/var/run/secrets/kubernetes.io/serviceaccount'
  const review = (token: string) =>
    post('/apis/authentication.k8s.io/v1/tokenreviews', { spec: { token } }).body

  it('should create a serviceAccountToken and ensure a successful TokenReview [Conformance]', () => {
    const path = s.path('serviceaccounts', 'default/token')
    const { body } = post(path, { spec: { expirationSeconds: 3600 } })
    const { token } = (body as { status: { token: string } }).status
    expect(review(token)).toMatchObject({ status: { authenticated: true } })
  })

  it('should mount an API token into pods [Conformance]', () => {
    s.start('it', { containers: [{ image: busybox, command: ['sleep', '100000'] }] })
    const read = (name: string) => s.exec('it', ['cat', `${tokenDirectory}/${name}`]).stdout
    expect(read('namespace')).toBe(s.namespace)
    expect(read('ca.crt')).toContain('BEGIN CERTIFICATE')
    const username = `system:serviceaccount:${s.namespace}:default`
    expect(review(read('token'))).toMatchObject({ status: { user: { username } } })
  })

  it('should mount projected service account token [Conformance]', () => {
    const sources = [{ serviceAccountToken: { path: 'token', expirationSeconds: 3600 } }]
    const args = ['mounttest', '--file_content=/v/token']
    const output = s.run('it', {
      volumes: [{ name: 'v', projected: { sources } }],
      containers: [{ args, volumeMounts: [{ name: 'v', mountPath: '/v' }] }],
    })
    expect(output).toMatch(/^content of file "\/v\/token": [\w.-]+\n$/)
  })

  it('ServiceAccountIssuerDiscovery should support OIDC discovery of service account issuer [Conformance]', () => {
    const audience = 'oidc-discovery-test'
    const sources = [{ serviceAccountToken: { path: 'token', audience, expirationSeconds: 600 } }]
    const args = [
      'test-service-account-issuer-discovery',
      '--token-path',
      '/v/token',
      '--audience',
      audience,
    ]
    const output = s.run('it', {
      volumes: [{ name: 'v', projected: { sources } }],
      containers: [{ args, volumeMounts: [{ name: 'v', mountPath: '/v' }] }],
    })
    expect(output).toContain('OK: Validated signature on JWT')
  })
})

it('[sig-instrumentation] Events API should ensure that an event can be fetched, patched, deleted, and listed [Conformance]', () => {
  const path = `/apis/events.k8s.io/v1/namespaces/${s.namespace}/events`
  const regarding = { namespace: s.namespace }
  const head = { metadata: { name: 'it' }, eventTime: '2026-01-01T00:00:00.000000Z', regarding }
  const fields = {
    type: 'Normal',
    reason: 'test',
    action: 'Do',
    reportingController: 'test-controller',
  }
  const first = post(path, {
    ...head,
    ...fields,
    reportingInstance: 'test-node',
    note: 'This is it',
  })
  expect(first.status).toBe(201)
  const contentType = 'application/strategic-merge-patch+json'
  const series = { count: 2, lastObservedTime: '2026-01-01T00:00:01.000000Z' }
  const patched = s.send({ method: 'PATCH', path: `${path}/it`, contentType, body: { series } })
  const event = patched.body as Pod
  expect(event.metadata.generation).toBeUndefined()
  const body = { ...event, series: { ...series, count: 100 } }
  expect(s.send({ method: 'PUT', path: `${path}/it`, body })).toMatchObject({
    status: 200,
    body: { series: { count: 100 } },
  })
})

it('[sig-api-machinery] Servers with support for Table transformation should return a 406 for a backend which does not implement metadata [Conformance]', () => {
  const accept = 'application/json;as=Table;v=v1;g=meta.k8s.io'
  const path = '/apis/authorization.k8s.io/v1/selfsubjectaccessreviews'
  const spec = { resourceAttributes: { verb: 'get', resource: 'pods' } }
  expect(s.send({ method: 'POST', path, accept, body: { spec } }).status).toBe(406)
})

it('[sig-network] ServiceCIDR and IPAddress API should support IPAddress API operations [Conformance]', () => {
  const path = '/apis/networking.k8s.io/v1/ipaddresses'
  const parentRef = { resource: 'services', name: 'test', namespace: 'default' }
  for (const [name, family] of [
    ['192.168.6.6', 'ipv4'],
    ['2001:db8:1:2::3', 'ipv6'],
  ] as const) {
    const labels = { 'ipaddress.kubernetes.io/ip-family': family }
    expect(post(path, { metadata: { name, labels }, spec: { parentRef } }).status).toBe(201)
    const contentType = 'application/merge-patch+json'
    const body = { metadata: { annotations: { patched: 'true' } } }
    expect(s.send({ method: 'PATCH', path: `${path}/${name}`, contentType, body }).status).toBe(200)
    expect(s.send({ method: 'DELETE', path: `${path}/${name}` }).status).toBe(200)
  }
})

it('[sig-node] Pods Extended (pod generation) Pod Generation pod generation should start at 1 and increment per update [MinimumKubeletVersion:1.34] [Conformance]', () => {
  const spec = { containers: [{ image: busybox, command: ['sleep', '10000'] }] }
  const { metadata } = s.start('it', spec)
  expect(metadata.generation).toBe(1)
  const read = () => s.get(s.path('pods', 'it')).body as Pod
  const put = (change: (pod: Pod) => Pod) => {
    // Retry on a conflict: the kubelet may update the pod between the read and the write.
    for (;;) {
      const path = s.path('pods', 'it')
      const { status, body } = s.send({ method: 'PUT', path, body: change(read()) })
      if (status === 409) continue
      expect(status).toBe(200)
      return (body as Pod).metadata.generation
    }
  }
  const toleration = {
    key: 'foo-example',
    operator: 'Exists',
    effect: 'NoSchedule',
    tolerationSeconds: undefined,
  }
  // Like the upstream test, send only the new toleration. Admission adds the default ones back.
  expect(put((pod) => ({ ...pod, spec: { ...pod.spec, tolerations: [toleration] } }))).toBe(2)
  expect(put((pod) => ({ ...pod, spec: { ...pod.spec, activeDeadlineSeconds: 1000 } }))).toBe(3)
  expect(put((pod) => ({ ...pod, metadata: { ...pod.metadata, labels: { a: 'b' } } }))).toBe(3)
  s.until(
    'the kubelet observes the generation',
    () => s.c.view(PODS).get(`${s.namespace}/it`)?.status.observedGeneration === 3,
  )
})

it('[sig-api-machinery] Servers with support for API chunking should support continue listing from the last key if the original version has been compacted away, though the list is inconsistent [Slow] [Conformance]', () => {
  const template = { spec: { containers } }
  for (let i = 0; i < 60; i++) {
    const name = `template-${String(i).padStart(4, '0')}`
    expect(post(s.path('podtemplates'), { metadata: { name }, template }).status).toBe(201)
  }
  interface List {
    readonly items: readonly unknown[]
    readonly metadata: { readonly continue?: string; readonly remainingItemCount?: number }
  }
  const list = (token?: string) => {
    const query = { limit: '40', ...(token ? { continue: token } : {}) }
    return s.send({ method: 'GET', path: s.path('podtemplates'), query })
  }
  const { items, metadata } = list().body as List
  expect([items.length, metadata.remainingItemCount]).toEqual([40, 20])
  s.until('the continue token expires', () => list(metadata.continue).status === 410, minutes(15))
  const { metadata: expired } = list(metadata.continue).body as List
  const rest = list(expired.continue).body as List
  expect([rest.items.length, rest.metadata.continue ?? '']).toEqual([20, ''])
})

it('[sig-apps] Daemon set [Serial] should update pod when spec was updated and update strategy is RollingUpdate [Conformance]', () => {
  const labels = { 'daemonset-name': 'it' }
  const apps = `/apis/apps/v1/namespaces/${s.namespace}`
  const image = 'registry.k8s.io/e2e-test-images/httpd:2.4.38-4'
  const ports = [{ containerPort: 9376 }]
  const template = { metadata: { labels }, spec: { containers: [{ name: 'app', image, ports }] } }
  const selector = { matchLabels: labels }
  post(`${apps}/daemonsets`, { metadata: { name: 'it' }, spec: { selector, template } })
  const pods = () =>
    s.c
      .view(PODS)
      .all.filter(
        ({ metadata }) => metadata.namespace === s.namespace && !metadata.deletionTimestamp,
      )
  s.until('both pods are ready', () => pods().filter(isReady).length === 2)
  const revisions = () =>
    (s.get(`${apps}/controllerrevisions`).body as { items: { revision: number; data: object }[] })
      .items
  // The upstream test compares the revision's data byte by byte with Go's JSON encoding of the
  // template, which has sorted keys.
  const { spec } = s.get(`${apps}/daemonsets/it`).body as { spec: { template: object } }
  const patch = { spec: { template: { $patch: 'replace', ...spec.template } } }
  const sortKeys = (_: string, value: unknown) =>
    typeof value === 'object' && value !== null && !Array.isArray(value)
      ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
      : value
  expect(JSON.stringify(revisions()[0]?.data)).toBe(JSON.stringify(patch, sortKeys))
  const contentType = 'application/strategic-merge-patch+json'
  const next = { name: 'app', image: 'registry.k8s.io/e2e-test-images/agnhost:2.63.0' }
  const body = { spec: { template: { spec: { containers: [next] } } } }
  s.send({ method: 'PATCH', path: `${apps}/daemonsets/it`, contentType, body })
  s.until(
    'both pods are updated',
    () =>
      pods().filter((pod) => isReady(pod) && pod.spec.containers[0]?.image === next.image)
        .length === 2,
  )
  expect(
    revisions()
      .map(({ revision }) => revision)
      .sort(),
  ).toEqual([1, 2])
})

it('[sig-network] Service endpoints latency should not be very high [Conformance]', () => {
  const labels = { name: 'it' }
  s.start('it', { containers: [{}] }, { labels })
  for (let i = 0; i < 20; i++) {
    const name = `latency-${i}`
    const startedAt = s.c.now
    post(s.path('services'), {
      metadata: { name },
      spec: { ports: [{ port: 80 }], selector: labels },
    })
    const endpoints = () => s.get(s.path('endpoints', name)).body as { subsets?: unknown[] }
    s.until('the Service has endpoints', () => (endpoints().subsets ?? []).length > 0)
    expect(s.c.now - startedAt).toBeLessThan(seconds(20))
  }
})
