import { expect, it } from 'vitest'
import type { Service } from '../../api/generated/core-v1'
import type { EndpointSlice } from '../../api/generated/discovery-v1'
import { policyOf } from '../../api/networking/network-policies'
import { randomStream } from '../../sim/random'
import { serviceRules } from './rules'
import { podPort, TestNetwork, type TestNode, type TestPod } from './testing/test-network'

// The connectivity matrix of a dual-stack cluster: which pods respond over each IP family, and
// which sources a NetworkPolicy allows. KUBARIUM_CASES=2000 runs more cases, and KUBARIUM_SEED
// selects different ones.

const cases = Number(process.env.KUBARIUM_CASES ?? 250)
const random = randomStream(Number(process.env.KUBARIUM_SEED ?? 1), 'dual-stack matrix')
const pick = <T>(list: readonly T[]): T => list[random.below(list.length)] as T

const network = new TestNetwork()
const nodePort = 30_080
const clusterIps = { IPv4: '10.96.0.9', IPv6: 'fd00:10:96::9' }
type Family = keyof typeof clusterIps
const addressOf = (host: TestPod | TestNode, family: Family) =>
  family === 'IPv4' ? host.ip : host.ip6

/** The CIDRs for `ipBlock` peers: entire networks, and the pod CIDRs of the nodes. */
const blocks = [
  '0.0.0.0/0',
  '::/0',
  'fd00::/8',
  '10.0.0.0/8',
  ...[1, 2, 3].flatMap((i) => [`10.244.${i}.0/24`, `fd00:10:244:${i}::/64`]),
]

interface Case {
  readonly from: TestPod | TestNode
  readonly kind: 'pod IP' | 'cluster IP' | 'node port'
  /** The IP family of the request. */
  readonly family: Family
  readonly families: readonly Family[]
  readonly isLocal: boolean
  readonly pods: readonly { readonly pod: TestPod; readonly isReady: boolean }[]
  readonly node: TestNode
  /** The `ipBlock` CIDR that may connect to the pods. Undefined if there is no policy. */
  readonly block?: string
}

function randomCase(): Case {
  network.removePods()
  const addPod = (name: string, role: string) =>
    network.addPod({
      namespace: 'default',
      name,
      labels: { role },
      protocol: 'tcp',
      node: pick(network.nodes),
    })
  const client = addPod('client', 'client')
  const count = 1 + random.below(3)
  const kind = pick(['pod IP', 'cluster IP', 'node port'] as const)
  const hasPolicy = kind === 'pod IP' && random.below(2) === 0
  return {
    from: hasPolicy ? client : pick([client, ...network.nodes]),
    kind,
    family: pick(['IPv4', 'IPv6']),
    families: pick([['IPv4'], ['IPv6'], ['IPv4', 'IPv6'], ['IPv6', 'IPv4']] as const),
    isLocal: random.below(3) === 0,
    pods: Array.from({ length: count }, (_, i) => {
      return { pod: addPod(`web-${i}`, 'web'), isReady: random.below(4) > 0 }
    }),
    node: pick(network.nodes),
    ...(hasPolicy ? { block: pick(blocks) } : {}),
  }
}

function install({ families, isLocal, pods, block }: Case): void {
  const ips = families.map((family) => clusterIps[family])
  const web: Service = {
    metadata: { name: 'web', namespace: 'default' },
    spec: {
      clusterIP: ips[0] as string,
      clusterIPs: ips,
      ipFamilies: families,
      ports: [{ port: 80, nodePort }],
      type: 'NodePort',
      internalTrafficPolicy: isLocal ? 'Local' : 'Cluster',
    },
    status: {},
  }
  const slices = families.map(
    (addressType): EndpointSlice => ({
      metadata: { name: `web-${addressType}` },
      addressType,
      ports: [{ name: '', port: podPort, protocol: 'TCP' }],
      endpoints: pods.map(({ pod, isReady }) => ({
        addresses: [addressOf(pod, addressType)],
        nodeName: pod.node.name,
        conditions: { ready: isReady },
      })),
    }),
  )
  const policy = {
    metadata: { name: 'guard', namespace: 'default' },
    spec: {
      podSelector: { matchLabels: { role: 'web' } },
      policyTypes: ['Ingress'],
      ingress: [{ from: [{ ipBlock: { cidr: block ?? '' } }] }],
    },
  }
  network.enablePolicies({ default: {} })
  for (const { kernel } of network.nodes) {
    kernel.rules.set('default/web', serviceRules(web, slices))
    if (block) kernel.policies.set(policyOf(policy))
    else kernel.policies.delete('default/guard')
  }
}

/**
 * Whether a CIDR contains an address. Comparing string prefixes is enough, because all test CIDRs
 * end at an octet or group boundary.
 */
function isWithin(block: string, address: string): boolean {
  if (block.endsWith('/0')) return address.includes(':') === block.includes(':')
  const start = block.replace(/(\.0)*\/\d+$/, '.').replace(/::\.$/, ':')
  return address.startsWith(start)
}

type Expected = readonly string[] | 'refused' | 'timed out'

function reference({ from, kind, family, families, isLocal, pods, block }: Case): Expected {
  const names = (list: readonly TestPod[]) => list.map(({ name }) => `default/${name}`)
  if (kind === 'pod IP') {
    const mayEnter = !block || isWithin(block, addressOf(from, family))
    return mayEnter ? names([(pods[0] as Case['pods'][number]).pod]) : 'timed out'
  }
  const ready = pods.filter(({ isReady }) => isReady).map(({ pod }) => pod)
  if (!families.includes(family)) return kind === 'node port' ? 'refused' : 'timed out'
  if (ready.length === 0) return 'refused'
  if (kind === 'node port' || !isLocal) return names(ready)
  const sourceNode = 'node' in from ? from.node : from
  const here = ready.filter(({ node }) => node === sourceNode)
  return here.length > 0 ? names(here) : 'timed out'
}

it(
  `matches the reference model over both IP families in ${cases} random cases`,
  () => {
    const seen = new Set<string>()
    for (let i = 0; i < cases; i++) {
      const testCase = randomCase()
      install(testCase)
      const { from, kind, family, families, pods, node, block, isLocal } = testCase
      if (kind === 'cluster IP' && !families.includes(family)) continue
      const [host, port] = {
        'pod IP': [addressOf((pods[0] as Case['pods'][number]).pod, family), podPort] as const,
        'cluster IP': [clusterIps[family], 80] as const,
        'node port': [addressOf(node, family), nodePort] as const,
      }[kind]
      const { pod, error = '', body } = network.request(from, host, port)
      const expected = reference(testCase)
      const description = JSON.stringify({
        kind,
        host,
        port,
        families,
        isLocal,
        block,
        from: from.name,
        at: node.name,
        pods: pods.map((pod) => `${pod.pod.name}@${pod.pod.node.name} ${pod.isReady}`),
      })
      if (typeof expected === 'string') expect(`${error} ${pod}`, description).toMatch(expected)
      else {
        expect(expected, `${description}: ${error}`).toContain(pod)
        // The server sees a source address of the request's IP family.
        expect(body.includes(':'), `${description}: from ${body}`).toBe(family === 'IPv6')
      }
      seen.add(`${kind} ${family} ${typeof expected === 'string' ? expected : 'answered'}`)
    }
    if (cases >= 250) expect(seen.size).toBeGreaterThan(10)
  },
  60_000 + cases * 100,
)
