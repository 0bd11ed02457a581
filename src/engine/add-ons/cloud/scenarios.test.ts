import { expect, it } from 'vitest'
import { type Scenario, scenario } from '../../../testing/scenario/scenario'
import type { Node, Pod, Service } from '../../api/generated/core-v1'
import { EVENTS, NODES, PODS, SERVICES } from '../../api/resources'
import { minutes, seconds } from '../../sim/time'

const web = (replicas: number, policy = 'Cluster') => `apiVersion: apps/v1
kind: Deployment
metadata: { name: web, namespace: default }
spec:
  replicas: ${replicas}
  selector: { matchLabels: { app: web } }
  template:
    metadata: { labels: { app: web } }
    spec: { containers: [{ name: c, image: "nginx:1.27" }] }
---
apiVersion: v1
kind: Service
metadata: { name: web, namespace: default }
spec:
  type: LoadBalancer
  externalTrafficPolicy: ${policy}
  selector: { app: web }
  ports: [{ port: 80 }]
`

const addressOf = (c: Scenario) =>
  c.get<Service>(SERVICES, 'default/web')?.status?.loadBalancer?.ingress?.[0]?.ip

/** The sorted names of the first load balancer's healthy targets. */
function healthy(c: Scenario): string[] {
  const [balancer] = c.state.provider?.balancers ?? []
  const targets = balancer?.targets.filter(({ isHealthy }) => isHealthy) ?? []
  return targets.map(({ machine }) => machine).sort()
}

const nodesOfPods = (c: Scenario) =>
  c
    .list<Pod>(PODS, 'default')
    .filter(({ status }) => status.phase === 'Running')
    .map(({ spec }) => spec.nodeName ?? '')
    .sort()

it("a load balancer's health check moves traffic away from a lost worker", () => {
  const c = scenario({ masters: 1, workers: 3, provider: 'cloud', hosted: true })
  c.boot()
  c.apply(web(2, 'Local'))
  c.until('the Service has an address', () => addressOf(c) !== undefined)
  c.until('the nodes with a pod are healthy', () => healthy(c).join() === nodesOfPods(c).join())
  const podNodes = nodesOfPods(c)
  expect(podNodes.length).toBe(2)
  const url = `http://${addressOf(c)}`
  expect(c.responsesByPod(url, 20, 'internet').size).toBe(2)
  c.machine(podNodes[0] as string).powerOff('abrupt')
  c.until('the lost node is unhealthy', () => healthy(c).join() === podNodes[1], seconds(40))
  expect(c.responsesByPod(url, 10, 'internet').size).toBe(1)
})

it('no load balancer leaks when the cloud-controller-manager crashes while creating it', () => {
  const c = scenario({ masters: 3, workers: 2, provider: 'cloud' })
  c.boot()
  const controller = 'cloud-controller-manager'
  c.apply(web(1))
  c.until('a load balancer is being created', () => c.state.provider?.balancers.length === 1)
  expect(addressOf(c)).toBeUndefined()
  const leader = c.leaseHolder(controller) ?? ''
  c.perform({ type: 'crashProcess', machine: leader, process: controller })
  c.delete(SERVICES, 'default/web')
  c.perform({ type: 'setCloudApi', state: 'failing' })
  c.advance(minutes(1))
  // The finalizer keeps the Service until its load balancer is deleted.
  expect(c.get(SERVICES, 'default/web')).toBeDefined()
  expect(c.state.provider?.balancers.length).toBe(1)
  c.perform({ type: 'setCloudApi', state: 'ok' })
  c.until('the Service is gone', () => !c.get(SERVICES, 'default/web'), minutes(5))
  c.advance(minutes(1))
  expect(c.state.provider?.balancers).toEqual([])
})

it("a Service eventually gets an address while the provider's API is throttled", () => {
  const c = scenario({ masters: 1, workers: 1, provider: 'cloud', hosted: true })
  c.boot()
  c.advance(minutes(1))
  c.perform({ type: 'setCloudApi', state: 'throttled' })
  c.apply(web(1))
  c.until('the Service has an address', () => addressOf(c) !== undefined, minutes(10))
})

it("a node that was deleted during an outage of the provider's API is later removed from the targets", () => {
  const c = scenario({ masters: 1, workers: 3, provider: 'cloud', hosted: true })
  c.boot()
  c.apply(web(1))
  c.until('all nodes are healthy', () => !!addressOf(c) && healthy(c).length === 3)
  c.perform({ type: 'setCloudApi', state: 'failing' })
  c.delete(NODES, 'worker-3')
  c.advance(seconds(30))
  expect(healthy(c)).toContain('worker-3')
  c.perform({ type: 'setCloudApi', state: 'ok' })
  c.until('the node is no longer a target', () => !healthy(c).includes('worker-3'), minutes(5))
})

it('a node becomes schedulable again after its scale-down fails', () => {
  const c = scenario({ masters: 1, workers: 1, provider: 'cloud', hosted: true })
  c.boot()
  const withCpuRequest = (replicas: number) =>
    web(replicas).replace('1.27" }', '1.27", resources: { requests: { cpu: "1500m" } } }')
  c.apply(withCpuRequest(4))
  c.until('all run', () => nodesOfPods(c).length === 4, minutes(5))
  c.apply(withCpuRequest(1))
  const hasToBeDeletedTaint = () =>
    c
      .list<Node>(NODES)
      .some(({ spec }) => spec.taints?.some(({ key }) => key === 'ToBeDeletedByClusterAutoscaler'))
  c.until('a node is tainted for deletion', hasToBeDeletedTaint, minutes(30))
  c.perform({ type: 'setCloudApi', state: 'failing' })
  const hasFailed = () => c.list(EVENTS).some(({ reason }) => reason === 'ScaleDownFailed')
  c.until('the scale-down fails', hasFailed, minutes(3))
  c.perform({ type: 'setCloudApi', state: 'ok' })
  c.until('the taint is removed', () => !hasToBeDeletedTaint(), seconds(30))
})
