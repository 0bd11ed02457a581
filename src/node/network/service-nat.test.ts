import { beforeEach, describe, expect, it } from 'vitest'
import type { Service } from '../../api/generated/core-v1'
import type { EndpointSlice } from '../../api/generated/discovery-v1'
import { serviceRules } from './rules'
import { podPort, TestNetwork, type TestPod } from './testing/test-network'

const clusterIp = '10.96.0.9'
const balancerIp = '203.0.113.7'

describe('Service NAT', () => {
  let network: TestNetwork
  let pods: readonly TestPod[]
  beforeEach(() => {
    network = new TestNetwork()
    pods = network.nodes.map((node, i) =>
      network.addPod({
        namespace: 'default',
        name: `web-${i}`,
        labels: {},
        node,
        protocol: 'tcp',
      }),
    )
  })

  /**
   * Installs the Service's rules on all nodes, with endpoints on the nodes whose indexes are in
   * `on`.
   */
  function install(spec: object, on: readonly number[]): void {
    const service: Service = {
      metadata: { name: 'web', namespace: 'default' },
      spec: { clusterIP: clusterIp, ports: [{ port: 80, nodePort: 30_080 }], ...spec },
      status: { loadBalancer: { ingress: [{ ip: balancerIp }] } },
    }
    const slice: EndpointSlice = {
      metadata: { name: 'web-1' },
      addressType: 'IPv4',
      ports: [{ name: '', port: podPort }],
      endpoints: on.map((i) => ({
        addresses: [pods[i]?.ip as string],
        nodeName: network.nodes[i]?.name as string,
      })),
    }
    const rules = serviceRules(service, [slice])
    for (const { kernel } of network.nodes) kernel.rules.set('default/web', rules)
  }
  const node = (i: number) => network.nodes[i] as TestNetwork['nodes'][number]
  const pod = (i: number) => pods[i] as TestPod

  it('sends a client to the same pod until its session affinity times out', () => {
    const sessionAffinityConfig = { clientIP: { timeoutSeconds: 10 } }
    install({ sessionAffinity: 'ClientIP', sessionAffinityConfig }, [0, 1, 2])
    const request = () => network.request(pod(0), clusterIp, 80).pod
    const first = request()
    // Each request takes 6 s of virtual time, and resets the 10 s affinity timeout.
    for (let i = 0; i < 8; i++) expect(request()).toBe(first)
    const others = new Set<string | undefined>()
    for (let i = 0; i < 12; i++) {
      network.wait(10)
      others.add(request())
    }
    expect(others.size).toBeGreaterThan(1)
  })

  it('allows only loadBalancerSourceRanges to connect to a load balancer IP', () => {
    install({ loadBalancerSourceRanges: ['198.51.100.0/24'] }, [1])
    network.publicAddresses.publish(balancerIp, { machine: 'n1' })
    expect(network.request('internet', balancerIp, 80).pod).toBe('default/web-1')
    expect(network.request(pod(0), balancerIp, 80).error).toBe('Connection timed out')
    expect(network.request(pod(0), clusterIp, 80).status).toBe(200)
  })

  it("preserves the client's source address unless the connection must be masqueraded", () => {
    install({}, [1])
    const sourceSeenFor = (from: TestPod | 'internet', host: string, port: number) =>
      network.request(from, host, port).body
    expect(sourceSeenFor(pod(0), clusterIp, 80)).toBe(pod(0).ip)
    expect(sourceSeenFor('internet', node(0).ip, 30_080)).toBe(node(0).ip)
    // Hairpin traffic: the pod reaches itself through the Service.
    expect(sourceSeenFor(pod(1), clusterIp, 80)).toBe(node(1).ip)
    install({ externalTrafficPolicy: 'Local' }, [1])
    expect(sourceSeenFor('internet', node(1).ip, 30_080)).toBe('198.51.100.7')
    expect(network.request('internet', node(0).ip, 30_080).error).toBe('Connection timed out')
  })

  it('reports on healthCheckNodePort whether a node has a local endpoint', () => {
    const spec = { type: 'LoadBalancer', externalTrafficPolicy: 'Local' }
    install({ ...spec, healthCheckNodePort: 30_999 }, [1])
    network.runProxy()
    const health = (i: number) => network.request('internet', node(i).ip, 30_999)
    expect(health(1)).toMatchObject({ status: 200 })
    expect(JSON.parse(health(0).body)).toEqual({
      service: { namespace: 'default', name: 'web' },
      localEndpoints: 0,
      serviceProxyHealthy: true,
    })
    expect(health(0).status).toBe(503)
  })
})
