import { expect, it } from 'vitest'
import { ProxyPods } from '../../../testing/fixtures/proxy-pods'
import type { Service } from '../../api/generated/core-v1'
import type { EndpointSlice } from '../../api/generated/discovery-v1'
import { randomStream } from '../../sim/random'
import type { IpProtocol } from '../../userland/net/network'
import { hostPortKey } from './kernel'
import { defaultProxySettings, type ProxyMode } from './proxy-settings'
import { serviceRules } from './rules'
import { podPort, TestNetwork, type TestNode, type TestPod } from './testing/test-network'

// The connectivity matrix: checks random Services and requests against a small reference model of
// which pods may respond. KUBARIUM_CASES=2000 runs more cases, and KUBARIUM_SEED selects different
// ones.

const cases = Number(process.env.KUBARIUM_CASES ?? 250)
const random = randomStream(Number(process.env.KUBARIUM_SEED ?? 1), 'matrix')
const pick = <T>(list: readonly T[]): T => list[random.below(list.length)] as T
const randomPercent = (percent: number) => random.below(100) < percent

const network = new TestNetwork()
/** The node on which the Ingress and Gateway proxies run. */
const entry = network.nodes[1] as TestNode
const proxies = new ProxyPods(network, entry)
const balancerIp = '203.0.113.7'
const externalIp = '192.0.2.80'
const clusterIp = '10.96.0.9'
const nodePort = 30_080
const hostPort = 9_000
const gatewayIp = '192.0.2.81'

type State = 'ready' | 'not ready' | 'terminating'
type Kind =
  | 'pod IP'
  | 'cluster IP'
  | 'node port'
  | 'balancer'
  | 'external IP'
  | 'headless'
  | 'external name'
  | 'host port'
  | 'ingress'
  | 'gateway'
const kinds: readonly Kind[] = [
  'pod IP',
  'cluster IP',
  'node port',
  'balancer',
  'external IP',
  'headless',
  'external name',
  'host port',
  'ingress',
  'gateway',
]

interface Case {
  readonly from: TestPod | TestNode | 'internet'
  readonly kind: Kind
  readonly protocol: IpProtocol
  readonly pods: readonly { readonly pod: TestPod; readonly state: State }[]
  readonly internal: 'Cluster' | 'Local'
  readonly external: 'Cluster' | 'Local'
  readonly isHinted: boolean
  /** The pod that the `pod IP` and `host port` cases connect to. */
  readonly target: TestPod
  /** The node that the `node port`, `host port` and `ingress` cases connect to. */
  readonly node: TestNode
  /** The node that announces the load balancer's address. */
  readonly speaker: TestNode
}

function randomCase(): Case {
  network.removePods()
  const protocol = pick(['tcp', 'udp', 'sctp'] as const)
  const pods = Array.from({ length: 1 + random.below(4) }, (_, i) => ({
    pod: network.addPod({
      namespace: 'default',
      name: `web-${i}`,
      labels: {},
      protocol,
      node: pick(network.nodes),
    }),
    state: pick(['ready', 'ready', 'not ready', 'terminating'] as const),
  }))
  const node = pick(network.nodes)
  const labels = {}
  const client = network.addPod({ namespace: 'default', name: 'client', labels, node, protocol })
  return {
    from: pick([client, pick(network.nodes), 'internet'] as const),
    kind: pick(kinds),
    protocol,
    pods,
    internal: randomPercent(70) ? 'Cluster' : 'Local',
    external: randomPercent(50) ? 'Cluster' : 'Local',
    isHinted: randomPercent(50),
    target: pick(pods).pod,
    node: pick(network.nodes),
    speaker: pick(network.nodes),
  }
}

/** Writes the Service rules to every node, as kube-proxy would. */
function install(testCase: Case): void {
  const { pods, protocol, internal, external, isHinted, target } = testCase
  const ports = [{ port: 80, nodePort, protocol: protocol.toUpperCase() }]
  const web: Service = {
    metadata: { name: 'web', namespace: 'default' },
    spec: {
      clusterIP: clusterIp,
      ports,
      externalIPs: [externalIp],
      internalTrafficPolicy: internal,
      externalTrafficPolicy: external,
    },
    status: { loadBalancer: { ingress: [{ ip: balancerIp }] } },
  }
  const slice: EndpointSlice = {
    metadata: { name: 'web-1' },
    addressType: 'IPv4',
    ports: [{ name: '', port: podPort, protocol: protocol.toUpperCase() }],
    endpoints: pods.map(({ pod, state }) => ({
      addresses: [pod.ip],
      nodeName: pod.node.name,
      conditions: {
        ready: state === 'ready',
        serving: state !== 'not ready',
        terminating: state === 'terminating',
      },
      ...(isHinted ? { hints: { forZones: [{ name: pod.node.zone }] } } : {}),
    })),
  }
  const named = (name: string, spec: Service['spec']): Service => ({
    metadata: { name, namespace: 'default' },
    spec,
    status: {},
  })
  const headless = named('headless', { clusterIP: 'None', ports })
  const externalName = 'web.default.svc.cluster.local'
  const alias = named('alias', { type: 'ExternalName', externalName })
  proxies.serve({ service: web, slice })
  const gate: Service = {
    metadata: { name: 'gate', namespace: 'default' },
    spec: { clusterIP: '10.96.0.10', externalIPs: [gatewayIp], ports: [{ port: 80 }] },
    status: {},
  }
  const gatewaySlice: EndpointSlice = {
    metadata: { name: 'gate-1' },
    addressType: 'IPv4',
    ports: [{ name: '', port: podPort, protocol: 'TCP' }],
    endpoints: [{ addresses: [proxies.address('gateway')], conditions: { ready: true } }],
  }
  const toIngress = { ip: proxies.address('ingress'), port: podPort }
  entry.kernel.hostPorts.set(hostPortKey({ hostPort: 80 }), toIngress)
  const key = hostPortKey({ hostPort, ...(protocol === 'tcp' ? {} : { protocol }) })
  target.node.kernel.hostPorts.set(key, { ip: target.ip, port: podPort })
  for (const { kernel } of network.nodes) {
    kernel.rules.set('default/gate', serviceRules(gate, [gatewaySlice]))
    kernel.rules.set('default/web', serviceRules(web, [slice]))
    kernel.rules.set('default/headless', serviceRules(headless, [slice]))
    kernel.rules.set('default/alias', serviceRules(alias, []))
  }
}

type Expected = readonly string[] | 'refused' | 'timed out' | 'resolve' | 'no endpoint'

/**
 * The reference model: returns the pods that may respond, or the expected failure, according to the
 * Kubernetes documentation.
 */
function reference(testCase: Case, mode: ProxyMode): Expected {
  const { from, kind, protocol, pods, target, node, speaker } = testCase
  const { internal, external, isHinted } = testCase
  const of = (state: State) => pods.filter((pod) => pod.state === state).map(({ pod }) => pod)
  const usable = of('ready').length > 0 ? of('ready') : of('terminating')
  const names = (list: readonly TestPod[]) => list.map(({ name }) => `default/${name}`)
  const cluster = (at: TestNode): Expected => {
    const near = of('ready').filter((pod) => isHinted && pod.node.zone === at.zone)
    return usable.length === 0 ? 'refused' : names(near.length > 0 ? near : usable)
  }
  const local = (at: TestNode): Expected => {
    const here = [of('ready'), of('terminating')].map((list) =>
      list.filter((pod) => pod.node === at),
    )
    const found = here.find((list) => list.length > 0)
    if (found) return names(found)
    return usable.length === 0 ? 'refused' : 'timed out'
  }
  // IPVS has one server list per address, which falls back to remote endpoints if none is local.
  const ipvs = (at: TestNode, canFallBack: boolean): Expected => {
    const found = local(at)
    return found === 'timed out' && canFallBack ? cluster(at) : found
  }
  const isIpvs = mode === 'ipvs'
  if (kind === 'host port') return node === target.node ? names([target]) : 'refused'
  if (kind === 'ingress' || kind === 'gateway') {
    if (kind === 'ingress' && node !== entry) return 'refused'
    // Only in IPVS mode do nodes own a Gateway's address. In other modes, unmatched packets are
    // dropped.
    if (protocol !== 'tcp') return kind === 'gateway' && !isIpvs ? 'timed out' : 'refused'
    return of('ready').length > 0 ? names(of('ready')) : 'no endpoint'
  }
  if (from === 'internet') {
    if (kind === 'headless' || kind === 'external name') return 'resolve'
    if (kind === 'pod IP' || kind === 'cluster IP') return 'timed out'
    const entry = kind === 'node port' ? node : speaker
    return external === 'Local' ? local(entry) : cluster(entry)
  }
  const sourceNode = 'node' in from ? from.node : from
  switch (kind) {
    case 'pod IP':
      return names([target])
    case 'headless':
      return of('ready').length > 0 ? names(of('ready')) : 'resolve'
    case 'cluster IP':
    case 'external name':
      return internal === 'Local' ? ipvs(sourceNode, isIpvs) : cluster(sourceNode)
    case 'node port': {
      if (isIpvs && external === 'Local') return ipvs(node, sourceNode === node)
      const isInside = 'node' in from || from === node
      return external === 'Local' && !isInside ? local(node) : cluster(node)
    }
    default:
      return isIpvs && external === 'Local' ? ipvs(sourceNode, true) : cluster(sourceNode)
  }
}

const addresses: { readonly [kind in Kind]: (testCase: Case) => readonly [string, number] } = {
  'pod IP': ({ target }) => [target.ip, podPort],
  'cluster IP': () => [clusterIp, 80],
  'node port': ({ node }) => [node.ip, nodePort],
  balancer: () => [balancerIp, 80],
  'external IP': () => [externalIp, 80],
  headless: () => ['headless', podPort],
  'external name': () => ['alias', 80],
  'host port': ({ node }) => [node.ip, hostPort],
  ingress: ({ node }) => [node.ip, 80],
  gateway: () => [gatewayIp, 80],
}

it.each(['iptables', 'ipvs', 'nftables'] as const)(
  `matches the reference model in ${cases} random cases, in mode %s`,
  (mode) => {
    for (const { kernel } of network.nodes) kernel.proxy = { ...defaultProxySettings, mode }
    const seen = new Set<string>()
    for (let i = 0; i < cases; i++) {
      const testCase = randomCase()
      install(testCase)
      // Routers may send traffic for an external IP to any node. This test routes it to the node
      // that announces the load balancer's address.
      const machine = testCase.speaker.name
      for (const ip of [balancerIp, externalIp, gatewayIp])
        network.publicAddresses.publish(ip, { machine })
      const [host, port] = addresses[testCase.kind](testCase)
      const response = network.request(testCase.from, host, port, testCase.protocol)
      // Identify the backend pod by its response header, which an ingress or gateway proxy passes
      // through.
      const pod = response.headers?.pod && `default/${response.headers.pod}`
      const error = response.status === 503 ? 'no endpoint' : (response.error ?? '')
      const expected = reference(testCase, mode)
      const { kind, from, protocol, internal, external, isHinted } = testCase
      const description = {
        kind,
        protocol,
        internal,
        external,
        isHinted,
        from: typeof from === 'string' ? from : from.name,
        pods: testCase.pods.map((pod) => `${pod.pod.name}@${pod.pod.node.name} ${pod.state}`),
        at: `${testCase.node.name}, speaker ${machine}`,
      }
      if (typeof expected === 'string')
        expect(`${error} ${pod}`, JSON.stringify(description)).toMatch(expected)
      else expect(expected, `${JSON.stringify(description)}: ${error}`).toContain(pod)
      seen.add(`${kind} ${typeof expected === 'string' ? expected : 'answered'}`)
    }
    if (cases >= 250) expect(seen.size).toBeGreaterThan(15)
  },
  60_000 + cases * 100,
)
