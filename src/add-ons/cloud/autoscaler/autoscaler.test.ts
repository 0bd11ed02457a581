import { describe, expect, it } from 'vitest'
import type { ConfigMap, Event, Node, Pod } from '../../../api/generated/core-v1'
import { CONFIGMAPS, DEPLOYMENTS, EVENTS, NODES, PODS } from '../../../api/resources'
import { minutes, seconds } from '../../../sim/time'
import { type Scenario, scenario } from '../../../testing/scenario/scenario'
import { blockerOf } from './drainability'
import { defaultAutoscaler } from './options'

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
    c.until('the new workers are removed', () => nodes(c).length === 1, minutes(6))
    expect(c.state.provider?.instances.length).toBe(hosted ? 1 : 2)
    c.until('the pod runs', () => running(c) === 1)
    expect(eventMessages(c, 'ScaleDown')).toContain('node removed by cluster autoscaler')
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
})

describe('pods that block the removal of their node', () => {
  const owner = { apiVersion: 'apps/v1', kind: 'ReplicaSet', name: 'a', uid: 'b', controller: true }
  const pod = (metadata: object, spec: object = {}) =>
    ({ metadata: { name: 'p', namespace: 'default', ...metadata }, spec, status: {} }) as Pod
  const owned = { ownerReferences: [owner] }
  const safeToEvict = (value: string) => ({
    annotations: { 'cluster-autoscaler.kubernetes.io/safe-to-evict': value },
  })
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
    ['a pod with local storage', pod(owned, scratch), 'LocalStorageRequested'],
    ['the same, marked as safe', pod({ ...owned, ...safeToEvict('true') }, scratch), undefined],
    ['a pod in kube-system', pod({ ...owned, namespace: 'kube-system' }), 'UnmovableKubeSystemPod'],
  ])('%s', (_, pod, blocker) => {
    expect(blockerOf(pod, [], defaultAutoscaler)).toBe(blocker)
  })

  it('a pod whose PodDisruptionBudget allows no disruptions', () => {
    const labels = { app: 'web' }
    const budget = {
      metadata: { name: 'b', namespace: 'default' },
      spec: { selector: { matchLabels: labels } },
      status: { disruptionsAllowed: 0 },
    }
    expect(blockerOf(pod({ ...owned, labels }), [budget], defaultAutoscaler)).toBe('NotEnoughPdb')
  })
})
