import { expect, it } from 'vitest'
import type { LabelSelector } from '../../api/generated/meta-v1'
import type { NetworkPolicy, NetworkPolicyPeer } from '../../api/generated/networking-v1'
import { policyOf } from '../../api/networking/network-policies'
import { randomStream } from '../../sim/random'
import { podPort, TestNetwork, type TestNode, type TestPod } from './testing/test-network'

// Checks random policies and connections against a reference model that follows the NetworkPolicy
// API documentation.

const cases = Number(process.env.KUBARIUM_CASES ?? 250)
const random = randomStream(Number(process.env.KUBARIUM_SEED ?? 1), 'policies')
const pick = <T>(list: readonly T[]): T => list[random.below(list.length)] as T
const randomPercent = (percent: number) => random.below(100) < percent

const network = new TestNetwork()
const namespaces = { shop: { team: 'red' }, bank: { team: 'blue' } } as const
type Namespace = keyof typeof namespaces
const names = Object.keys(namespaces) as Namespace[]
const apps = ['web', 'db']
const blocks = ['10.244.1.0/24', '10.244.0.0/16', '192.168.0.0/16', '0.0.0.0/0', '10.244.2.0/24']

const selector = (key: string, values: readonly string[]): LabelSelector =>
  pick<LabelSelector>([
    {},
    { matchLabels: { [key]: pick(values) } },
    { matchExpressions: [{ key, operator: 'NotIn', values: [pick(values)] }] },
  ])

function randomPeer(): NetworkPolicyPeer {
  if (randomPercent(30)) {
    const except = randomPercent(50) ? { except: [pick(blocks.slice(0, 1))] } : {}
    return { ipBlock: { cidr: pick(blocks), ...except } }
  }
  const pods = randomPercent(70) ? { podSelector: selector('app', apps) } : {}
  const isNamed = randomPercent(50) || !('podSelector' in pods)
  return { ...pods, ...(isNamed ? { namespaceSelector: selector('team', ['red', 'blue']) } : {}) }
}

const randomPorts = () =>
  pick([
    undefined,
    [],
    [{ port: podPort }],
    [{ port: 'http' }],
    [{ port: 8_000, endPort: 9_000 }],
    [{ port: 53, protocol: 'UDP' }, { port: 81 }],
  ])

const listOf = <T>(max: number, make: () => T): T[] =>
  Array.from({ length: random.below(max + 1) }, make)

function randomPolicy(name: string): NetworkPolicy {
  const ingress = listOf(2, () => ({ from: listOf(2, randomPeer), ports: randomPorts() ?? [] }))
  const egress = listOf(2, () => ({ to: listOf(2, randomPeer), ports: randomPorts() ?? [] }))
  const policyTypes = pick([undefined, ['Ingress'], ['Egress'], ['Ingress', 'Egress']])
  return {
    metadata: { name, namespace: pick(names) },
    spec: {
      podSelector: selector('app', apps),
      ingress,
      egress,
      ...(policyTypes && { policyTypes }),
    },
  }
}

function selects(
  { matchLabels = {}, matchExpressions = [] }: LabelSelector,
  labels: object,
): boolean {
  const has = (key: string) => (labels as { [name: string]: string })[key]
  return (
    Object.entries(matchLabels).every(([key, value]) => has(key) === value) &&
    matchExpressions.every(({ key, values = [] }) => !values.includes(has(key) ?? ''))
  )
}

const number = (ip: string) => ip.split('.').reduce((sum, part) => sum * 256 + Number(part), 0)
function contains(cidr: string, ip: string): boolean {
  const [base = '', bits] = cidr.split('/')
  const size = 2 ** (32 - Number(bits))
  return Math.floor(number(base) / size) === Math.floor(number(ip) / size)
}

type End = TestPod | TestNode
const isPod = (end: End): end is TestPod => 'node' in end

function matchesPeer(peer: NetworkPolicyPeer, end: End, namespace: string): boolean {
  const { ipBlock, podSelector, namespaceSelector } = peer
  if (ipBlock) {
    const { cidr, except = [] } = ipBlock
    return contains(cidr, end.ip) && !except.some((range) => contains(range, end.ip))
  }
  if (!isPod(end)) return false
  if (namespaceSelector && !selects(namespaceSelector, namespaces[end.namespace as Namespace])) {
    return false
  }
  if (!namespaceSelector && end.namespace !== namespace) return false
  return !podSelector || selects(podSelector, end.labels)
}

/** Whether a pod's policies allow a TCP connection on `podPort` from or to the other end. */
function allows(
  policies: readonly NetworkPolicy[],
  pod: TestPod,
  other: End,
  direction: 'in' | 'out',
) {
  const type = direction === 'in' ? 'Ingress' : 'Egress'
  const isolating = policies.filter(({ metadata, spec }) => {
    const types = spec.policyTypes ?? (spec.egress?.length ? ['Ingress', 'Egress'] : ['Ingress'])
    const applies = metadata.namespace === pod.namespace && types.includes(type)
    return applies && selects(spec.podSelector ?? {}, pod.labels)
  })
  if (isolating.length === 0) return true
  return isolating.some(({ metadata: { namespace = '' }, spec }) => {
    const rules =
      direction === 'in'
        ? spec.ingress?.map(({ from, ports }) => ({ peers: from, ports }))
        : spec.egress?.map(({ to, ports }) => ({ peers: to, ports }))
    return rules?.some(({ peers = [], ports = [] }) => {
      const hasPort = ports.some(
        ({ port, protocol = 'TCP', endPort }) =>
          protocol === 'TCP' && (port === 'http' || port === podPort || endPort !== undefined),
      )
      const isPort = ports.length === 0 || hasPort
      return (
        isPort && (peers.length === 0 || peers.some((peer) => matchesPeer(peer, other, namespace)))
      )
    })
  })
}

function reference(policies: readonly NetworkPolicy[], from: End, to: TestPod): boolean {
  if (from === to) return true
  if (!isPod(from)) return from === to.node || allows(policies, to, from, 'in')
  return allows(policies, from, to, 'out') && allows(policies, to, from, 'in')
}

it(
  `allows the same connections as the reference model in ${cases} random cases`,
  () => {
    for (const node of network.nodes) {
      for (const namespace of names) {
        for (const app of apps) {
          const name = `${app}-${node.name}`
          network.addPod({ name, namespace, node, labels: { app }, protocol: 'tcp' })
        }
      }
    }
    network.enablePolicies(namespaces)
    let allowedCount = 0
    for (let i = 0; i < cases; i++) {
      const policies = Array.from({ length: 1 + random.below(3) }, (_, at) =>
        randomPolicy(`p${at}`),
      )
      for (const { kernel } of network.nodes) {
        for (const key of kernel.policies.keys()) kernel.policies.delete(key)
        for (const policy of policies) kernel.policies.set(policyOf(policy))
      }
      const from = randomPercent(80) ? pick(network.pods) : pick(network.nodes)
      const to = pick(network.pods)
      const { status, error } = network.request(from, to.ip, podPort)
      const description = `${from.name} (${isPod(from) && from.namespace}) to ${to.namespace}/${to.name}`
      const passes = reference(policies, from, to)
      expect(status, `${description}: ${error} ${JSON.stringify(policies)}`).toBe(passes ? 200 : 0)
      if (passes) allowedCount++
    }
    expect(allowedCount).toBeGreaterThan(cases / 5)
    expect(allowedCount).toBeLessThan(cases * 0.9)
  },
  60_000 + cases * 100,
)
