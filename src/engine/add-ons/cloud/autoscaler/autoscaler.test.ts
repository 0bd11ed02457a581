import { describe, expect, it } from 'vitest'
import { type Scenario, scenario } from '../../../../testing/scenario/scenario'
import type { ConfigMap, Event, Node, Pod } from '../../../api/generated/core-v1'
import { formatTime } from '../../../api/machinery/time'
import { CONFIGMAPS, DEPLOYMENTS, EVENTS, NODES, PODS } from '../../../api/resources'
import { minutes, seconds } from '../../../sim/time'
import { blockerOf, isSkippedByDrain } from './drainability'
import { defaultAutoscaler } from './options'
import { allocatedNodeOf, needsScaleUp } from './pod-filters'

const web = (replicas: number, extra = '') => `apiVersion: apps/v1
kind: Deployment
metadata: { name: web, namespace: default }
spec:
  replicas: ${replicas}
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec:
      ${extra}
      containers: [{ name: c, image: "nginx:1.27", resources: { requests: { cpu: "1" } } }]
`

const nodes = (c: Scenario) =>
  c.list<Node>(NODES).filter(({ metadata }) => /^worker/.test(metadata.name))
const isRunning = ({ status }: Pod) => status.phase === 'Running'
const running = (c: Scenario) => c.list<Pod>(PODS, 'default').filter(isRunning).length

function eventMessages(c: Scenario, reason: string): string[] {
  const events = c.list<Event>(EVENTS).filter((event) => event.reason === reason)
  return [...new Set(events.map(({ message = '' }) => message))]
}

describe.each([false, true])('a node group, hosted: %s', (hosted) => {
  it('scales up for unschedulable pods, and scales down after they are deleted', () => {
    const c = scenario({ masters: 1, workers: 1, provider: 'cloud', hosted })
    c.boot()
    c.apply(web(10))
    c.until('all pods run', () => running(c) === 10, minutes(3))
    expect(nodes(c).length).toBe(3)
    expect(eventMessages(c, 'TriggeredScaleUp')).toEqual([
      'pod triggered scale-up: [{workers 1->3 (max: 11)}]',
    ])
    const status = c.get<ConfigMap>(CONFIGMAPS, 'kube-system/cluster-autoscaler-status')
    expect(status?.data?.status).toContain('cloudProviderTarget: 3')
    c.patch(DEPLOYMENTS, 'default/web', { spec: { replicas: 1 } })
    c.advance(minutes(9))
    expect(nodes(c).length).toBe(3)
    const isCordoned = ({ spec }: Node) => spec.unschedulable === true
    c.until('a worker is cordoned', () => nodes(c).some(isCordoned), minutes(6))
    c.until('the new workers are removed', () => nodes(c).length === 1, minutes(6))
    expect(c.state.provider?.instances.length).toBe(hosted ? 1 : 2)
    c.until('the pod runs', () => running(c) === 1)
    expect(eventMessages(c, 'ScaleDown')).toContain('node removed by cluster autoscaler')
  })
})

it('replaces a worker that is down, and removes it after 20 minutes', () => {
  const c = scenario({ masters: 1, workers: 2, provider: 'cloud', hosted: true })
  c.boot()
  const toleration = '{ key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute'
  c.apply(web(6, `tolerations: [${toleration}, tolerationSeconds: 1 }]`))
  const isServing = (pod: Pod) => isRunning(pod) && !pod.metadata.deletionTimestamp
  const serving = () => c.list<Pod>(PODS, 'default').filter(isServing).length
  c.until('all pods run', () => serving() === 6)
  c.machine('worker-2').powerOff('abrupt')
  c.until('a worker is added', () => nodes(c).length === 3, minutes(3))
  c.until('all pods run again', () => serving() === 6)
  c.advance(minutes(18))
  const status = c.get<ConfigMap>(CONFIGMAPS, 'kube-system/cluster-autoscaler-status')
  expect(status?.data?.status).toMatch(/unready:\s+total: 1.*scaleUp:\s+status: NoActivity/s)
  c.until('the unready worker is removed', () => !c.get(NODES, 'worker-2'), minutes(10))
  expect(nodes(c).map(({ metadata }) => metadata.name)).toEqual(['worker-1', 'worker-3'])
})

describe('an unschedulable pod', () => {
  const conditions = [{ type: 'PodScheduled', status: 'False', reason: 'Unschedulable' }]
  const pod = ({ metadata = {}, spec = {}, status = {} }) =>
    ({
      metadata: { name: 'p', creationTimestamp: formatTime(0), ...metadata },
      spec: { containers: [], ...spec },
      status: { conditions, ...status },
    }) as Pod

  it('counts as running on the node on which it has preempted others', () => {
    const nominated = pod({ status: { nominatedNodeName: 'a' } })
    expect([needsScaleUp(nominated, 0), allocatedNodeOf(nominated)]).toEqual([false, 'a'])
    expect([needsScaleUp(pod({}), 0), allocatedNodeOf(pod({}))]).toEqual([true, undefined])
  })

  it('triggers no scale-up if it belongs to a DaemonSet', () => {
    const ownerReferences = [{ kind: 'DaemonSet', controller: true }]
    expect(needsScaleUp(pod({ metadata: { ownerReferences } }), 0)).toBe(false)
  })

  it('triggers a scale-up only after its pod-scale-up-delay', () => {
    const annotations = { 'cluster-autoscaler.kubernetes.io/pod-scale-up-delay': '2m' }
    const needsAfter = (age: number) =>
      needsScaleUp(pod({ metadata: { annotations } }), minutes(age))
    expect([1, 3].map(needsAfter)).toEqual([false, true])
  })

  it('neither adds nor keeps a node if its priority is below -10', () => {
    const bound = pod({ spec: { priority: -11, nodeName: 'a' } })
    expect([allocatedNodeOf(bound), isSkippedByDrain(bound)]).toEqual([undefined, true])
    const needsAt = (priority: number) => needsScaleUp(pod({ spec: { priority } }), 0)
    expect([-11, -10].map(needsAt)).toEqual([false, true])
  })
})

it('reports why a pod triggers no scale-up', () => {
  const c = scenario({ masters: 1, workers: 1, provider: 'cloud', hosted: true })
  c.boot()
  c.apply(web(1, 'nodeSelector: { disk: ssd }'))
  c.advance(seconds(30))
  expect(eventMessages(c, 'NotTriggerScaleUp')).toEqual([
    "pod didn't trigger scale-up: 1 node(s) didn't match Pod's node affinity/selector",
  ])
  expect(nodes(c).length).toBe(1)
  const annotations = { 'cluster-autoscaler.kubernetes.io/enable-ds-eviction': 'true' }
  c.patch(DEPLOYMENTS, 'default/web', { spec: { template: { metadata: { annotations } } } })
  c.advance(seconds(5))
  expect(eventMessages(c, 'NotSimulated')).toEqual([
    "Kubarium doesn't simulate the annotation cluster-autoscaler.kubernetes.io/enable-ds-eviction, so it has no effect",
  ])
})

describe('pods that block the removal of their node', () => {
  const owner = { apiVersion: 'apps/v1', kind: 'ReplicaSet', name: 'a', uid: 'b', controller: true }
  const pod = (metadata: object, spec: object = {}) =>
    ({ metadata: { name: 'p', namespace: 'default', ...metadata }, spec, status: {} }) as Pod
  const owned = { ownerReferences: [owner] }
  const safeToEvict = (value: string) => ({
    annotations: { 'cluster-autoscaler.kubernetes.io/safe-to-evict': value },
  })
  const context = { ...defaultAutoscaler, now: minutes(61) }
  const systemPod = (createdAt: number) =>
    pod({ ...owned, namespace: 'kube-system', creationTimestamp: formatTime(createdAt) })
  const scratch = { volumes: [{ name: 'tmp', emptyDir: {} }] }
  it.each([
    ['a pod of a ReplicaSet', pod(owned), undefined],
    ['a pod without a controller', pod({}), 'NotReplicated'],
    ['the same, marked as safe', pod(safeToEvict('true')), undefined],
    [
      'a pod marked as not safe',
      pod({ ...owned, ...safeToEvict('false') }),
      'NotSafeToEvictAnnotation',
    ],
    ['a pod that must complete', pod(safeToEvict('on-completion')), 'NotSafeToEvictAnnotation'],
    ['a pod with local storage', pod(owned, scratch), 'LocalStorageRequested'],
    ['the same, marked as safe', pod({ ...owned, ...safeToEvict('true') }, scratch), undefined],
    ['a pod in kube-system', systemPod(minutes(2)), 'UnmovableKubeSystemPod'],
    ['the same, older than an hour', systemPod(0), undefined],
  ])('%s', (_, pod, blocker) => {
    expect(blockerOf(pod, [], context)).toBe(blocker)
  })

  it('a pod whose PodDisruptionBudget allows no disruptions', () => {
    const labels = { app: 'web' }
    const budget = {
      metadata: { name: 'b', namespace: 'default' },
      spec: { selector: { matchLabels: labels } },
      status: { disruptionsAllowed: 0 },
    }
    expect(blockerOf(pod({ ...owned, labels }), [budget], context)).toBe('NotEnoughPdb')
  })
})
