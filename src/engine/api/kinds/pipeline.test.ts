import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import {
  type ClusterObjects,
  testAttributes,
  testContext,
  withoutWaiting,
} from '../../../testing/fixtures/admission-fixture'
import type { Deployment } from '../generated/apps-v1'
import type { Pod, Secret, Service } from '../generated/core-v1'
import type { RuntimeClass } from '../generated/node-v1'
import type { KubeObject, ResourceRef } from '../object'
import {
  CONFIGMAPS,
  DEPLOYMENTS,
  ENDPOINTSLICES,
  NAMESPACES,
  NODES,
  PODS,
  SECRETS,
  SERVICES,
} from '../resources'
import { admissionChain, type PluginOverrides } from './admission/all-plugins'
import type { ServiceAllocator } from './admission/service-allocation'
import { admitCreate, admitUpdate } from './pipeline'
import { imageTag } from './pod/image'

const NOW = '2026-01-01T00:00:00Z'

const runtimeClasses: { readonly [name: string]: RuntimeClass } = {
  plain: { metadata: { name: 'plain' }, handler: 'runc' },
  sandboxed: {
    metadata: { name: 'sandboxed' },
    handler: 'runsc',
    overhead: { podFixed: { memory: '64Mi' } },
    scheduling: {
      nodeSelector: { sandbox: 'yes' },
      tolerations: [
        { key: 'sandbox', operator: 'Exists' },
        { key: 'node.kubernetes.io/not-ready', operator: 'Exists' },
      ],
    },
  },
}

const account = { metadata: { name: 'default', namespace: 'default' } }
const highPriority = { metadata: { name: 'high' }, value: 1000, preemptionPolicy: 'Never' }
const objects: ClusterObjects = {
  namespaces: [{ metadata: { name: 'default' } }],
  serviceaccounts: [account],
  priorityclasses: [highPriority],
  runtimeclasses: Object.values(runtimeClasses),
}

function allocatorFor(resource: ResourceRef): ServiceAllocator | undefined {
  if (resource !== SERVICES) return undefined
  let port = 30_000
  return {
    families: ['IPv4'],
    clusterIP: (_, requested) => ({ ok: true, value: requested ?? '10.96.0.10' }),
    nodePort: (requested) =>
      requested === 80
        ? { ok: false, detail: 'provided port is not in the valid range' }
        : { ok: true, value: requested ?? port++ },
  }
}

interface Setup {
  readonly namespace?: string
  readonly subresource?: string
  readonly objects?: ClusterObjects
  readonly plugins?: PluginOverrides
  readonly randomInt?: () => number
}

function admitNew(resource: ResourceRef, body: unknown, setup: Setup = {}) {
  const { namespace, randomInt, plugins } = setup
  const attributes = testAttributes(resource, namespace ? { namespace } : {})
  const context = testContext({ ...objects, ...setup.objects }, randomInt && { randomInt })
  const phases = admissionChain(plugins).phasesFor(attributes)
  const write = { attributes, phases, body, allocator: allocatorFor(resource) }
  const nameSource = () => context.randomInt
  return withoutWaiting(admitCreate({ ...write, now: NOW, uid: 'uid-1', nameSource }, context))
}

function admitChange(resource: ResourceRef, change: [KubeObject, unknown], setup: Setup = {}) {
  const [oldObject, body] = change
  const { subresource = '', plugins } = setup
  const attributes = testAttributes(resource, { operation: 'UPDATE', subresource, oldObject })
  const phases = admissionChain(plugins).phasesFor(attributes)
  const write = {
    attributes,
    phases,
    body,
    now: '2026-01-01T00:00:00Z',
    allocator: allocatorFor(resource),
  }
  return withoutWaiting(admitUpdate(write, testContext(objects)))
}

function freeze<T>(value: T): T {
  if (value !== null && typeof value === 'object' && !Object.isFrozen(value)) {
    Object.freeze(value)
    for (const part of Object.values(value)) freeze(part)
  }
  return value
}

function create<T extends KubeObject>(resource: ResourceRef<T>, body: unknown): T {
  const result = admitNew(resource, body)
  if (!result.ok) throw new Error(result.status.message)
  const metadata = { ...result.object.metadata, resourceVersion: '7' }
  return freeze({ ...result.object, metadata }) as T
}

function rejectionOf(resource: ResourceRef, body: unknown, setup: Setup = {}) {
  const result = admitNew(resource, body, setup)
  return result.ok ? 'accepted' : `${result.status.code} ${result.status.message}`
}

function update<T extends KubeObject>(resource: ResourceRef<T>, old: T, body: unknown): T | string {
  const result = admitChange(resource, [old, body])
  return result.ok ? (result.object as T) : (result.status.message ?? '')
}

function updateStatus<T extends KubeObject>(resource: ResourceRef<T>, old: T, body: unknown) {
  const result = admitChange(resource, [old, body], { subresource: 'status' })
  return result.ok ? (result.object as T) : (result.status.message ?? '')
}

const podBody = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'web', labels: { app: 'web' } },
  spec: {
    initContainers: [{ name: 'init', image: 'busybox:1' }],
    containers: [
      {
        name: 'web',
        image: 'nginx',
        ports: [{ containerPort: 80 }],
        resources: { limits: { cpu: '500m' } },
        readinessProbe: { httpGet: { port: 80 } },
      },
    ],
    volumes: [{ name: 'data' }],
  },
}
const deploymentBody = {
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: 'web' },
  spec: {
    selector: { matchLabels: { app: 'web' } },
    template: { metadata: { labels: { app: 'web' } }, spec: podBody.spec },
  },
}
const serviceBody = {
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name: 'web' },
  spec: { type: 'NodePort', selector: { app: 'web' }, ports: [{ port: 80 }] },
}
const namespaceBody = { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'team' } }
const nodeBody = {
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { name: 'n1' },
  status: { capacity: { cpu: '4' } },
}
const sliceBody = {
  apiVersion: 'discovery.k8s.io/v1',
  kind: 'EndpointSlice',
  metadata: { name: 'web-1' },
  addressType: 'IPv4',
  endpoints: [{ addresses: ['10.1.2.3'] }],
  ports: [{ port: 80 }],
}
const secretBody = {
  apiVersion: 'v1',
  kind: 'Secret',
  metadata: { name: 's' },
  stringData: { key: 'wert €' },
}
const SAMPLES: readonly (readonly [ResourceRef, object])[] = [
  [PODS, podBody],
  [DEPLOYMENTS, deploymentBody],
  [SERVICES, serviceBody],
  [NAMESPACES, namespaceBody],
  [NODES, nodeBody],
  [ENDPOINTSLICES, sliceBody],
  [SECRETS, secretBody],
]

describe('create', () => {
  it('applies defaults and the mutating admission plugins to a pod', () => {
    const pod = create(PODS, podBody)
    expect(pod.spec).toMatchObject({
      serviceAccountName: 'default',
      serviceAccount: 'default',
      priority: 0,
      preemptionPolicy: 'PreemptLowerPriority',
      restartPolicy: 'Always',
      enableServiceLinks: true,
    })
    expect(pod.spec.tolerations?.map((item) => item.tolerationSeconds)).toEqual([300, 300])
    const token = pod.spec.volumes?.[1]
    expect(token?.name).toMatch(/^kube-api-access-[a-z0-9]{5}$/)
    for (const container of [...pod.spec.containers, ...(pod.spec.initContainers ?? [])]) {
      expect(container.volumeMounts?.at(-1)?.name).toBe(token?.name)
    }
    expect(pod.spec.containers[0]).toMatchObject({
      imagePullPolicy: 'Always',
      resources: { requests: { cpu: '500m' } },
      readinessProbe: { periodSeconds: 10, httpGet: { path: '/', scheme: 'HTTP' } },
    })
    expect(pod.status).toEqual({ phase: 'Pending', qosClass: 'Burstable' })
    expect(pod.metadata).toMatchObject({ uid: 'uid-1', generation: 1, creationTimestamp: NOW })
  })

  it.each([
    [
      'a missing service account',
      { serviceAccountName: 'ghost' },
      /^403 .*serviceaccount "ghost" not found$/,
    ],
    [
      'a missing priority class',
      { priorityClassName: 'low' },
      /^403 .*no PriorityClass with name low/,
    ],
    ['an explicit priority', { priority: 5 }, /^403 .*must not be provided in pod spec/],
    [
      'a missing runtime class',
      { runtimeClassName: 'gvisor' },
      /^403 .*pod rejected: RuntimeClass "gvisor" not found$/,
    ],
    [
      'overhead that its class does not define',
      { runtimeClassName: 'plain', overhead: { cpu: '1' } },
      /^403 .*Pod Overhead set without corresponding RuntimeClass defined Overhead$/,
    ],
    [
      'overhead that differs from its class',
      { runtimeClassName: 'sandboxed', overhead: { memory: '1Mi' } },
      /^403 .*Pod's Overhead doesn't match RuntimeClass's defined Overhead$/,
    ],
    [
      'a node selector that conflicts with its class',
      { runtimeClassName: 'sandboxed', nodeSelector: { sandbox: 'no' } },
      /^403 .*conflict: runtimeClass.scheduling.nodeSelector\[sandbox\] = yes; pod.spec.nodeSelector\[sandbox\] = no$/,
    ],
  ])('rejects a pod with %s', (_what, spec, message) => {
    expect(rejectionOf(PODS, { ...podBody, spec: { ...podBody.spec, ...spec } })).toMatch(message)
  })

  it('reports an error on the whole object when no single field causes it', () => {
    const data = { a: 'x'.repeat(1_048_577) }
    const body = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'large' }, data }
    expect(rejectionOf(CONFIGMAPS, body)).toMatch(
      /^422 .*is invalid: \[\]: Too long: may not be more than 1048576 bytes$/,
    )
  })

  it('gives a pod the overhead, node selector and tolerations of its RuntimeClass', () => {
    const spec = { ...podBody.spec, runtimeClassName: 'sandboxed', nodeSelector: { disk: 'ssd' } }
    const admitted = create(PODS, { ...podBody, spec }) as Pod
    expect(admitted.spec.overhead).toEqual({ memory: '64Mi' })
    expect(admitted.spec.nodeSelector).toEqual({ disk: 'ssd', sandbox: 'yes' })
    expect(admitted.spec.tolerations?.map(({ key, effect }) => [key, effect])).toEqual([
      ['node.kubernetes.io/unreachable', 'NoExecute'],
      ['sandbox', undefined],
      ['node.kubernetes.io/not-ready', undefined],
    ])
  })

  it('admits later pods of a template from the cache, with the same result', () => {
    const { spec } = podBody
    const admit = (body: object, setup?: Setup) => {
      const result = admitNew(PODS, body, setup)
      return result.ok ? (result.object as Pod) : result.status.message
    }
    const metadata = { generateName: 'web-', labels: { app: 'web' } }
    const first = admit(freeze({ kind: 'Pod', metadata, spec }))
    expect(admit(freeze({ kind: 'Pod', metadata, spec }))).toStrictEqual(first)
    const other = admit({ metadata, spec }, { randomInt: () => 3 }) as Pod
    expect(other.spec.volumes?.at(-1)?.name).toBe('kube-api-access-fffff')
    expect(other.spec.containers[0]?.volumeMounts?.at(-1)?.name).toBe('kube-api-access-fffff')
    expect(admit({ metadata: { name: 'web', labels: { app: '?' } }, spec })).toMatch(
      /^Pod "web" is invalid: metadata.labels: Invalid value: "\?"/,
    )
    expect(admit({ metadata, spec }, { namespace: 'gone' })).toBe('namespaces "gone" not found')
    const withPullSecrets = { ...account, imagePullSecrets: [{ name: 'registry' }] }
    const changed = { serviceaccounts: [withPullSecrets] }
    expect(admit({ metadata, spec }, { objects: changed })).toMatchObject({
      spec: { imagePullSecrets: [{ name: 'registry' }] },
    })
  })

  it('uses the template cache with NodeRestriction, and with a webhook for another resource', () => {
    const rules = [{ operations: ['*'], apiGroups: ['*'], apiVersions: ['*'], resources: ['jobs'] }]
    const configuration = { metadata: { name: 'jobs' }, webhooks: [{ rules }] }
    const setup = {
      plugins: { on: ['NodeRestriction'], off: [] },
      objects: { mutatingwebhookconfigurations: [configuration] },
    }
    const tolerations = () => {
      const result = admitNew(PODS, podBody, setup)
      return result.ok && (result.object as Pod).spec.tolerations
    }
    const first = tolerations()
    expect(first).toHaveLength(2)
    expect(tolerations()).toBe(first)
  })

  it('AD5: runs a disabled plugin neither on create nor on update', () => {
    const plugins = { on: [], off: ['DefaultTolerationSeconds'] }
    create(PODS, podBody)
    const created = admitNew(PODS, podBody, { plugins })
    const pod = (created.ok && created.object) as Pod
    const old = { ...pod, metadata: { ...pod.metadata, resourceVersion: '7' } }
    const spec = { ...old.spec, activeDeadlineSeconds: 60 }
    const updated = admitChange(PODS, [old, { ...old, spec }], { plugins })
    expect(updated.ok && (updated.object as Pod).spec).toEqual(spec)
    expect(spec.tolerations).toBeUndefined()
  })

  it('admits a DaemonSet pod the same way with and without the template cache', () => {
    const admit = (body: object) => {
      const result = admitNew(PODS, body)
      return result.ok ? JSON.stringify(result.object) : result.status.message
    }
    const withAffinity = (affinity: unknown) => ({
      metadata: { generateName: 'agent-', labels: { app: 'agent' } },
      spec: { ...podBody.spec, affinity },
    })
    const onNode = (...values: string[]) => {
      const matchFields = [{ key: 'metadata.name', operator: 'In', values }]
      const terms = { nodeSelectorTerms: [{ matchFields }] }
      return withAffinity({
        nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: terms },
      })
    }
    const labelSelector = { matchLabels: { app: 'agent' } }
    const affinityTerm = { topologyKey: 'zone', labelSelector, matchLabelKeys: ['app'] }
    const podAffinity = { requiredDuringSchedulingIgnoredDuringExecution: [affinityTerm] }
    const bodies = [
      onNode('a'),
      onNode('b'),
      onNode('a', 'b'),
      withAffinity({ podAffinity }),
      withAffinity({}),
      withAffinity(1),
    ]
    for (const body of bodies) expect(admit(body)).toBe(admit(structuredClone(body)))
    expect(admit(onNode('a', 'b'))).toMatch('must be only one value when `operator` is')
  })

  it('rejects a mismatched or nonexistent namespace', () => {
    const elsewhere = { ...podBody, metadata: { name: 'web', namespace: 'other' } }
    expect(rejectionOf(PODS, elsewhere)).toBe(
      '400 the namespace of the provided object does not match the namespace sent on the request',
    )
    expect(rejectionOf(PODS, podBody, { namespace: 'gone' })).toBe(
      '404 namespaces "gone" not found',
    )
  })

  it('allocates a cluster IP and node ports to a Service, and reports allocation errors', () => {
    const service = create(SERVICES, serviceBody)
    expect(service.spec).toMatchObject({
      clusterIP: '10.96.0.10',
      clusterIPs: ['10.96.0.10'],
      ipFamilies: ['IPv4'],
      ipFamilyPolicy: 'SingleStack',
    })
    expect(service.spec.ports?.[0]).toMatchObject({ targetPort: 80, nodePort: 30_000 })
    const outOfRange = {
      ...serviceBody,
      spec: { ...serviceBody.spec, ports: [{ port: 1, nodePort: 80 }] },
    }
    expect(rejectionOf(SERVICES, outOfRange)).toContain(
      'spec.ports[0].nodePort: Invalid value: 80: provided',
    )
  })

  it('generates names, encodes stringData and taints new nodes', () => {
    const { name: _, ...metadata } = podBody.metadata
    const pod = create(PODS, { ...podBody, metadata: { ...metadata, generateName: 'web-' } })
    expect(pod.metadata.name).toMatch(/^web-[bcdf-hj-np-tv-z2456789]{5}$/)
    expect(create(SECRETS, secretBody)).toMatchObject({
      type: 'Opaque',
      data: { key: 'd2VydCDigqw=' },
    })
    expect(create(NODES, nodeBody).spec.taints?.[0]?.key).toBe('node.kubernetes.io/not-ready')
  })

  it.each([
    ['nginx', 'latest'],
    ['nginx:1.27', '1.27'],
    ['localhost:5000/a/b', 'latest'],
    ['a@sha256:0123456789abcdef0123456789abcdef', ''],
    ['UPPER/case', 'latest'],
    ['upper/CASE', ''],
    [' ', ''],
  ])('parses the image tag of %j', (image, tag) => {
    expect(imageTag(image)).toBe(tag)
  })
})

describe('update', () => {
  it('increments the generation only when the spec changes (A8)', () => {
    const old = create(DEPLOYMENTS, deploymentBody)
    const scaled = update(DEPLOYMENTS, old, { ...old, spec: { ...old.spec, replicas: 3 } })
    expect((scaled as Deployment).metadata.generation).toBe(2)
    const labels = { ...old, metadata: { ...old.metadata, labels: { a: 'b' } } }
    expect((update(DEPLOYMENTS, old, labels) as Deployment).metadata.generation).toBe(1)
    const status = { ...old, status: { replicas: 9 } }
    expect(update(DEPLOYMENTS, old, status)).toBe(old)
    const spec = { ...old, spec: { ...old.spec, replicas: 7 }, status: { replicas: 2 } }
    const reported = updateStatus(DEPLOYMENTS, old, spec) as Deployment
    expect([reported.spec, reported.status]).toEqual([old.spec, { replicas: 2 }])
  })

  it('allows only the permitted pod updates', () => {
    const old = create(PODS, podBody)
    const [container] = old.spec.containers
    const image = { ...old.spec, containers: [{ ...container, image: 'nginx:2' }] }
    expect((update(PODS, old, { ...old, spec: image }) as Pod).spec.containers[0]?.image).toBe(
      'nginx:2',
    )
    const zero = { ...old.spec, containers: [{ ...container, stdin: false, workingDir: '' }] }
    expect(update(PODS, old, { ...old, spec: zero })).toEqual(old)
    const moved = update(PODS, old, { ...old, spec: { ...old.spec, hostname: 'h' } })
    expect(moved).toContain('spec: Forbidden: pod updates may not change fields other than')
    const tolerating = (body: object, ...keys: string[]) => {
      const tolerations = keys.map((key) => ({ key, operator: 'Exists', effect: 'NoSchedule' }))
      return { ...body, spec: { ...old.spec, tolerations } }
    }
    const tolerant = create(PODS, tolerating({ ...podBody, metadata: { name: 'web' } }, 'a'))
    const fewer = update(PODS, tolerant, tolerating(tolerant))
    expect(fewer).toContain('existing toleration can not be modified except its tolerationSeconds')
    const { priority: _, ...spec } = tolerating(tolerant, 'a', 'b').spec
    const extra = update(PODS, tolerant, { ...tolerant, spec }) as Pod
    const keys = extra.spec.tolerations?.map(({ key = '' }) => key.replace(/.*\//, ''))
    expect([keys, extra.spec.priority]).toEqual([['a', 'b', 'not-ready', 'unreachable'], 0])
    const running = { ...old, status: { ...old.status, phase: 'Running', qosClass: 'Guaranteed' } }
    expect((updateStatus(PODS, old, running) as Pod).status).toEqual({
      phase: 'Running',
      qosClass: 'Burstable',
    })
  })

  it('keeps the allocated values of a Service unless its new type does not need them', () => {
    const old = create(SERVICES, serviceBody)
    const bare = { ...serviceBody, spec: { ...serviceBody.spec, selector: { app: 'b' } } }
    expect((update(SERVICES, old, bare) as Service).spec).toEqual({
      ...old.spec,
      selector: { app: 'b' },
    })
    const clusterIPService = update(SERVICES, old, {
      ...old,
      spec: { ...old.spec, type: 'ClusterIP' },
    }) as Service
    expect([clusterIPService.spec.clusterIP, clusterIPService.spec.ports?.[0]?.nodePort]).toEqual([
      '10.96.0.10',
      undefined,
    ])
    const other = { ...old.spec, clusterIP: '10.96.0.9', clusterIPs: ['10.96.0.9'] }
    expect(update(SERVICES, old, { ...old, spec: other })).toContain('may not change once set')
  })

  it.each([
    [
      'a stale version',
      { resourceVersion: '6' },
      /^Operation cannot be fulfilled on secrets "s": the object has been modified/,
    ],
    ['another uid', { uid: 'uid-2' }, /Precondition failed: UID in precondition: uid-2/],
    [
      'another name',
      { name: 't' },
      /^the name of the object \(t\) does not match the name on the URL \(s\)$/,
    ],
    [
      'two controllers',
      {
        ownerReferences: [1, 2].map((n) => ({
          apiVersion: 'v1',
          kind: 'Pod',
          name: `p${n}`,
          uid: `${n}`,
          controller: true,
        })),
      },
      /Only one reference can have Controller set to true/,
    ],
    [
      'a bad finalizer',
      { finalizers: ['x'] },
      /name is neither a standard finalizer name nor is it fully qualified/,
    ],
  ])('rejects %s', (_what, metadata, message) => {
    const old = create(SECRETS, secretBody)
    expect(update(SECRETS, old, { ...old, metadata: { ...old.metadata, ...metadata } })).toMatch(
      message,
    )
  })

  it('never clears a deletion timestamp (A9)', () => {
    const old = create(SECRETS, secretBody)
    const deleting = freeze({
      ...old,
      metadata: { ...old.metadata, deletionTimestamp: NOW, finalizers: ['a/b'] },
    }) as Secret
    expect((update(SECRETS, deleting, old) as Secret).metadata.deletionTimestamp).toBe(NOW)
    const extra = { ...deleting, metadata: { ...deleting.metadata, finalizers: ['a/b', 'c/d'] } }
    expect(update(SECRETS, deleting, extra)).toContain('no new finalizers can be added')
  })
})

type Json = null | boolean | number | string | Json[] | { [key: string]: Json }

/**
 * Returns a copy of `body` with its `at`-th field (depth first) set to `value`, or deleted if
 * `value` is undefined.
 */
function withFieldReplaced(body: object, at: number, value: Json | undefined): object {
  const copy = JSON.parse(JSON.stringify(body)) as { [key: string]: Json }
  const fields: [{ [key: string]: Json }, string][] = []
  const visit = (node: Json) => {
    if (node === null || typeof node !== 'object') return
    for (const key of Object.keys(node)) {
      fields.push([node as { [key: string]: Json }, key])
      visit((node as { [key: string]: Json })[key]!)
    }
  }
  visit(copy)
  const [parent, key] = fields[at % fields.length]!
  if (value !== undefined) parent[key] = value
  else if (Array.isArray(parent)) parent.splice(Number(key), 1)
  else delete parent[key]
  return copy
}

describe('a randomly edited body', () => {
  const value = fc.constantFrom<Json | undefined>(
    undefined,
    null,
    '',
    0,
    -1,
    true,
    'x',
    {},
    [],
    [{}],
    [null],
    { a: 'b' },
  )
  const edits = fc.array(fc.tuple(fc.nat(500), value), { maxLength: 4 })

  it('never throws, and writing the stored object back changes nothing (A14, A16)', () => {
    fc.assert(
      fc.property(
        fc.constantFrom(...SAMPLES),
        edits,
        edits,
        ([resource, sample], first, second) => {
          const edit = (body: object, list: typeof first) =>
            list.reduce((current, [at, part]) => withFieldReplaced(current, at, part), body)
          const body = freeze(edit(sample, first))
          const result = admitNew(resource, body)
          if (!result.ok) return
          const old = freeze({
            ...result.object,
            metadata: { ...result.object.metadata, resourceVersion: '7' },
          })
          const copy = JSON.parse(JSON.stringify(old)) as unknown
          for (const subresource of ['', 'status']) {
            const again = admitChange(resource, [old, copy], { subresource })
            expect(again.ok && again.object === old).toBe(true)
            admitChange(resource, [old, freeze(edit(old, second))], { subresource })
          }
        },
      ),
      { numRuns: 400, seed: 7 },
    )
  })
})
