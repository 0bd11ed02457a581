import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { Pod } from '#engine/api/generated/core-v1'
import type { KubeObject } from '#engine/api/object'
import { builtInKinds, comparisonOf, kindOf, plannedSteps, statusOf } from './built-in-kinds'
import type { RelatedObjects } from './kind'
import { conditionMeaning } from './objects/conditions'

const epochMs = Date.parse('2026-01-01T00:00:00Z')
const noRelated: RelatedObjects = {
  now: 100_000_000,
  epochMs,
  pods: [],
  owned: [],
  endpoints: [],
  nodeReady: { w: 'True' },
}

const groups: { readonly [kind: string]: string } = Object.fromEntries(
  Object.keys(builtInKinds).map((name) => [name.split('/')[1], name.split('/')[0]!]),
)

function object(kind: string, spec?: unknown, status?: unknown, rest: object = {}): KubeObject {
  const group = groups[kind]
  return {
    apiVersion: group ? `${group}/v1` : 'v1',
    kind,
    metadata: { name: 'x', namespace: 'default' },
    spec,
    status,
    ...rest,
  } as KubeObject
}

const crashing = {
  kind: 'Pod',
  metadata: { name: 'web-1' },
  spec: { nodeName: 'w', containers: [{ name: 'c' }] },
  status: {
    phase: 'Running',
    containerStatuses: [
      { name: 'c', restartCount: 3, state: { waiting: { reason: 'CrashLoopBackOff' } } },
    ],
  },
} as unknown as Pod

const conditionTrue = (type: string, reason = '', message = '') => ({
  conditions: [{ type, status: 'True', reason, message }],
})
const conditionFalse = (type: string, reason = '', message = '') => ({
  conditions: [{ type, status: 'False', reason, message }],
})

type Case = readonly [what: string, object: KubeObject, tone: string, sentence: RegExp]

const cases: readonly Case[] = [
  [
    'Ingress with an address',
    object(
      'Ingress',
      { ingressClassName: 'nginx', defaultBackend: { service: { name: 'web' } } },
      { loadBalancer: { ingress: [{ ip: '10.0.0.1' }] } },
    ),
    'green',
    /^Requests to 10\.0\.0\.1 go to 1 Service by host and path\.$/,
  ],
  [
    'Ingress without a controller',
    object('Ingress', { ingressClassName: 'nginx' }, { loadBalancer: {} }),
    'amber',
    /^Requests can't reach it yet\. An ingress controller for the class nginx gives it an address\.$/,
  ],
  [
    'Gateway that serves',
    object(
      'Gateway',
      { gatewayClassName: 'edge', listeners: [] },
      {
        ...conditionTrue('Programmed'),
        addresses: [{ value: '10.0.0.1' }],
        listeners: [{ name: 'http', attachedRoutes: 2, conditions: [] }],
      },
    ),
    'green',
    /^It listens at 10\.0\.0\.1 and has 2 routes\.$/,
  ],
  [
    'HTTPRoute that leads nowhere',
    object(
      'HTTPRoute',
      {},
      { parents: [conditionFalse('ResolvedRefs', 'BackendNotFound', 'Service a is gone')] },
    ),
    'amber',
    /^Some of its requests fail: Service a is gone\.$/,
  ],
  [
    'Deployment at rest',
    object(
      'Deployment',
      { replicas: 3 },
      { replicas: 3, updatedReplicas: 3, availableReplicas: 3 },
    ),
    'green',
    /^All 3 replicas are available and up to date\.$/,
  ],
  [
    'Deployment rolling out',
    object(
      'Deployment',
      { replicas: 3 },
      { replicas: 4, updatedReplicas: 1, availableReplicas: 3 },
    ),
    'blue',
    /^Rolling out\. 1 of 3 pods have the latest template\.$/,
  ],
  [
    'Deployment with old pods left',
    object(
      'Deployment',
      { replicas: 3 },
      { replicas: 4, updatedReplicas: 3, availableReplicas: 3 },
    ),
    'blue',
    /1 old pod left to delete/,
  ],
  [
    'Deployment that shrinks',
    object(
      'Deployment',
      { replicas: 3 },
      { replicas: 35, updatedReplicas: 35, availableReplicas: 35 },
    ),
    'blue',
    /^Scaling down from 35 to 3 pods\.$/,
  ],
  [
    'Deployment that is stuck',
    object(
      'Deployment',
      { replicas: 1, progressDeadlineSeconds: 90 },
      conditionFalse('Progressing', 'ProgressDeadlineExceeded'),
    ),
    'red',
    /^The rollout is stuck, no progress for 1 min 30 s\./,
  ],
  [
    'paused Deployment',
    object('Deployment', { replicas: 1, paused: true }, { availableReplicas: 1 }),
    'amber',
    /^Paused\./,
  ],
  ['Deployment at 0', object('Deployment', { replicas: 0 }, {}), 'grey', /^Scaled to 0/],
  [
    'object that its controller has not seen',
    object(
      'Deployment',
      { replicas: 1 },
      { observedGeneration: 1 },
      { metadata: { name: 'x', generation: 2 } },
    ),
    'blue',
    /hasn't processed the latest change/,
  ],
  [
    'object that is being deleted',
    object(
      'Deployment',
      {},
      {},
      { metadata: { name: 'x', deletionTimestamp: 'now', finalizers: ['foregroundDeletion'] } },
    ),
    'grey',
    /objects it owns are deleted first/,
  ],
  [
    'ReplicaSet that grows',
    object('ReplicaSet', { replicas: 3 }, { replicas: 1 }),
    'blue',
    /^Creating pods, 1 of 3 so far/,
  ],
  [
    'ReplicationController without a status',
    object('ReplicationController', { replicas: 2 }),
    'blue',
    /^Creating pods, 0 of 2 so far/,
  ],
  [
    'ReplicaSet over quota',
    object(
      'ReplicaSet',
      { replicas: 1 },
      conditionTrue('ReplicaFailure', 'FailedCreate', 'exceeded quota'),
    ),
    'red',
    /can't be created: exceeded quota/,
  ],
  [
    'ReplicaSet of the past',
    object('ReplicaSet', { replicas: 0 }, undefined, {
      metadata: {
        name: 'x',
        ownerReferences: [{ kind: 'Deployment', name: 'web', controller: true }],
      },
    }),
    'grey',
    /earlier revision of Deployment web/,
  ],
  [
    'StatefulSet that grows in order',
    object('StatefulSet', { replicas: 3 }, { readyReplicas: 1, replicas: 2 }),
    'blue',
    /^Creating pods in order, 2 of 3 so far/,
  ],
  [
    'DaemonSet at rest',
    object(
      'DaemonSet',
      {},
      {
        desiredNumberScheduled: 3,
        currentNumberScheduled: 3,
        numberReady: 3,
        updatedNumberScheduled: 3,
      },
    ),
    'green',
    /^A pod is ready on each of 3 nodes\.$/,
  ],
  [
    'DaemonSet with OnDelete',
    object(
      'DaemonSet',
      { updateStrategy: { type: 'OnDelete' } },
      {
        desiredNumberScheduled: 3,
        currentNumberScheduled: 3,
        numberReady: 3,
        updatedNumberScheduled: 1,
      },
    ),
    'green',
    /2 pods have the old template until you delete them \(OnDelete\)/,
  ],
  [
    'failed Job',
    object(
      'Job',
      { backoffLimit: 2 },
      conditionTrue(
        'Failed',
        'BackoffLimitExceeded',
        'Job has reached the specified backoff limit',
      ),
    ),
    'red',
    /specified backoff limit/,
  ],
  [
    'Job with failures',
    object('Job', { completions: 5, backoffLimit: 6 }, { succeeded: 2, active: 1, failed: 1 }),
    'amber',
    /^1 pod running, 2 of 5 succeeded\. 1 pod failed\. The limit is 6 retries\./,
  ],
  [
    'Job with a limit per index',
    object(
      'Job',
      {
        completions: 5,
        completionMode: 'Indexed',
        backoffLimitPerIndex: 1,
        backoffLimit: 2147483647,
      },
      { failed: 1 },
    ),
    'amber',
    /The limit is 1 retry per index\./,
  ],
  [
    'suspended Job',
    object('Job', { suspend: true }, conditionTrue('Suspended')),
    'amber',
    /until you resume/,
  ],
  [
    'suspended CronJob',
    object('CronJob', { schedule: '* * * * *', suspend: true }),
    'amber',
    /^Suspended/,
  ],
  [
    'CronJob of another time zone',
    object('CronJob', { schedule: '0 9 * * *', timeZone: 'Asia/Tokyo' }),
    'green',
    /“0 9 \* \* \*” \(Asia\/Tokyo\)/,
  ],
  ...(
    [
      [
        'blind',
        conditionFalse('ScalingActive', 'FailedGetResourceMetric', 'no metrics'),
        'amber',
        /no metr/,
      ],
      [
        'of a target at 0',
        conditionFalse('ScalingActive', 'ScalingDisabled'),
        'grey',
        /autoscaling is off/,
      ],
      [
        'at its maximum',
        conditionTrue('ScalingLimited', 'TooManyReplicas'),
        'amber',
        /the maximum/,
      ],
      ['at its minimum', conditionTrue('ScalingLimited', 'TooFewReplicas'), 'green', /the minimum/],
    ] as const
  ).map(([what, status, tone, pattern]): Case => {
    const spec = { maxReplicas: 5, scaleTargetRef: { kind: 'Deployment', name: 'web' } }
    const replicas = { currentReplicas: 5, desiredReplicas: 5 }
    const hpa = object('HorizontalPodAutoscaler', spec, { ...replicas, ...status })
    return [`autoscaler ${what}`, hpa, tone, pattern]
  }),
  [
    'PodDisruptionBudget without room',
    object(
      'PodDisruptionBudget',
      {},
      { expectedPods: 2, currentHealthy: 2, desiredHealthy: 2, disruptionsAllowed: 0 },
    ),
    'amber',
    /^No pod can be evicted now.* 2 of 2 pods are healthy, and 2 must stay/,
  ],
  [
    'PodDisruptionBudget that fails',
    object(
      'PodDisruptionBudget',
      {},
      conditionFalse('DisruptionAllowed', 'SyncFailed', 'no scale'),
    ),
    'red',
    /no scale/,
  ],
  [
    'ResourceQuota that is used up in other units',
    object('ResourceQuota', {}, { hard: { cpu: '1', pods: '9' }, used: { cpu: '1000m' } }),
    'amber',
    /^Used up: cpu\./,
  ],
  [
    'Namespace that is being deleted',
    object(
      'Namespace',
      {},
      {
        phase: 'Terminating',
        ...conditionTrue(
          'NamespaceContentRemaining',
          '',
          'Some resources are remaining: pods. has 2',
        ),
      },
    ),
    'grey',
    /pods\. has 2/,
  ],
  [
    'ConfigMap',
    object('ConfigMap', undefined, undefined, { data: { a: 'xyz' } }),
    'grey',
    /^1 value, 3 bytes\. Used by 1 pod\.$/,
  ],
  [
    'Secret',
    object('Secret', undefined, undefined, { type: 'Opaque', data: { a: 'eHl6' } }),
    'grey',
    /^1 value, 3 bytes.*hidden/,
  ],
  [
    'Lease that has expired',
    object('Lease', {
      holderIdentity: 'worker-1',
      leaseDurationSeconds: 40,
      renewTime: '2026-01-01T00:00:30.000000Z',
    }),
    'amber',
    /worker-1 held it until 00:01:10/,
  ],
  [
    'Event',
    object('Event', undefined, undefined, {
      involvedObject: { kind: 'Pod', name: 'web-1' },
      type: 'Warning',
      reason: 'BackOff',
      message: 'Back-off restarting',
      count: 4,
      lastTimestamp: '2026-01-01T00:01:00Z',
    }),
    'amber',
    /^Pod web-1 at 00:01:00, 4 times so far: Back-off/,
  ],
  [
    'EndpointSlice',
    object('EndpointSlice', undefined, undefined, {
      metadata: { name: 'x', labels: { 'kubernetes.io/service-name': 'web' } },
      endpoints: [
        { addresses: ['10.0.0.1'] },
        { addresses: ['10.0.0.2'], conditions: { ready: false } },
      ],
    }),
    'green',
    /Service web\. 1 of 2 endpoints are ready/,
  ],
  [
    'custom resource with a condition',
    object('Thing', {}, conditionFalse('Ready', '', 'not yet.')),
    'amber',
    /Ready is False: not yet\.$/,
  ],
  [
    'custom resource called Job',
    object('Job', {}, undefined, { apiVersion: 'example.com/v1' }),
    'grey',
    /It has no status/,
  ],
]

describe('statusOf', () => {
  it.each(cases)('describes the status of: %s', (_what, subject, tone, sentence) => {
    expect(statusOf(subject, { ...noRelated, pods: [crashing] }).sentence).toMatch(sentence)
    expect(statusOf(subject, noRelated).tone).toBe(tone)
  })
})

describe('a settled StatefulSet with a partition', () => {
  const pod = (ordinal: number, revision: string) =>
    ({
      kind: 'Pod',
      metadata: { name: `db-${ordinal}`, labels: { 'controller-revision-hash': revision } },
      spec: { nodeName: 'w', containers: [{ name: 'c' }] },
      status: { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] },
    }) as unknown as Pod
  const set = (updateStrategy: object, updatedReplicas: number) =>
    object(
      'StatefulSet',
      { replicas: 3, updateStrategy },
      {
        replicas: 3,
        readyReplicas: 3,
        availableReplicas: 3,
        updatedReplicas,
        currentRevision: 'db-1',
        updateRevision: 'db-2',
      },
      { metadata: { name: 'db' } },
    )
  const rolling = set({ type: 'RollingUpdate', rollingUpdate: { partition: 2 } }, 1)
  const pods = [pod(0, 'db-1'), pod(1, 'db-1'), pod(2, 'db-2')]

  it('is ready, and keeps its old pods permanently', () => {
    const related = { ...noRelated, pods }
    const status = statusOf(rolling, related)
    expect(status.tone).toBe('green')
    expect(status.brief).toBe('all 3 ready, 1 updated')
    expect(plannedSteps(rolling, related)).toEqual([])
    expect(comparisonOf(rolling, related).every(({ matches }) => matches)).toBe(true)
  })

  it('replaces the highest old pod at or above the partition', () => {
    const partly = set({ rollingUpdate: { partition: 1 } }, 1)
    const related = { ...noRelated, pods }
    expect(statusOf(partly, related).brief).toBe('rolling out, 1 of 2 updated')
    expect(plannedSteps(partly, related)).toEqual([
      'The StatefulSet controller replaces db-1 with the latest template.',
    ])
  })

  it('waits for the user to delete pods with OnDelete', () => {
    const onDelete = set({ type: 'OnDelete' }, 1)
    const related = { ...noRelated, pods }
    expect(statusOf(onDelete, related).tone).toBe('green')
    expect(plannedSteps(onDelete, related)).toEqual([
      'Pods keep their template until you delete them. New ones get the latest.',
    ])
  })
})

describe('a Job with parallelism and no completions', () => {
  const job = (status: object) => object('Job', { parallelism: 3 }, status)

  it('needs one success', () => {
    const done = job({ succeeded: 3, ...conditionTrue('Complete') })
    expect(statusOf(done, noRelated).brief).toBe('complete, 3 succeeded (1 needed)')
    expect(comparisonOf(done, noRelated).some(({ matches }) => matches === false)).toBe(false)
  })

  it('starts no more pods after the first success, and waits for the running pods', () => {
    expect(plannedSteps(job({ active: 1 }), noRelated)).toEqual([
      'The Job controller creates 2 more pods.',
    ])
    expect(plannedSteps(job({ succeeded: 1, active: 2 }), noRelated)).toEqual([
      'The Job is complete when 2 running pods have ended.',
    ])
  })
})

const required: { readonly [kind: string]: object } = {
  CustomResourceDefinition: {
    spec: {
      group: 'example.com',
      names: { kind: 'Widget', plural: 'widgets' },
      scope: 'Cluster',
      versions: [{ name: 'v1', served: true, storage: true }],
    },
  },
  Gateway: { spec: { gatewayClassName: 'edge', listeners: [] } },
  GatewayClass: { spec: { controllerName: 'example.com/edge' } },
  PersistentVolume: { spec: { capacity: { storage: '1Gi' } } },
  PersistentVolumeClaim: { spec: { resources: { requests: { storage: '1Gi' } } } },
  StorageClass: { provisioner: 'example.com/disk' },
  VolumeAttachment: { spec: { attacher: 'example.com/disk', nodeName: 'worker-1', source: {} } },
  Event: { involvedObject: { kind: 'Pod', name: 'a' } },
  HorizontalPodAutoscaler: {
    spec: { maxReplicas: 3, scaleTargetRef: { kind: 'Deployment', name: 'web' } },
  },
}

const COUNT_FIELDS = [
  'replicas',
  'readyReplicas',
  'updatedReplicas',
  'availableReplicas',
  'observedGeneration',
  'desiredNumberScheduled',
  'currentNumberScheduled',
  'numberReady',
  'numberMisscheduled',
  'succeeded',
  'failed',
  'currentReplicas',
  'desiredReplicas',
  'expectedPods',
]

const CONDITIONS = Object.values(builtInKinds).flatMap(({ conditions = {} }) =>
  Object.keys(conditions),
)

const anyStatus = fc.record({
  figures: fc.dictionary(fc.constantFrom(...COUNT_FIELDS), fc.nat(4)),
  conditions: fc.option(
    fc.array(
      fc.record({
        type: fc.constantFrom(...CONDITIONS),
        status: fc.constantFrom('True', 'False', 'Unknown'),
      }),
    ),
    { nil: undefined },
  ),
})

describe('every built-in kind', () => {
  it.each(Object.keys(groups))(
    '%s has a well-formed status and next steps for any status values',
    (kind) => {
      fc.assert(
        fc.property(fc.option(anyStatus, { nil: undefined }), fc.nat(4), (status, replicas) => {
          const kubeObject = object(
            kind,
            { replicas },
            status && { ...status.figures, conditions: status.conditions },
            required[kind],
          )
          for (const related of [noRelated, { ...noRelated, pods: [crashing] }]) {
            const { word, sentence } = statusOf(kubeObject, related)
            const steps = plannedSteps(kubeObject, related)
            const rows = comparisonOf(kubeObject, related).flatMap(({ desired, observed }) => [
              desired,
              observed,
            ])
            const facts =
              kindOf(kubeObject)
                .details?.(kubeObject, epochMs)
                ?.facts.map(({ text }) => text) ?? []
            for (const text of [sentence, ...steps, ...rows, ...facts]) {
              expect(text).not.toMatch(/undefined|NaN|null|\[object|\.\./)
            }
            if (kind !== 'Event') expect(word).not.toBe('')
            for (const text of [sentence, ...steps]) expect(text).toMatch(/^\S.*\S$/)
          }
        }),
        { numRuns: 60 },
      )
    },
  )

  it.each(Object.entries(builtInKinds))('%s explains its conditions', (_, kind) => {
    for (const type of Object.keys(kind.conditions ?? {})) {
      for (const status of ['True', 'False']) {
        expect(conditionMeaning(kind, { type, status }).text).toMatch(/\.$/)
      }
    }
  })
})

it.each([
  ['Ingress', { ingressClassName: 'nginx' }, true],
  ['Ingress', { ingressClassName: 'traefik' }, false],
  ['IngressClass', { controller: 'k8s.io/ingress-nginx' }, true],
  ['IngressClass', { controller: 'nginx.org/ingress-controller' }, false],
])('notes the retirement of ingress-nginx for an %s with %j: %s', (kind, spec, hasNote) => {
  const subject = object(kind, spec)
  const { note = '' } = kindOf(subject).details?.(subject, epochMs) ?? {}
  expect(note.includes('ingress-nginx was retired')).toBe(hasNote)
})
