import { describe, expect, it } from 'vitest'
import type { Secret } from '../../api/generated/core-v1'
import type { KubeObject } from '../../api/object'
import { parseCertificate } from '../../api/pki/certificate'
import { parseCommand } from '../../lab/commands/parse-command'
import { parseSpec } from '../../lab/spec/parse-spec'
import { decodeBase64 } from '../../std/base64'
import type { CopyOptions, CopyPlan } from './plan'
import { planCopy } from './plan-copy'

const object = (type: string, name: string, fields: object = {}, metadata: object = {}) => {
  const [kind, apiVersion = 'v1'] = type.split(' ')
  return { apiVersion, kind, metadata: { name, namespace: 'shop', ...metadata }, ...fields }
}
const size = { cpu: '4', memory: '8Gi', pods: '110' }
const node = (name: string, labels: object = {}, fields: object = {}) =>
  object('Node', name, { status: { capacity: size }, ...fields }, { labels })
const containers = [{ name: 'app', image: 'app:1' }]
const running = { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] }
const pod = (name: string, spec: object = {}, status: object = running, metadata: object = {}) =>
  object('Pod', name, { spec: { nodeName: 'n1', containers, ...spec }, status }, metadata)
const ownedBy = (kind: string, name: string, labels: object = { app: 'web' }) => ({
  labels,
  ownerReferences: [
    { apiVersion: kind === 'Job' ? 'batch/v1' : 'apps/v1', kind, name, uid: 'u', controller: true },
  ],
})
const controller = (kind: string, name: string, spec: object = {}, status: object = {}) => {
  const labels = { app: 'web' }
  const template = { metadata: { labels }, spec: { containers } }
  const all = { selector: { matchLabels: labels }, template, ...spec }
  return object(`${kind} apps/v1`, name, { spec: all, status })
}

/** Plans a copy, and checks that a run accepts its spec and its commands. */
function plan(objects: readonly unknown[], options?: CopyOptions): CopyPlan {
  const result = planCopy(objects as KubeObject[], options)
  expect(parseSpec(result.spec)).toMatchObject({ ok: true })
  for (const command of commandsOf(result)) expect(parseCommand(command).ok).toBe(true)
  return result
}
const withNode = (...objects: readonly unknown[]) => plan([node('n1'), ...objects])
const commandsOf = ({ steps }: CopyPlan) =>
  steps.flatMap((step) => (step.type === 'commands' ? step.commands : []))
const created = ({ steps }: CopyPlan) =>
  steps.flatMap((step) => (step.type === 'create' ? step.creations.map((c) => c.object) : []))
const names = (result: CopyPlan) =>
  created(result).flatMap(({ kind, metadata }) =>
    kind === 'Namespace' ? [] : `${kind} ${metadata.name}`,
  )
const find = (result: CopyPlan, kind: string) => created(result).find((o) => o.kind === kind)
const notesOf = ({ report }: CopyPlan) =>
  [...report.guessed, ...report.leftOut].map(({ text }) => text).join('\n')

describe('the objects that are left out', () => {
  const done = { conditions: [{ type: 'Complete', status: 'True' }] }
  it.each([
    [
      'a mirror pod',
      pod('a', {}, running, { annotations: { 'kubernetes.io/config.mirror': 'x' } }),
    ],
    ['a finished pod', pod('a', {}, { phase: 'Succeeded' })],
    ['a terminating pod', pod('a', {}, running, { deletionTimestamp: '2026-01-01T00:00:00Z' })],
    ["a Job's pod", pod('a', {}, running, ownedBy('Job', 'j'))],
    ['a finished Job', object('Job batch/v1', 'a', { spec: { template: pod('a') }, status: done })],
    ['the default ServiceAccount', object('ServiceAccount', 'default')],
    ['the root CA', object('ConfigMap', 'kube-root-ca.crt')],
    ['a Helm release', object('Secret', 'a', { type: 'helm.sh/release.v1' })],
    ['generated Endpoints', object('Endpoints', 'a')],
    ['an Event', object('Event', 'a')],
    ['an APIService', object('APIService apiregistration.k8s.io/v1', 'a')],
    ['a custom resource without its CRD', object('Widget example.com/v1', 'a')],
    [
      'a ClusterRole that no binding names',
      object('ClusterRole rbac.authorization.k8s.io/v1', 'a'),
    ],
    ['an object of kube-system', object('ConfigMap', 'a', {}, { namespace: 'kube-system' })],
  ])('include %s', (_, item) => {
    expect(names(withNode(item)).filter((name) => !name.includes('uncopied'))).toEqual([])
  })

  it.each([
    [null, 'no kind or no name'],
    [{ kind: 'Pod', apiVersion: 'v1', metadata: { name: 3 } }, 'no kind or no name'],
    [object('Pod', 'a'), 'spec.containers: Required value'],
    [object('Deployment apps/v1', 'a', { spec: { replicas: 'two' } }), 'cannot unmarshal'],
    [object('Ingress networking.k8s.io/v1beta1', 'a'), 'Not valid here'],
    [object('Secret', 'a', { type: [] }), 'Not valid here'],
    [node('Not A Name'), 'DNS subdomain'],
  ])('include the malformed %j', (item, note) => {
    expect(notesOf(withNode(item))).toContain(note)
  })

  it("include the simulator's own add-ons if kube-system is chosen", () => {
    const inSystem = (name: string) => ({
      ...controller('DaemonSet', name),
      metadata: { name, namespace: 'kube-system' },
    })
    const result = plan([node('n1'), inSystem('kube-proxy'), inSystem('kindnet')], {
      namespaces: ['kube-system'],
    })
    expect(names(result)).toEqual(['DaemonSet kindnet'])
  })
})

describe('the machines', () => {
  const controlPlane = { 'node-role.kubernetes.io/control-plane': '' }
  it.each([
    [
      'kind',
      [node('n1', controlPlane, { spec: { providerID: 'kind://docker/a/b' } })],
      false,
      'none',
    ],
    ['GKE', [node('n1', {}, { spec: { providerID: 'gce://project/zone/n1' } })], true, 'cloud'],
  ])('of %s have their control plane and provider', (_, nodes, hosted, provider) => {
    expect(plan(nodes).spec).toMatchObject({ hosted, provider })
  })

  it('keep permanent taints and a cordon, and are powered off if not Ready', () => {
    const gpu = { key: 'gpu', effect: 'NoSchedule' }
    const taints = [gpu, { key: 'node.kubernetes.io/not-ready', effect: 'NoExecute' }]
    const status = { capacity: size, conditions: [{ type: 'Ready', status: 'False' }] }
    const result = plan([node('n1', {}, { spec: { taints, unschedulable: true }, status })])
    expect(result.spec.nodes).toMatchObject([{ taints: [gpu], unschedulable: true }])
    expect(commandsOf(result)).toContainEqual({ type: 'powerOff', machine: 'n1' })
  })

  it('are made up from the pods of a source without Nodes', () => {
    const large = [{ ...containers[0], resources: { requests: { cpu: '6' } } }]
    const { spec } = plan([pod('a', { containers: large, nodeSelector: { disk: 'ssd' } })])
    expect(spec.nodes).toMatchObject([
      { name: 'n1', labels: { disk: 'ssd' }, allocatable: { cpu: '12' } },
    ])
  })

  it('are enough for a DaemonSet in a source without Nodes and pods', () => {
    const status = { desiredNumberScheduled: 5, numberReady: 5 }
    expect(plan([controller('DaemonSet', 'a', {}, status)]).spec.workers).toBe(5)
  })

  it('hold the requests of the pods that are not copied', () => {
    const requesting = [{ ...containers[0], resources: { requests: { cpu: '250m' } } }]
    const system = (name: string) =>
      pod(name, { containers: requesting }, running, { namespace: 'kube-system' })
    expect(find(withNode(system('a'), system('b')), 'Pod')).toMatchObject({
      spec: { nodeName: 'n1', containers: [{ resources: { requests: { cpu: '500m' } } }] },
    })
  })
})

describe('a Secret', () => {
  it.each([
    { data: { password: 'c3dvcmRmaXNo' } },
    { stringData: { password: 'swordfish' } },
    { data: { password: ['swordfish'] } },
    { data: 'swordfish', swordfish: true },
    { metadata: { name: 'a', annotations: { 'example.com/original': 'swordfish' } } },
    { type: 'kubernetes.io/service-account-token', data: { token: 'c3dvcmRmaXNo' } },
  ])('loses the values of %j', (fields) => {
    const result = withNode(object('Secret', 'a', fields))
    expect(names(result)).toEqual(['Secret a'])
    expect(JSON.stringify(result)).not.toMatch(/swordfish|c3dvcmRmaXNo/)
  })

  it('gets values that are valid for its keys', () => {
    const data = { 'tls.crt': '', '.dockerconfigjson': '' }
    const secret = find(withNode(object('Secret', 'a', { data })), 'Secret') as Secret
    const text = (key: string) => decodeBase64(secret.data?.[key] ?? '')
    expect(parseCertificate(text('tls.crt'))).toBeDefined()
    expect(JSON.parse(text('.dockerconfigjson'))).toEqual({ auths: {} })
  })
})

describe('a workload', () => {
  const ready = { replicas: 1, readyReplicas: 1 }

  it('is created after its pods, and after the quota that follows them', () => {
    const result = withNode(
      controller('ReplicaSet', 'web', {}, ready),
      object('ResourceQuota', 'q'),
      pod('web-a', {}, running, ownedBy('ReplicaSet', 'web')),
    )
    expect(names(result)).toEqual(['Pod web-a', 'ResourceQuota q', 'ReplicaSet web'])
  })

  it('whose pods the source lacks precedes the quota, and is paused afterwards', () => {
    const result = withNode(
      object('ResourceQuota', 'q'),
      controller('Deployment', 'web', { paused: true }, ready),
    )
    expect(names(result)).toEqual(['Deployment web', 'ResourceQuota q'])
    expect(find(result, 'Deployment')).toMatchObject({ spec: { paused: false } })
    expect(JSON.stringify(result.steps)).toContain('"body":{"spec":{"paused":true}}')
  })

  it("that could adopt another's pods is created last, without its own", () => {
    const labels = { app: 'web', track: 'canary' }
    const result = withNode(
      controller('ReplicaSet', 'web', {}, ready),
      pod('web-a', {}, running, ownedBy('ReplicaSet', 'web')),
      pod('canary-a', {}, running, ownedBy('ReplicaSet', 'canary', labels)),
    )
    expect(names(result)).toEqual(['Pod canary-a', 'ReplicaSet canary', 'ReplicaSet web'])
  })

  it('keeps the old revision of a pod that its StatefulSet has not updated', () => {
    const at = (hash: string) =>
      ownedBy('StatefulSet', 'db', { app: 'web', 'controller-revision-hash': hash })
    const result = withNode(
      controller('StatefulSet', 'db', {}, { ...ready, updateRevision: 'db-new' }),
      pod('db-0', {}, running, at('db-old')),
      pod('db-1', {}, running, at('db-new')),
    )
    const [first, second] = created(result).flatMap(
      ({ metadata }) => metadata.labels?.['controller-revision-hash'] ?? [],
    )
    expect(first).toBe('db-old')
    expect(second).toMatch(/^db-[b-z2-9]{6,}$/)
  })

  const crashing = {
    phase: 'Running',
    containerStatuses: [{ name: 'app', state: { waiting: { reason: 'CrashLoopBackOff' } } }],
  }
  it.each([
    ['one pod', running, 'web-a'],
    ['every pod', crashing, 'web-'],
  ])('crashes in %s, like the real one', (_, other, pods) => {
    const owner = ownedBy('ReplicaSet', 'web')
    const result = withNode(pod('web-a', {}, crashing, owner), pod('web-b', {}, other, owner))
    expect(commandsOf(result)[0]).toMatchObject({ exits: [{ pod: pods, exitCode: 1 }] })
  })

  it.each([
    [{ replicas: 2 }, true, 'keeps them unready'],
    [{ replicas: 2, readyReplicas: 1 }, false, 'may all be ready'],
  ])('with the status %j and no pods is reported', (status, isGated, note) => {
    const result = withNode(controller('Deployment', 'web', { replicas: 2 }, status))
    expect(JSON.stringify(find(result, 'Deployment')).includes('readinessGates')).toBe(isGated)
    expect(notesOf(result)).toContain(note)
  })

  it.each([
    [running, ['ConfigMap c', 'Pod a']],
    [{ phase: 'Pending' }, ['Pod a']],
  ])('gets a missing ConfigMap only if its pod has started: %j', (status, expected) => {
    const volumes = [{ name: 'v', configMap: { name: 'c' } }]
    expect(names(withNode(pod('a', { volumes }, status)))).toEqual(expected)
  })
})

describe('a pod loses what no simulated machine provides:', () => {
  const sysctls = [{ name: 'net.core.somaxconn', value: '1' }]
  const device = [{ ...containers[0], volumeDevices: [{ name: 'v', devicePath: '/dev/v' }] }]
  it.each([
    ['bin-packer', { schedulerName: 'bin-packer' }],
    ['readinessGates', { readinessGates: [{ conditionType: 'a' }] }],
    ['somaxconn', { securityContext: { sysctls } }],
    ['Localhost', { securityContext: { seccompProfile: { type: 'Localhost' } } }],
    ['windows', { os: { name: 'windows' } }],
    ['nfs', { volumes: [{ name: 'v', nfs: { server: 'a', path: '/' } }] }],
    ['Socket', { volumes: [{ name: 'v', hostPath: { path: '/a', type: 'Socket' } }] }],
    ['devicePath', { containers: device }],
  ])('%s', (word, spec) => {
    const { report } = withNode(pod('a'))
    const result = withNode(pod('a', spec))
    expect(JSON.stringify(find(result, 'Pod'))).not.toContain(word)
    expect(result.report.guessed).toHaveLength(report.guessed.length + 1)
  })
})

describe('a volume that the source lacks', () => {
  const labels = { 'kubernetes.io/hostname': 'n1', 'topology.kubernetes.io/zone': 'z' }
  it.each([
    ['ebs.csi.aws.com', 'ReadWriteOnce', 'topology.kubernetes.io/zone'],
    ['rancher.io/local-path', 'ReadWriteOnce', 'kubernetes.io/hostname'],
    ['efs.csi.aws.com', 'ReadWriteMany', undefined],
  ])('of %s with %s is pinned by %s', (provisioner, mode, key) => {
    const claim = object(
      'PersistentVolumeClaim',
      'data',
      { spec: { accessModes: [mode], volumeName: 'pv' }, status: { phase: 'Bound' } },
      { annotations: { 'volume.kubernetes.io/storage-provisioner': provisioner } },
    )
    const volumes = [{ name: 'v', persistentVolumeClaim: { claimName: 'data' } }]
    const volume = find(
      plan([node('n1', labels), claim, pod('a', { volumes })]),
      'PersistentVolume',
    )
    expect(/"key":"(.*?)"/.exec(JSON.stringify(volume))?.[1]).toBe(key)
  })
})

it("gives a Secret whose keys weren't read those of its type, and reports that", () => {
  const result = withNode(object('Secret', 'site', { type: 'kubernetes.io/tls', keyCount: 3 }))
  const secret = created(result).find(({ kind }) => kind === 'Secret') as Secret
  expect(Object.keys(secret.data ?? {})).toEqual(['tls.crt', 'tls.key'])
  expect(result.report.guessed).toContainEqual({
    text: expect.stringContaining("weren't read"),
    subjects: ['Secret shop/site'],
  })
})

it("removes what matchLabelKeys added to a pod's spread constraint", () => {
  const spread = (...keys: string[]) => {
    const matchExpressions = keys.map((key) => ({ key, operator: 'In', values: ['a'] }))
    const constraint = { matchLabelKeys: ['hash'], labelSelector: { matchExpressions } }
    return { topologySpreadConstraints: [constraint] }
  }
  const copied = created(withNode(pod('web', spread('app', 'hash'))))
  expect(copied.find(({ kind }) => kind === 'Pod')).toMatchObject({ spec: spread('app') })
})
