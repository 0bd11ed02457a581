import { describe, expect, it } from 'vitest'
import { type Scenario, scenario } from '../../../testing/scenario/scenario'
import type { Event, Node, Pod, Service } from '../../api/generated/core-v1'
import { EVENTS, NODES, PODS, SERVICES } from '../../api/resources'
import type { ClusterSpec, ExpanderName } from '../../lab/spec/spec'
import { minutes, seconds } from '../../sim/time'
import { bestOptions, type ScaleUpOption } from './autoscaler/expander'

const cloud = { masters: 1, workers: 1, provider: 'cloud', hosted: true } as const
const big = { name: 'big', cpu: '16', memory: '32Gi', max: 3 }

const web = (replicas: number, cpu: string) => `apiVersion: apps/v1
kind: Deployment
metadata: { name: web, namespace: default }
spec:
  replicas: ${replicas}
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec: { containers: [{ name: c, image: "nginx:1.27", resources: { requests: { cpu: "${cpu}" } } }] }
`

function eventMessages(c: Scenario, reason: string): string[] {
  const events = c.list<Event>(EVENTS).filter((event) => event.reason === reason)
  return [...new Set(events.map(({ message = '' }) => message))]
}

const running = (c: Scenario) =>
  c.list<Pod>(PODS, 'default').filter(({ status }) => status.phase === 'Running').length

describe('several node groups', () => {
  it.each([false, true])(
    'scale up from zero in the group that fits the pods, hosted: %s',
    (hosted) => {
      const c = scenario({ ...cloud, hosted, nodeGroups: [big] })
      c.boot()
      c.apply(web(2, '10'))
      c.until('the pods run', () => running(c) === 2, minutes(3))
      expect(eventMessages(c, 'TriggeredScaleUp')).toEqual([
        'pod triggered scale-up: [{big 0->2 (max: 3)}]',
      ])
      const [node] = c.list<Node>(NODES).filter(({ status }) => status.capacity?.cpu === '16')
      expect(node?.metadata.labels?.['node.kubernetes.io/instance-type']).toBe('standard-16')
      expect(c.state.provider?.groups.map(({ name, size }) => `${name} ${size}`)).toEqual([
        'workers 1',
        'big 2',
      ])
      c.apply(web(1, '20'))
      c.advance(seconds(30))
      expect(eventMessages(c, 'NotTriggerScaleUp')).toEqual([
        "pod didn't trigger scale-up: 2 Insufficient cpu",
      ])
    },
  )

  it('scale down even if another group is below its minimum size', () => {
    const c = scenario({ ...cloud, workers: 2, nodeGroups: [big] })
    c.boot()
    c.perform({ type: 'deleteInstance', machine: 'worker-2' })
    c.advance(minutes(2))
    c.apply(web(1, '10'))
    c.until('the pod runs', () => running(c) === 1, minutes(3))
    const sizes = () => c.state.provider?.groups.map(({ size }) => size)
    expect(sizes()).toEqual([1, 1])
    c.apply(web(0, '10'))
    c.until('the new node is removed', () => sizes()?.[1] === 0, minutes(30))
  })

  it('share the free capacity during scale-down, so that no needed node is removed', () => {
    const size = { cpu: '6', memory: '12Gi' }
    const nodeGroups = [
      { ...size, name: 'a', max: 1 },
      { ...size, name: 'b', max: 2 },
    ]
    const c = scenario({ ...cloud, managed: 'gke', nodeGroups })
    c.boot()
    const pods = (name: string, cpu: string, replicas: number, pool = '') => {
      const nodeSelector = pool && `nodeSelector: { cloud.google.com/gke-nodepool: ${pool} }, `
      const all = web(replicas, cpu).replaceAll('web', name)
      c.apply(all.replace('{ containers:', `{ ${nodeSelector}containers:`))
    }
    pods('kept', '1900m', 1)
    pods('plug', '1500m', 1)
    c.until('the first worker is full', () => running(c) === 2)
    pods('filler-a', '4200m', 1, 'a')
    pods('filler-b', '4200m', 1, 'b')
    pods('big', '4600m', 1, 'b')
    c.until('three nodes are added', () => running(c) === 5, minutes(5))
    pods('small', '1500m', 2)
    c.until('one small pod is in each group', () => running(c) === 7)
    for (const name of ['plug', 'filler-a', 'filler-b']) pods(name, '1', 0)
    const sizes = () => c.state.provider?.groups.map(({ size }) => size)
    expect(sizes()).toEqual([1, 1, 2])
    const scaleUps = eventMessages(c, 'ScaledUpGroup')
    c.until('a node is removed', () => sizes()?.join() !== '1,1,2', minutes(30))
    c.advance(minutes(15))
    expect(sizes()).toEqual([1, 0, 2])
    expect(running(c)).toBe(4)
    expect(eventMessages(c, 'ScaledUpGroup')).toEqual(scaleUps)
  })

  it('are ranked by the expander', () => {
    const option = (name: string, cpu: number, waste: number, count: number) =>
      ({
        group: { name, millsPerHour: cpu * 38 },
        plan: { count, helped: Array.from({ length: name === 'most' ? 9 : 4 }) },
        waste,
      }) as unknown as ScaleUpOption
    const options = [
      option('tight', 4, 0.1, 4),
      option('most', 8, 0.6, 3),
      option('few', 32, 1.2, 1),
      option('cheap', 2, 0.9, 2),
    ]
    const namesBy = (expander: ExpanderName) =>
      bestOptions(expander, options).map(({ group }) => group.name)
    expect(namesBy('least-waste')).toEqual(['tight'])
    expect(namesBy('most-pods')).toEqual(['most'])
    expect(namesBy('least-nodes')).toEqual(['few'])
    expect(namesBy('price')).toEqual(['cheap'])
    expect(namesBy('random').length).toBe(4)
  })
})

describe('an exhausted quota', () => {
  const spec: Partial<ClusterSpec> = { ...cloud, managed: 'aks', region: 'westeurope' }

  it('fails a scale-up, which the autoscaler reports and retries', () => {
    const c = scenario(spec)
    c.boot()
    c.perform({ type: 'setCloudQuota', quota: 'cpus', max: 6 })
    c.apply(web(8, '1'))
    c.until(
      'the scale-up has failed',
      () => eventMessages(c, 'FailedToScaleUpGroup').length > 0,
      minutes(1),
    )
    expect(eventMessages(c, 'FailedToScaleUpGroup')).toEqual([
      'Scale-up failed for group nodepool1: Code="OperationNotAllowed" Message="Operation could ' +
        'not be completed as it results in exceeding approved Total Regional Cores quota. ' +
        'Maximum allowed: 6, Current in use: 4, Additional requested: 8."',
    ])
    c.until(
      'the pods have events',
      () => eventMessages(c, 'NotTriggerScaleUp').length > 0,
      minutes(1),
    )
    expect(eventMessages(c, 'NotTriggerScaleUp')).toEqual([
      "pod didn't trigger scale-up: 1 in backoff after failed scale-up",
    ])
    c.perform({ type: 'setCloudQuota', quota: 'cpus', max: 100 })
    c.until('the pods run', () => running(c) === 8, minutes(10))
  })

  it.each([
    ['gke', /due to OutOfResource.QUOTA_EXCEEDED; source errors: .*Quota 'CPUS' exceeded/],
    ['eks', /due to OutOfResource.placeholder-cannot-be-fulfilled; source errors: AWS cannot/],
  ] as const)('causes a partial scale-up on %s, and the shortfall is reported', (managed, why) => {
    const c = scenario({
      ...cloud,
      managed,
      region: managed === 'gke' ? 'us-central1' : 'us-east-1',
    })
    c.boot()
    // Create the pods well before the autoscaler's next scan, so that the scan sees all of them.
    c.advance(seconds(7))
    const [, cpus] = c.state.provider?.quotas ?? []
    c.perform({ type: 'setCloudQuota', quota: 'cpus', max: (cpus?.used ?? 0) + 5 })
    c.apply(web(8, '1'))
    c.until(
      'the remaining quota is used',
      () => c.state.provider?.groups[0]?.size === 2,
      minutes(1),
    )
    c.until(
      'the shortfall is reported',
      () => eventMessages(c, 'ScaleUpFailed').length > 0,
      minutes(1),
    )
    expect(eventMessages(c, 'ScaleUpFailed')).toEqual([expect.stringMatching(why)])
    expect(eventMessages(c, 'ScaleUpFailed')[0]).toMatch(/^Failed adding 1 nodes to group /)
    c.until('the new node runs pods', () => running(c) > 5, minutes(3))
    c.perform({ type: 'setCloudQuota', quota: 'cpus', max: 100 })
    c.until('all pods run', () => running(c) === 8, minutes(10))
  })

  it('leaves a Service without an address until the quota is raised', () => {
    const c = scenario(spec)
    c.boot()
    c.perform({ type: 'setCloudQuota', quota: 'loadBalancers', max: 0 })
    c.apply(`apiVersion: v1
kind: Service
metadata: { name: web, namespace: default }
spec: { type: LoadBalancer, selector: { app: web }, ports: [{ port: 80 }] }
`)
    c.advance(seconds(30))
    expect(eventMessages(c, 'SyncLoadBalancerFailed')).toEqual([
      'Error syncing load balancer: failed to ensure load balancer: ' +
        'Code="PublicIPCountLimitReached" Message="Cannot create more than 0 public IP addresses ' +
        'for this subscription in this region."',
    ])
    c.perform({ type: 'setCloudQuota', quota: 'loadBalancers', max: 5 })
    const hasAddress = () =>
      !!c.get<Service>(SERVICES, 'default/web')?.status?.loadBalancer?.ingress
    c.until('it has an address', hasAddress)
    expect(c.state.provider?.quotas.at(-1)).toEqual({ name: 'loadBalancers', used: 1, max: 5 })
  })
})

describe('on-premises workers in a cloud cluster', () => {
  const mixed = { ...cloud, masters: 1, workers: 3, ownWorkers: 1 }

  it('have no provider ID, and the cloud controllers neither taint nor delete their Nodes', () => {
    const c = scenario(mixed)
    c.boot()
    const node = () => c.get<Node>(NODES, 'worker-3')
    expect(node()?.spec.providerID).toBeUndefined()
    expect(node()?.spec.taints).toBeUndefined()
    expect(node()?.metadata.labels?.['topology.kubernetes.io/zone']).toBe('on-prem')
    expect(c.state.provider?.instances.map(({ machine }) => machine)).toEqual([
      'worker-1',
      'worker-2',
    ])
    c.machine('worker-3').powerOff('abrupt')
    c.machine('worker-2').powerOff('abrupt')
    const shutdown = 'node.cloudprovider.kubernetes.io/shutdown'
    const isShutDown = (name: string) =>
      c.get<Node>(NODES, name)?.spec.taints?.some(({ key }) => key === shutdown) === true
    c.until('the instance is tainted', () => isShutDown('worker-2'), minutes(2))
    c.advance(minutes(1))
    expect(isShutDown('worker-3')).toBe(false)
    expect(node()).toBeDefined()
  })

  it("aren't load balancer targets, but their pods receive the traffic", () => {
    const c = scenario(mixed)
    c.boot()
    c.apply(`apiVersion: v1
kind: Pod
metadata: { name: web, namespace: default, labels: { app: web } }
spec:
  nodeSelector: { topology.kubernetes.io/zone: on-prem }
  containers: [{ name: c, image: "nginx:1.27" }]
---
apiVersion: v1
kind: Service
metadata: { name: web, namespace: default }
spec: { type: LoadBalancer, selector: { app: web }, ports: [{ port: 80 }] }
`)
    const address = () =>
      c.get<Service>(SERVICES, 'default/web')?.status?.loadBalancer?.ingress?.[0]?.ip
    c.until('it has an address', () => address() !== undefined)
    c.until('the pod runs', () => running(c) === 1)
    c.advance(seconds(20))
    const [balancer] = c.state.provider?.balancers ?? []
    expect(balancer?.targets.map(({ machine }) => machine)).toEqual(['worker-1', 'worker-2'])
    expect(c.request('internet', `http://${address()}/`)).toMatchObject({
      status: 200,
      node: 'worker-3',
    })
  })

  it('can be added and removed manually', () => {
    const c = scenario(mixed)
    c.boot()
    c.perform({ type: 'addWorker', own: true })
    c.until('it is Ready', () => c.cluster.ready() && !!c.get(NODES, 'worker-4'))
    expect(c.get<Node>(NODES, 'worker-4')?.spec.providerID).toBeUndefined()
    c.perform({ type: 'removeWorker', machine: 'worker-4' })
    c.advance(minutes(2))
    // As on bare metal, the Node of a removed machine stays until the user deletes it.
    expect(c.get(NODES, 'worker-4')).toBeDefined()
  })
})
