import { beforeEach, describe, expect, it } from 'vitest'
import type { Service } from '../../api/generated/core-v1'
import type { EndpointSlice } from '../../api/generated/discovery-v1'
import { Future } from '../../sim/task'
import type { HttpResponse } from '../../userland/net/network'
import { defaultProxySettings, type ProxySettings } from './proxy-settings'
import { serviceRules } from './rules'
import { podPort, TestNetwork, type TestPod } from './testing/test-network'

const clusterIp = '10.96.0.9'
const nodePort = 30_080
/** The port number that stands for an ICMP echo request (`ping`). */
const echoPort = 0

describe('differences between kube-proxy modes', () => {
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
  const client = () => pods[0] as TestPod
  const node = () => network.nodes[0] as TestNetwork['nodes'][number]

  function install(settings: Partial<ProxySettings>, spec: object = {}, on = [0, 1, 2]): void {
    const service: Service = {
      metadata: { name: 'web', namespace: 'default' },
      spec: { clusterIP: clusterIp, ports: [{ port: 80, nodePort }], ...spec },
      status: {},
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
    for (const { kernel } of network.nodes) {
      kernel.rules.set('default/web', rules)
      kernel.proxy = { ...defaultProxySettings, ...settings }
    }
  }
  const request = (host = clusterIp, port = 80) => network.request(client(), host, port)

  it.each([
    ['iptables', 'Connection timed out', 'Connection timed out', 'Connection timed out'],
    ['ipvs', 'Connection refused', 'Connection refused', 'Connection timed out'],
    ['nftables', 'Connection timed out', 'Connection refused', 'Connection timed out'],
  ] as const)(
    '%s: errors for a ping, a wrong port and an unassigned cluster IP',
    (mode, ping, wrong, unassigned) => {
      install({ mode })
      expect(request(clusterIp, echoPort).error).toBe(ping)
      expect(request(clusterIp, 81).error).toBe(wrong)
      expect(request('10.96.7.7', 80).error).toBe(unassigned)
    },
  )

  it.each([
    [{ mode: 'iptables' }, true, true],
    [{ mode: 'iptables', hasLocalNodePorts: false }, true, false],
    [{ mode: 'iptables', nodePortAddresses: ['10.0.0.0/8'] }, false, false],
    [{ mode: 'iptables', nodePortAddresses: ['127.0.0.0/8'] }, false, true],
    [{ mode: 'ipvs' }, true, false],
    [{ mode: 'nftables', nodePortAddresses: ['primary'] }, true, false],
  ] as const)('%j: node ports at the address of the node: %s, at localhost: %s', (...args) => {
    const [settings, isOpen, isLocal] = args
    install(settings)
    const at = (host: string) => network.request(node(), host, nodePort).status === 200
    expect([at(node().ip), at('localhost'), at('127.0.0.1')]).toEqual([isOpen, isLocal, isLocal])
  })

  const backendSequence = (count: number) =>
    Array.from({ length: count }, () => request().pod?.slice(-1)).join('')

  it('selects endpoints with the configured IPVS scheduler', () => {
    install({ mode: 'ipvs' })
    expect(backendSequence(6)).toBe('012012')
    install({ mode: 'ipvs', scheduler: 'sh' })
    expect(backendSequence(4)).toMatch(/^(.)\1{3}$/)
    install({ mode: 'ipvs', scheduler: 'mh' })
    expect(backendSequence(4)).toMatch(/^(.)\1{3}$/)
    install({ mode: 'ipvs', scheduler: 'dh' })
    expect(backendSequence(2)).toMatch(/^(.)\1$/)
  })

  it.each(['lc', 'wlc', 'sed', 'nq', 'lblc'])(
    '%s routes new connections around a server with a pending request',
    (scheduler) => {
      install({ mode: 'ipvs', scheduler })
      const [slow] = pods as [TestPod]
      let requests = 0
      const handle = () => {
        requests++
        return new Future<HttpResponse>()
      }
      const { namespace, name } = slow
      slow.node.kernel.pods.set(slow.ip, { namespace, name, listens: () => true, handle })
      const statuses = Array.from({ length: 6 }, () => request().status)
      // The first backend gets the first request. The IPVS `lblc` scheduler keeps choosing it until
      // it is overloaded and another backend is idle.
      expect(requests).toBe(scheduler === 'lblc' ? 2 : 1)
      expect(statuses.filter((status) => status === 200)).toHaveLength(6 - requests)
    },
  )

  it('tracks session affinity separately for each virtual address in IPVS mode', () => {
    const affinity = { sessionAffinity: 'ClientIP' }
    install({ mode: 'ipvs' }, affinity)
    const first = request().pod
    for (let i = 0; i < 3; i++) expect(request().pod).toBe(first)
    // The client has no session affinity for the NodePort yet, so IPVS picks a backend again.
    const other = network.request(client(), node().ip, nodePort).pod
    expect(network.request(client(), node().ip, nodePort).pod).toBe(other)
    expect(node().kernel.rules.affinity.size).toBe(2)
  })

  it('rejects instead of dropping in IPVS mode without a local endpoint, and falls back if the Service is exposed', () => {
    const inside = { internalTrafficPolicy: 'Local', ports: [{ port: 80 }] }
    install({ mode: 'iptables' }, inside, [1])
    expect(request().error).toBe('Connection timed out')
    install({ mode: 'ipvs' }, inside, [1])
    expect(request().error).toBe('Connection refused')
    install({ mode: 'ipvs' }, { internalTrafficPolicy: 'Local' }, [1])
    expect(request().pod).toBe('default/web-1')
  })

  it('counts the connections and bytes that IPVS forwards to a server', () => {
    install({ mode: 'ipvs' }, {}, [1])
    request()
    request()
    const { servers } = node().kernel
    const server = `${pods[1]?.ip}:${podPort}`
    const virtual = `${clusterIp}:80`
    expect(servers.totals({ protocol: 'tcp', virtual, server })).toMatchObject({
      connections: 2,
      responses: 2,
      bytesOut: 2 * client().ip.length,
    })
    expect(servers.connections(0)).toHaveLength(2)
    expect(servers.connections(Number.MAX_SAFE_INTEGER)).toEqual([])
  })
})
