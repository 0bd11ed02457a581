import { describe, expect, it } from 'vitest'
import { type Scenario, scenario } from '../../../testing/scenario/scenario'
import { workstationAt } from '../../../testing/workstation/workstation'
import type { Event, Node, Pod, Service } from '../../api/generated/core-v1'
import { EVENTS, NODES, PODS, SERVICES } from '../../api/resources'
import { minutes, seconds } from '../../sim/time'

const cloud = { masters: 1, workers: 2, provider: 'cloud' } as const

function eventsOf(c: Scenario, name: string): string[] {
  return [...c.list<Event>(EVENTS)]
    .filter(({ involvedObject }) => involvedObject.name === name)
    .sort((a, b) => Number(a.metadata.resourceVersion) - Number(b.metadata.resourceVersion))
    .map(({ type, reason, message }) => `${type} ${reason} ${message}`)
}

const taintsOf = (node: Node | undefined) => (node?.spec.taints ?? []).map(({ key }) => key)

const web = `apiVersion: v1
kind: Pod
metadata: { name: web, labels: { app: web } }
spec: { containers: [{ name: c, image: "nginx:1.27" }] }
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec: { type: LoadBalancer, selector: { app: web }, ports: [{ port: 80 }] }
`

describe.each([false, true])('a cluster in a cloud, hosted: %s', (hosted) => {
  it('has Nodes that the cloud node controller has initialized', () => {
    const c = scenario({ ...cloud, hosted })
    c.boot()
    const node = c.get<Node>(NODES, 'worker-2')
    expect(taintsOf(node)).toEqual([])
    expect(node?.spec.providerID).toMatch(/^kubarium:\/\/lab\/b\/i-[0-9a-f]{16}$/)
    expect(node?.metadata.labels).toMatchObject({
      'node.kubernetes.io/instance-type': 'standard-4',
      'topology.kubernetes.io/region': 'lab',
      'topology.kubernetes.io/zone': 'b',
    })
    expect(c.leaseHolder('cloud-controller-manager')).toBe('master-1')
    expect(c.state.provider?.instances.map(({ machine }) => machine)).toEqual([
      ...(hosted ? [] : ['master-1']),
      'worker-1',
      'worker-2',
    ])
  })
})

describe('a Service of type LoadBalancer', () => {
  it('gets a load balancer with a reachable address, which is deleted with the Service', () => {
    const c = scenario({ ...cloud, hosted: true })
    c.boot()
    c.apply(web)
    const service = () => c.get<Service>(SERVICES, 'default/web')
    const address = () => service()?.status?.loadBalancer?.ingress?.[0]?.ip
    c.until('the Service has an address', () => address() !== undefined, seconds(30))
    c.until(
      'a target is healthy',
      () => c.state.provider?.balancers[0]?.targets.every(({ isHealthy }) => isHealthy) === true,
    )
    for (const from of ['outside', 'internet']) {
      expect(c.request(from, `http://${address()}/`)).toMatchObject({ status: 200 })
    }
    const ip = address()
    expect(service()?.metadata.finalizers).toEqual(['service.kubernetes.io/load-balancer-cleanup'])
    c.delete(SERVICES, 'default/web')
    c.until('the Service is gone', () => service() === undefined)
    expect(c.state.provider?.balancers).toEqual([])
    expect(c.request('internet', `http://${ip}/`).error).toBe('Connection timed out')
    c.advance(seconds(5))
    expect(eventsOf(c, 'web').filter((event) => event.includes('LoadBalancer'))).toEqual([
      'Normal EnsuringLoadBalancer Ensuring load balancer',
      'Normal EnsuredLoadBalancer Ensured load balancer',
      'Normal DeletingLoadBalancer Deleting load balancer',
      'Normal DeletedLoadBalancer Deleted load balancer',
    ])
  })

  it('accepts traffic only from its loadBalancerSourceRanges', () => {
    const c = scenario({ ...cloud, hosted: true })
    c.boot()
    const withSourceRanges = (range: string) =>
      web.replace(
        'type: LoadBalancer, ',
        `type: LoadBalancer, loadBalancerSourceRanges: [${range}], `,
      )
    const requestStatus = () => {
      const service = c.get<Service>(SERVICES, 'default/web')
      const url = `http://${service?.status?.loadBalancer?.ingress?.[0]?.ip}/`
      return c.request('internet', url).status
    }
    c.apply(withSourceRanges('192.0.2.0/24'))
    c.advance(seconds(30))
    expect(requestStatus()).toBe(0)
    c.apply(withSourceRanges('192.0.2.0/24, 198.51.100.0/24'))
    c.advance(seconds(5))
    expect(requestStatus()).toBe(200)
  })

  it('gets no address on bare metal, or with another loadBalancerClass', () => {
    for (const provider of ['none', 'cloud'] as const) {
      const c = scenario({ ...cloud, provider })
      c.boot()
      const classField = provider === 'cloud' ? 'loadBalancerClass: example.com/other, ' : ''
      c.apply(web.replace('type: LoadBalancer, ', `type: LoadBalancer, ${classField}`))
      c.advance(minutes(1))
      const service = c.get<Service>(SERVICES, 'default/web')
      expect(service?.status?.loadBalancer?.ingress).toBeUndefined()
      expect(service?.metadata.finalizers).toBeUndefined()
    }
  })
})

it('on EKS, a load balancer is a proxy with a DNS name and no address', () => {
  const c = scenario({ ...cloud, hosted: true, managed: 'eks', region: 'us-east-1' })
  c.boot()
  c.apply(web)
  const ingress = () => c.get<Service>(SERVICES, 'default/web')?.status?.loadBalancer?.ingress
  c.until('the Service has a load balancer', () => ingress() !== undefined, minutes(2))
  expect(ingress()).toEqual([{ hostname: expect.stringMatching(/\.elb\.amazonaws\.com$/) }])
  const url = `http://${ingress()?.[0]?.hostname}`
  const [pod] = c.list<Pod>(PODS, 'default')
  for (const from of ['internet', `pod/default/${pod?.metadata.name}`]) {
    c.until(`it responds to ${from}`, () => c.request(from, url).status === 200, minutes(1))
  }
  expect(c.request('internet', `${url}:81`).mend).toContain('Use port 80')
  c.patch(SERVICES, 'default/web', { spec: { loadBalancerIP: '203.0.113.77' } })
  c.advance(seconds(2))
  expect(eventsOf(c, 'web').at(-1)).toContain('LoadBalancerIP cannot be specified for AWS ELB')
  c.delete(SERVICES, 'default/web')
  c.advance(seconds(10))
  expect(c.request('internet', url).error).toContain('Could not resolve host')
})

it('MetalLB assigns an address from its pool, and fails over when the announcing node is lost', () => {
  const c = scenario({ masters: 1, workers: 3, provider: 'metallb' })
  c.boot()
  c.apply(web)
  c.apply(web.replaceAll('name: web', 'name: twin').split('---')[0] ?? '')
  const address = () =>
    c.get<Service>(SERVICES, 'default/web')?.status?.loadBalancer?.ingress?.[0]?.ip
  c.until('the Service has an address', () => address() !== undefined)
  expect(address()).toBe('192.168.254.1')
  const route = () => c.cluster.publicAddresses.routeOf('192.168.254.1')?.machine ?? ''
  c.until('a node announces the address', () => route() !== '')
  // Wait for kube-proxy, which syncs its rules at most once a second.
  c.advance(seconds(2))
  const requestStatus = () => c.request('internet', 'http://192.168.254.1').status
  expect(requestStatus()).toBe(200)
  expect(eventsOf(c, 'web').join('\n')).toContain(
    'Normal IPAllocated Assigned IP ["192.168.254.1"]',
  )
  const first = route()
  c.machine(first).powerOff('abrupt')
  c.until('another node announces the address', () => ![first, ''].includes(route()), seconds(8))
  c.until('the Service responds again', () => requestStatus() === 200, minutes(2))
  c.machine(first).powerOn()
  c.until('the first node announces the address again', () => route() === first, minutes(2))
  c.delete(SERVICES, 'default/web')
  c.until('no node announces the address', () => route() === '')
  const { stdout } = workstationAt(c).type('kubectl -n metallb-system logs -l app=metallb')
  expect(stdout).toContain('"event":"ipAllocated","ip":["192.168.254.1"],"level":"info"')
  expect(stdout).toMatch(/NodeLeave.*\n.*serviceAnnounced/)
  expect(stdout).toContain('"msg":"withdrawing service announcement","reason":"serviceDeleted"')
})

describe('an instance', () => {
  it('has its Node deleted after it is deleted at the provider', () => {
    const c = scenario({ ...cloud, hosted: true })
    c.boot()
    c.perform({ type: 'deleteInstance', machine: 'worker-2' })
    c.until('its Node is gone', () => !c.get(NODES, 'worker-2'), minutes(2))
    c.advance(seconds(5))
    expect(eventsOf(c, 'worker-2')).toContain(
      'Normal DeletingNode Deleting node worker-2 because it does not exist in the cloud provider',
    )
    c.apply('{ apiVersion: v1, kind: Node, metadata: { name: unknown } }')
    c.until(
      'a Node that never had an instance is gone',
      () => !c.get(NODES, 'unknown'),
      seconds(10),
    )
  })

  it('has its Node tainted while it is stopped', () => {
    const c = scenario({ ...cloud, hosted: true })
    c.boot()
    const shutdown = 'node.cloudprovider.kubernetes.io/shutdown'
    const isTainted = () => taintsOf(c.get<Node>(NODES, 'worker-2')).includes(shutdown)
    c.perform({ type: 'stopInstance', machine: 'worker-2' })
    c.until('it is tainted', isTainted, minutes(2))
    c.perform({ type: 'startInstance', machine: 'worker-2' })
    c.until('the taint is gone', () => !isTainted(), minutes(2))
  })
})

it("the cloud controllers retry while the provider's API fails, and catch up when it recovers", () => {
  const c = scenario({ ...cloud, hosted: true })
  c.boot()
  c.perform({ type: 'setCloudApi', state: 'failing' })
  c.apply(web)
  c.perform({ type: 'addWorker' })
  c.advance(minutes(1))
  const service = () => c.get<Service>(SERVICES, 'default/web')
  expect(service()?.status?.loadBalancer?.ingress).toBeUndefined()
  expect(eventsOf(c, 'web').join('\n')).toContain(
    'Warning SyncLoadBalancerFailed Error syncing load balancer: failed to ensure load balancer: ' +
      'InternalError: An internal error has occurred. Retry your request.',
  )
  const uninitialized = 'node.cloudprovider.kubernetes.io/uninitialized'
  expect(taintsOf(c.get<Node>(NODES, 'worker-3'))).toContain(uninitialized)
  c.perform({ type: 'setCloudApi', state: 'ok' })
  c.until('the Service has its address', () => !!service()?.status?.loadBalancer?.ingress)
  c.until('the node is ready for pods', () => taintsOf(c.get<Node>(NODES, 'worker-3')).length === 0)
})

it("reading the provider's state doesn't change the trace hash", () => {
  const hashes = [true, false].map((isObserved) => {
    const c = scenario({ ...cloud, hosted: true })
    c.boot()
    c.apply(web)
    for (let step = 0; step < 20; step++) {
      if (isObserved) expect(c.state.provider?.api).toBe('ok')
      c.advance(seconds(2))
    }
    return c.sim.traceHash()
  })
  expect(hashes[0]).toBe(hashes[1])
})

it('a load balancer has an address for each IP family of its Service', () => {
  const c = scenario({ ...cloud, hosted: true, dualStack: true })
  c.boot()
  const both = 'type: LoadBalancer, ipFamilyPolicy: RequireDualStack'
  c.apply(web.replace('type: LoadBalancer', both))
  const addresses = () =>
    c.get<Service>(SERVICES, 'default/web')?.status?.loadBalancer?.ingress?.map(({ ip }) => ip)
  c.until('the Service has two addresses', () => addresses()?.length === 2, seconds(30))
  expect(addresses()).toEqual(['203.0.113.1', '2001:db8:203:113::1'])
  const requestTo = (host: string, from = 'internet') => c.request(from, `http://${host}/`)
  c.until('the address responds', () => requestTo('203.0.113.1').status === 200, minutes(1))
  expect(requestTo('[2001:db8:203:113::1]')).toMatchObject({ status: 200, pod: 'default/web' })
  expect(requestTo('[2001:db8:203:113::1]', 'pod/default/web').status).toBe(200)
  expect(requestTo('[2001:db8:203:113::2]').error).toBe('Connection timed out')
  c.patch(SERVICES, 'default/web', {
    spec: { ipFamilyPolicy: 'SingleStack', ipFamilies: ['IPv4'], clusterIPs: null },
  })
  c.until('the Service has one address', () => addresses()?.length === 1, minutes(1))
  expect(requestTo('[2001:db8:203:113::1]').error).toBe('Connection timed out')
  expect(requestTo('203.0.113.1').status).toBe(200)
})

it('MetalLB assigns an address for each IP family of a Service', () => {
  const c = scenario({ masters: 1, workers: 2, provider: 'metallb', dualStack: true })
  c.boot()
  c.apply(web)
  const addresses = () =>
    c.get<Service>(SERVICES, 'default/web')?.status?.loadBalancer?.ingress?.map(({ ip }) => ip)
  c.until('the Service has one address', () => addresses()?.length === 1)
  c.patch(SERVICES, 'default/web', { spec: { ipFamilyPolicy: 'RequireDualStack' } })
  c.until('the Service has two addresses', () => addresses()?.length === 2)
  expect(addresses()).toEqual(['192.168.254.1', 'fd00:192:168:254::1'])
  const requestTo = (host: string) => c.request('internet', `http://${host}/`).status
  c.until('the address responds', () => requestTo('192.168.254.1') === 200, minutes(1))
  expect(requestTo('[fd00:192:168:254::1]')).toBe(200)
})
