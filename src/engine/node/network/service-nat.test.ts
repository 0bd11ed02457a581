import { beforeEach, describe, expect, it } from 'vitest'
import type { Service } from '../../api/generated/core-v1'
import type { EndpointSlice } from '../../api/generated/discovery-v1'
import { defaultProxySettings } from './proxy-settings'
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
   * `on`. All endpoints have the given `conditions`.
   */
  function install(spec: object, on: readonly number[], conditions = {}): void {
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
        conditions,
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

  it('fails the health check of a node whose last pod is terminating, but still forwards', () => {
    const spec = { externalTrafficPolicy: 'Local', healthCheckNodePort: 30_999 }
    install(spec, [1], { ready: false, serving: true, terminating: true })
    network.runProxy()
    expect(network.request('internet', node(1).ip, 30_999).status).toBe(503)
    expect(network.request('internet', node(1).ip, 30_080).pod).toBe('default/web-1')
  })

  it('lets a request to a cluster IP time out on a node without any rules', () => {
    expect(network.request(pod(0), clusterIp, 80).error).toBe('Connection timed out')
  })

  describe.each(['iptables', 'ipvs', 'nftables'] as const)(
    'an open connection, in mode %s',
    (mode) => {
      const sendLine = (session: string, from: TestPod | 'internet' = pod(0)) => {
        const host = from === 'internet' ? balancerIp : clusterIp
        const protocolMessage = { protocol: 'text', session, text: 'x' }
        const { pod, error } = network.send(from, { host, port: 80 }, { protocolMessage })
        return pod ?? error
      }
      beforeEach(() => {
        for (const { kernel } of network.nodes) kernel.proxy = { ...defaultProxySettings, mode }
        install({}, [1])
      })

      it('stays with its pod while new connections follow the endpoints', () => {
        expect(sendLine('a')).toBe('default/web-1')
        install({}, [1], { ready: false })
        expect([sendLine('a'), sendLine('b')]).toEqual(['default/web-1', 'Connection refused'])
        install({}, [2])
        expect([sendLine('a'), sendLine('b')]).toEqual(['default/web-1', 'default/web-2'])
      })

      it('stays with its pod before the user has typed the first line', () => {
        network.send(pod(0), { host: clusterIp, port: 80 }, {})
        install({}, [2])
        expect(sendLine('a')).toBe('default/web-1')
      })

      it('is reset when its pod is gone, after which the client can connect again', () => {
        sendLine('a')
        install({}, [2])
        node(1).kernel.pods.clear()
        expect([sendLine('a'), sendLine('a')]).toEqual([
          'Connection reset by peer',
          'default/web-2',
        ])
      })

      it('stays with the node that a load balancer chose', () => {
        install({ externalTrafficPolicy: 'Local' }, [1, 2])
        let turn = 0
        const choose = () => ({ ip: node(1 + (turn++ % 2)).ip, port: 30_080 })
        network.addBalancer(balancerIp, { choose })
        const answers = ['a', 'b', 'b', 'a'].map((session) => sendLine(session, 'internet'))
        expect(answers).toEqual([1, 2, 2, 1].map((i) => `default/web-${i}`))
      })
    },
  )
})
