import { describe, expect, it } from 'vitest'
import type {
  Node,
  PersistentVolume,
  PersistentVolumeClaim,
  Pod,
  PodSpec,
  Service,
} from '../../../api/generated/core-v1'
import type { StorageClass } from '../../../api/generated/storage-v1'
import type { SchedulerCache } from '../cache'
import { scoredNodes } from '../decision-log'
import type { ClusterChange } from '../framework'
import type { SchedulerListers } from '../listers'
import { podInfo } from '../node-info'
import {
  boundTo,
  cacheOf,
  decide,
  fakeLister,
  formatRejections,
  nodeOf,
  podOf,
} from '../testing/fixtures'
import { defaultPlugins } from './'

interface FilterCase {
  readonly name: string
  readonly pod: Pod
  readonly nodes: readonly Node[]
  readonly pods?: { readonly [node: string]: readonly Pod[] }
  readonly listers?: Partial<SchedulerListers>
  /** The expected rejection of each node, by node name. All other nodes must be feasible. */
  readonly rejected: { readonly [node: string]: string }
}

const zoned = (name: string, zone: string) => nodeOf(name, { labels: { zone } })
const app = { app: 'web' }
const appSelector = { matchLabels: app }
const dedicated = { key: 'dedicated', value: 'gpu', effect: 'NoSchedule' }

const affinity = (value: PodSpec['affinity']): { spec: Partial<PodSpec> } => ({
  spec: { affinity: value },
})
const requiredAffinity = (topologyKey: string, more: object = {}) =>
  affinity({
    podAffinity: {
      requiredDuringSchedulingIgnoredDuringExecution: [
        { topologyKey, labelSelector: appSelector, ...more },
      ],
    },
  })
const requiredAntiAffinity = (topologyKey: string, more: object = {}) =>
  affinity({
    podAntiAffinity: {
      requiredDuringSchedulingIgnoredDuringExecution: [
        { topologyKey, labelSelector: appSelector, ...more },
      ],
    },
  })
const requiredZones = (operator: string, ...values: string[]): { spec: Partial<PodSpec> } =>
  affinity({
    nodeAffinity: {
      requiredDuringSchedulingIgnoredDuringExecution: {
        nodeSelectorTerms: [{ matchExpressions: [{ key: 'zone', operator, values }] }],
      },
    },
  })
const spread = (more: object = {}): { spec: Partial<PodSpec> } => ({
  spec: {
    topologySpreadConstraints: [
      {
        maxSkew: 1,
        topologyKey: 'zone',
        whenUnsatisfiable: 'DoNotSchedule',
        labelSelector: appSelector,
        ...more,
      },
    ],
  },
})

const port = (hostPort: number, hostIP?: string): { spec: Partial<PodSpec> } => ({
  spec: {
    containers: [{ name: 'c', image: 'x', ports: [{ containerPort: 80, hostPort, hostIP }] }],
  },
})

const affinityRejection = "InterPodAffinity: node(s) didn't match pod affinity rules !"
const antiAffinityRejection = "InterPodAffinity: node(s) didn't match pod anti-affinity rules"
const existingAntiAffinityRejection =
  "InterPodAffinity: node(s) didn't satisfy existing pods anti-affinity rules"
const skewed = "PodTopologySpread: node(s) didn't match pod topology spread constraints"
const wrongNode = "NodeAffinity: node(s) didn't match Pod's node affinity/selector !"
const tainted = 'TaintToleration: node(s) had untolerated taint(s) !'

const nodeCases: readonly FilterCase[] = [
  {
    name: 'a cordoned node is rejected',
    pod: podOf('p'),
    nodes: [nodeOf('a', { unschedulable: true }), nodeOf('b')],
    rejected: { a: 'NodeUnschedulable: node(s) were unschedulable !' },
  },
  {
    name: 'a cordoned node passes if the pod tolerates it',
    pod: podOf('p', {
      spec: { tolerations: [{ key: 'node.kubernetes.io/unschedulable', operator: 'Exists' }] },
    }),
    nodes: [nodeOf('a', { unschedulable: true })],
    rejected: {},
  },
  {
    name: 'taints: a toleration must match the value, and PreferNoSchedule does not filter',
    pod: podOf('p', { spec: { tolerations: [{ key: 'dedicated', value: 'gpu' }] } }),
    nodes: [
      nodeOf('a', { taints: [dedicated] }),
      nodeOf('b', { taints: [{ ...dedicated, value: 'db' }] }),
      nodeOf('c', { taints: [{ ...dedicated, effect: 'NoExecute' }] }),
      nodeOf('d', { taints: [{ ...dedicated, value: 'db', effect: 'PreferNoSchedule' }] }),
    ],
    rejected: { b: tainted },
  },
  {
    name: 'NotIn passes nodes with another value or without the label',
    pod: podOf('p', requiredZones('NotIn', 'a')),
    nodes: [zoned('a', 'a'), zoned('b', 'b'), nodeOf('c')],
    rejected: { a: wrongNode },
  },
  {
    name: 'Gt compares integers',
    pod: podOf('p', requiredZones('Gt', '9')),
    nodes: [zoned('a', '10'), zoned('b', '9'), zoned('c', 'x')],
    rejected: { b: wrongNode, c: wrongNode },
  },
  {
    name: 'a term that selects nodes by name excludes the others in PreFilter',
    pod: podOf(
      'p',
      affinity({
        nodeAffinity: {
          requiredDuringSchedulingIgnoredDuringExecution: {
            nodeSelectorTerms: [
              { matchFields: [{ key: 'metadata.name', operator: 'In', values: ['b'] }] },
            ],
          },
        },
      }),
    ),
    nodes: [nodeOf('a'), nodeOf('b')],
    rejected: { a: "NodeAffinity: node(s) didn't satisfy plugin(s) [NodeAffinity] !" },
  },
  {
    name: 'host ports: the wildcard conflicts with every address',
    pod: podOf('p', port(80, '10.0.0.1')),
    nodes: [nodeOf('a'), nodeOf('b'), nodeOf('c')],
    pods: { a: [podOf('x', port(80))], b: [podOf('y', port(80, '10.0.0.2'))] },
    rejected: { a: "NodePorts: node(s) didn't have free ports for the requested pod ports" },
  },
  {
    name: 'resources: every shortage is reported, and a request above allocatable is unresolvable',
    pod: podOf('p', { requests: { cpu: '3', memory: '6Gi', 'example.com/gpu': '1' } }),
    nodes: [
      nodeOf('a', { more: { 'example.com/gpu': '1' } }),
      nodeOf('b', { cpu: '2', more: { 'example.com/gpu': '1' } }),
      nodeOf('c', { more: { 'example.com/gpu': '1' } }),
      nodeOf('d'),
      nodeOf('e', { pods: '1', more: { 'example.com/gpu': '1' } }),
    ],
    pods: { a: [podOf('x', { requests: { cpu: '2', memory: '4Gi' } })], e: [podOf('y')] },
    rejected: {
      a: 'NodeResourcesFit: Insufficient cpu, Insufficient memory',
      b: 'NodeResourcesFit: Insufficient cpu !',
      d: 'NodeResourcesFit: Insufficient example.com/gpu !',
      e: 'NodeResourcesFit: Too many pods',
    },
  },
  {
    name: 'an overcommitted node accepts a pod without requests',
    pod: podOf('p'),
    nodes: [nodeOf('a', { cpu: '1' })],
    pods: { a: [podOf('x', { requests: { cpu: '2' } })] },
    rejected: {},
  },
]

const podCases: readonly FilterCase[] = [
  {
    name: 'affinity requires a matching pod in the topology domain',
    pod: podOf('p', requiredAffinity('zone')),
    nodes: [zoned('a', '1'), zoned('b', '1'), zoned('c', '2'), nodeOf('d')],
    pods: { a: [podOf('x', { labels: app })] },
    rejected: { c: affinityRejection, d: affinityRejection },
  },
  {
    name: 'the first pod of a group with affinity to itself fits any node that has the topology key',
    pod: podOf('p', { ...requiredAffinity('zone'), labels: app }),
    nodes: [zoned('a', '1'), nodeOf('b')],
    rejected: { b: affinityRejection },
  },
  {
    name: 'affinity matches only pods of the same namespace by default',
    pod: podOf('p', requiredAffinity('zone')),
    nodes: [zoned('a', '1')],
    pods: { a: [podOf('x', { labels: app, namespace: 'other' })] },
    rejected: { a: affinityRejection },
  },
  {
    name: 'affinity matches pods of the namespaces that namespaceSelector selects',
    pod: podOf(
      'p',
      requiredAffinity('zone', { namespaceSelector: { matchLabels: { team: 'a' } } }),
    ),
    nodes: [zoned('a', '1'), zoned('b', '2')],
    pods: {
      a: [podOf('x', { labels: app, namespace: 'one' })],
      b: [podOf('y', { labels: app, namespace: 'two' })],
    },
    listers: {
      namespaces: fakeLister({
        one: { metadata: { name: 'one', labels: { team: 'a' } }, spec: {}, status: {} },
        two: { metadata: { name: 'two', labels: { team: 'b' } }, spec: {}, status: {} },
      }),
    },
    rejected: { b: affinityRejection },
  },
  {
    name: 'anti-affinity with mismatchLabelKeys ignores pods that have the same label value',
    pod: podOf('p', {
      ...requiredAntiAffinity('zone', { mismatchLabelKeys: ['version'] }),
      labels: { ...app, version: '2' },
    }),
    nodes: [zoned('a', '1'), zoned('b', '2'), nodeOf('c')],
    pods: {
      a: [podOf('x', { labels: { ...app, version: '1' } })],
      b: [podOf('y', { labels: { ...app, version: '2' } })],
    },
    rejected: { a: antiAffinityRejection },
  },
  {
    name: 'the anti-affinity of existing pods rejects their topology domain',
    pod: podOf('p', { labels: app }),
    nodes: [zoned('a', '1'), zoned('b', '1'), zoned('c', '2')],
    pods: { a: [podOf('x', requiredAntiAffinity('zone'))] },
    rejected: { a: existingAntiAffinityRejection, b: existingAntiAffinityRejection },
  },
  {
    name: 'spread: no domain may exceed the minimum by more than maxSkew',
    pod: podOf('p', { ...spread(), labels: app }),
    nodes: [zoned('a', '1'), zoned('b', '2'), nodeOf('c')],
    pods: { a: [podOf('x', { labels: app })] },
    rejected: { a: skewed, c: `${skewed} (missing required label) !` },
  },
  {
    name: 'spread: terminating pods do not count',
    pod: podOf('p', { ...spread(), labels: app }),
    nodes: [zoned('a', '1'), zoned('b', '2')],
    pods: { a: [podOf('x', { labels: app, terminating: true })] },
    rejected: {},
  },
  {
    name: 'spread: the minimum is zero if there are fewer domains than minDomains',
    pod: podOf('p', { ...spread({ minDomains: 3 }), labels: app }),
    nodes: [zoned('a', '1'), zoned('b', '2')],
    pods: { a: [podOf('x', { labels: app })], b: [podOf('y', { labels: app })] },
    rejected: { a: skewed, b: skewed },
  },
  {
    name: 'spread: nodes that fail node affinity do not count by default',
    pod: podOf('p', {
      labels: app,
      spec: { ...spread().spec, ...requiredZones('NotIn', '3').spec },
    }),
    nodes: [zoned('a', '1'), zoned('b', '2'), zoned('c', '3')],
    pods: { a: [podOf('x', { labels: app })], b: [podOf('y', { labels: app })] },
    rejected: { c: wrongNode },
  },
  {
    name: 'spread: nodeAffinityPolicy Ignore counts nodes that fail node affinity',
    pod: podOf('p', {
      labels: app,
      spec: {
        ...spread({ nodeAffinityPolicy: 'Ignore' }).spec,
        ...requiredZones('NotIn', '3').spec,
      },
    }),
    nodes: [zoned('a', '1'), zoned('b', '2'), zoned('c', '3')],
    pods: { a: [podOf('x', { labels: app })], b: [podOf('y', { labels: app })] },
    rejected: { a: skewed, b: skewed, c: wrongNode },
  },
  {
    name: 'spread: nodeTaintsPolicy Honor excludes tainted nodes',
    pod: podOf('p', { ...spread({ nodeTaintsPolicy: 'Honor' }), labels: app }),
    nodes: [zoned('a', '1'), nodeOf('b', { labels: { zone: '2' }, taints: [dedicated] })],
    pods: { a: [podOf('x', { labels: app })] },
    rejected: { b: tainted },
  },
  {
    name: 'spread: matchLabelKeys counts only pods of the same revision',
    pod: podOf('p', {
      ...spread({ matchLabelKeys: ['version'] }),
      labels: { ...app, version: '2' },
    }),
    nodes: [zoned('a', '1'), zoned('b', '2')],
    pods: {
      a: [podOf('x', { labels: { ...app, version: '1' } })],
      b: [podOf('y', { labels: { ...app, version: '2' } })],
    },
    rejected: { b: skewed },
  },
]

function filterCase({ pod, nodes, pods, listers, rejected }: FilterCase): void {
  const decision = decide(pod, cacheOf({ nodes, pods, listers }))
  expect(decision.podRejection).toBeUndefined()
  expect(formatRejections(decision.rejected)).toEqual(rejected)
  const feasible = nodes.map(({ metadata }) => metadata.name).filter((name) => !(name in rejected))
  expect(decision.feasible.map(({ name }) => name).sort()).toEqual(feasible.sort())
}

describe('filters', () => {
  it.each(nodeCases)('node filters · $name', filterCase)
  it.each(podCases)('inter-pod filters · $name', filterCase)
})

function claim(spec: object, more: object = {}): PersistentVolumeClaim {
  return {
    metadata: { name: 'c', namespace: 'default', ...more },
    spec: { accessModes: ['ReadWriteOnce'], ...spec },
    status: {},
  }
}

const withClaim = podOf('p', {
  spec: { volumes: [{ name: 'v', persistentVolumeClaim: { claimName: 'c' } }] },
})
const withTemplate = podOf('p', {
  spec: { volumes: [{ name: 'v', ephemeral: { volumeClaimTemplate: { spec: {} } } }] },
})
const bound = claim(
  { volumeName: 'pv' },
  { annotations: { 'pv.kubernetes.io/bind-completed': 'yes' } },
)
const local: PersistentVolume = {
  metadata: { name: 'pv' },
  spec: {
    nodeAffinity: {
      required: {
        nodeSelectorTerms: [{ matchExpressions: [{ key: 'zone', operator: 'In', values: ['1'] }] }],
      },
    },
  },
  status: {},
}
const delayed: StorageClass = {
  metadata: { name: 'late' },
  provisioner: 'kubernetes.io/no-provisioner',
  volumeBindingMode: 'WaitForFirstConsumer',
}

describe('VolumeBinding', () => {
  it.each([
    ['missing', withClaim, undefined, 'persistentvolumeclaim "c" not found'],
    [
      'ephemeral and not created yet',
      withTemplate,
      undefined,
      'waiting for ephemeral volume controller to create the persistentvolumeclaim "p-v"',
    ],
    ['unbound', withClaim, claim({}), 'pod has unbound immediate PersistentVolumeClaims'],
    [
      'being deleted',
      withClaim,
      claim({}, { deletionTimestamp: '2026-01-01T00:00:00Z' }),
      'persistentvolumeclaim "c" is being deleted',
    ],
    [
      'lost',
      withClaim,
      { ...claim({ volumeName: 'pv' }), status: { phase: 'Lost' } },
      'persistentvolumeclaim "c" bound to non-existent persistentvolume "pv"',
    ],
  ])('rejects the pod when a claim is %s', (_, pod, given, podRejection) => {
    const claims = fakeLister(given ? { 'default/c': given } : {})
    const decision = decide(pod, cacheOf({ nodes: [nodeOf('a')], listers: { claims } }))
    expect(decision.podRejection).toEqual({ plugin: 'VolumeBinding', reason: podRejection })
  })

  it('rejects nodes outside the node affinity of a bound volume', () => {
    const listers = {
      claims: fakeLister({ 'default/c': bound }),
      volumes: fakeLister({ pv: local }),
    }
    const cache = cacheOf({ nodes: [zoned('a', '1'), zoned('b', '2')], listers })
    expect(formatRejections(decide(withClaim, cache).rejected)).toEqual({
      b: "VolumeBinding: node(s) didn't match PersistentVolume's node affinity !",
    })
  })

  it('finds no volume for a WaitForFirstConsumer claim', () => {
    const claims = fakeLister({ 'default/c': claim({ storageClassName: 'late' }) })
    const listers = { claims, storageClasses: fakeLister({ late: delayed }) }
    const cache = cacheOf({ nodes: [nodeOf('a')], listers })
    expect(formatRejections(decide(withClaim, cache).rejected)).toEqual({
      a: "VolumeBinding: node(s) didn't find available persistent volumes to bind !",
    })
  })
})

interface ScoreCase {
  readonly name: string
  readonly plugin: string
  readonly pod: Pod
  readonly nodes: readonly Node[]
  readonly pods?: { readonly [node: string]: readonly Pod[] }
  readonly listers?: Partial<SchedulerListers>
  /** The plugin's expected weighted score for each node. Undefined if the plugin skips the pod. */
  readonly points: { readonly [node: string]: number | undefined }
}

const prefers = (weight: number, ...values: string[]) => ({
  weight,
  preference: { matchExpressions: [{ key: 'zone', operator: 'In', values }] },
})
const preferredPodTerm = (kind: 'podAffinity' | 'podAntiAffinity', weight: number) =>
  affinity({
    [kind]: {
      preferredDuringSchedulingIgnoredDuringExecution: [
        { weight, podAffinityTerm: { topologyKey: 'zone', labelSelector: appSelector } },
      ],
    },
  })
const softSpread = spread({ whenUnsatisfiable: 'ScheduleAnyway' })
const threeNodes = [zoned('a', '1'), zoned('b', '2'), zoned('c', '2')]
const service: Service = {
  metadata: { name: 'web', namespace: 'default' },
  spec: { selector: app },
  status: {},
}
const mebibytes = (n: number) => n * 1024 * 1024

const scoreCases: readonly ScoreCase[] = [
  {
    name: 'fewer PreferNoSchedule taints score higher',
    plugin: 'TaintToleration',
    pod: podOf('p'),
    nodes: [
      nodeOf('a'),
      nodeOf('b', { taints: [{ ...dedicated, effect: 'PreferNoSchedule' }] }),
      nodeOf('c', {
        taints: [
          { key: 'x', effect: 'PreferNoSchedule' },
          { key: 'y', effect: 'PreferNoSchedule' },
        ],
      }),
    ],
    points: { a: 300, b: 150, c: 0 },
  },
  {
    name: 'the weights of preferred terms are summed and normalized',
    plugin: 'NodeAffinity',
    pod: podOf(
      'p',
      affinity({
        nodeAffinity: {
          preferredDuringSchedulingIgnoredDuringExecution: [
            prefers(30, '1', '2'),
            prefers(10, '2'),
          ],
        },
      }),
    ),
    nodes: [zoned('a', '1'), zoned('b', '2'), zoned('c', '3')],
    points: { a: 150, b: 200, c: 0 },
  },
  {
    name: 'LeastAllocated uses default requests for containers that have none',
    plugin: 'NodeResourcesFit',
    pod: podOf('p'),
    nodes: [nodeOf('a'), nodeOf('b'), nodeOf('c', { cpu: '100m' })],
    pods: { b: [podOf('x', { requests: { cpu: '2', memory: '4Gi' } })] },
    points: { a: 97, b: 47, c: 48 },
  },
  {
    name: 'an unchanged balance scores 75, and an improved balance scores higher',
    plugin: 'NodeResourcesBalancedAllocation',
    pod: podOf('p', { requests: { cpu: '2' } }),
    nodes: [nodeOf('a'), nodeOf('b'), nodeOf('c', { memory: '0' })],
    pods: { b: [podOf('x', { requests: { memory: '4Gi' } })] },
    points: { a: 62, b: 87, c: 75 },
  },
  {
    name: 'a pod without requests is skipped',
    plugin: 'NodeResourcesBalancedAllocation',
    pod: podOf('p'),
    nodes: [nodeOf('a'), nodeOf('b')],
    points: { a: undefined, b: undefined },
  },
  {
    name: 'an image scores by its size and the fraction of nodes that have it',
    plugin: 'ImageLocality',
    pod: podOf('p'),
    nodes: [
      nodeOf('a', { images: [{ names: ['x:latest'], sizeBytes: mebibytes(1023) }] }),
      nodeOf('b'),
    ],
    points: { a: 50, b: 0 },
  },
  {
    name: 'soft spread: the domain with the fewest matching pods scores highest',
    plugin: 'PodTopologySpread',
    pod: podOf('p', { ...softSpread, labels: app }),
    nodes: [...threeNodes, nodeOf('d')],
    pods: { b: [podOf('x', { labels: app }), podOf('y', { labels: app })] },
    points: { a: 200, b: 0, c: 0, d: 0 },
  },
  {
    name: 'the default constraints spread the pods of a Service',
    plugin: 'PodTopologySpread',
    pod: podOf('p', { labels: app }),
    nodes: [nodeOf('a'), nodeOf('b')],
    pods: { a: [podOf('x', { labels: app }), podOf('y', { labels: app })] },
    listers: { services: fakeLister({ 'default/web': service }) },
    points: { a: 80, b: 200 },
  },
  {
    name: 'a pod without a Service or controller is skipped',
    plugin: 'PodTopologySpread',
    pod: podOf('p', { labels: app }),
    nodes: [nodeOf('a'), nodeOf('b')],
    pods: { a: [podOf('x', { labels: app })] },
    points: { a: undefined, b: undefined },
  },
  {
    name: 'preferred affinity is normalized between the lowest and highest sum',
    plugin: 'InterPodAffinity',
    pod: podOf('p', preferredPodTerm('podAffinity', 10)),
    nodes: threeNodes,
    pods: { b: [podOf('x', { labels: app })] },
    points: { a: 0, b: 200, c: 200 },
  },
  {
    name: 'the preferred anti-affinity of placed pods lowers the score',
    plugin: 'InterPodAffinity',
    pod: podOf('p', { labels: app }),
    nodes: threeNodes,
    pods: { b: [podOf('x', preferredPodTerm('podAntiAffinity', 10))] },
    points: { a: 200, b: 0, c: 0 },
  },
  {
    name: 'the required affinity of placed pods raises the score',
    plugin: 'InterPodAffinity',
    pod: podOf('p', { labels: app }),
    nodes: threeNodes,
    pods: { c: [podOf('x', requiredAffinity('zone'))] },
    points: { a: 0, b: 200, c: 200 },
  },
]

describe('scores', () => {
  it.each(scoreCases)('$plugin · $name', ({ plugin, pod, nodes, pods, listers, points }) => {
    const decision = decide(pod, cacheOf({ nodes, pods, listers }))
    const got = scoredNodes(decision).map((scored) => [scored.node, scored.points[plugin]])
    expect(Object.fromEntries(got)).toEqual(points)
  })
})

const nodeAdded = (node: Node): ClusterChange => ({ type: 'NodeAdd', node })
const podDeleted = (node: string): ClusterChange => ({
  type: 'AssignedPodDelete',
  pod: boundTo(podOf('y'), node),
})
const podAdded = (labels: { [key: string]: string }): ClusterChange => ({
  type: 'AssignedPodAdd',
  pod: boundTo(podOf('y', { labels }), 'n'),
})

describe('queueing hints', () => {
  const plugin = (name: string) =>
    defaultPlugins.find((schedulerPlugin) => schedulerPlugin.name === name)
  const shouldRequeue = (
    name: string,
    waiting: Pod,
    change: ClusterChange,
    cache: SchedulerCache,
  ) =>
    plugin(name)?.events.includes(change.type) &&
    (plugin(name)?.queueingHint?.(podInfo(waiting), change, cache) ?? true)
  const big = podOf('p', { requests: { cpu: '3' } })
  const full = { n: [podOf('x', { requests: { cpu: '2' } })] }

  it.each<[string, string, Pod, ClusterChange, boolean]>([
    ['a large enough node is added', 'NodeResourcesFit', big, nodeAdded(nodeOf('m')), true],
    [
      'a node that is too small is added',
      'NodeResourcesFit',
      big,
      nodeAdded(nodeOf('m', { cpu: '2' })),
      false,
    ],
    ['an untainted node is added', 'TaintToleration', big, nodeAdded(nodeOf('m')), true],
    [
      'a node with an untolerated taint is added',
      'TaintToleration',
      big,
      nodeAdded(nodeOf('m', { taints: [dedicated] })),
      false,
    ],
    [
      'a pod is deleted from a node that is still too full',
      'NodeResourcesFit',
      big,
      podDeleted('n'),
      false,
    ],
    [
      'a pod is deleted from a node that then has room',
      'NodeResourcesFit',
      big,
      podDeleted('m'),
      true,
    ],
    [
      'a pod is deleted, and the waiting pod may preempt',
      'NodeResourcesFit',
      podOf('p', { requests: { cpu: '3' }, priority: 1 }),
      podDeleted('n'),
      true,
    ],
    [
      'a pod that matches the affinity is added',
      'InterPodAffinity',
      podOf('p', requiredAffinity('zone')),
      podAdded(app),
      true,
    ],
    [
      'a pod that does not match the affinity is added',
      'InterPodAffinity',
      podOf('p', requiredAffinity('zone')),
      podAdded({}),
      false,
    ],
    [
      'a pod that matches the anti-affinity is added',
      'InterPodAffinity',
      podOf('p', requiredAntiAffinity('zone')),
      podAdded(app),
      false,
    ],
    [
      'a pod that matches the constraint is added',
      'PodTopologySpread',
      podOf('p', spread()),
      podAdded(app),
      true,
    ],
    [
      'a pod that does not match the constraint is added',
      'PodTopologySpread',
      podOf('p', spread()),
      podAdded({}),
      false,
    ],
    ['an event that the plugin did not register', 'NodeAffinity', big, podAdded(app), false],
  ])('%s · %s', (_, name, waiting, change, expected) => {
    const cache = cacheOf({ nodes: [nodeOf('m'), nodeOf('n')], pods: full })
    expect(shouldRequeue(name, waiting, change, cache)).toBe(expected)
  })
})
