import { describe, expect, it } from 'vitest'
import type { NetworkPolicySpec } from '../generated/networking-v1'
import {
  type ConnectionEnd,
  evaluatePolicies,
  type PodIdentity,
  type PolicyPort,
  policyOf,
} from './network-policies'

const pod = (namespace: string, labels: { [name: string]: string }): PodIdentity => ({
  namespace,
  name: Object.values(labels).join('-'),
  labels,
})
const web = pod('shop', { app: 'web' })
const client = pod('shop', { app: 'client' })
const otherClient = pod('other', { app: 'client' })
const at = (ip: string, from?: PodIdentity): ConnectionEnd => ({
  ip,
  ...(from ? { pod: from } : {}),
})
const namespaces: { readonly [name: string]: { readonly [name: string]: string } } = {
  shop: { 'kubernetes.io/metadata.name': 'shop' },
  other: { 'kubernetes.io/metadata.name': 'other', team: 'blue' },
}

function policyPort(port: number, protocol = 'TCP'): PolicyPort {
  return { port, protocol, resolveNamedPort: (name) => (name === 'http' ? 8080 : undefined) }
}

/**
 * Returns `open` if no policy isolates the pod, else the policy that allows the connection, else
 * `dropped`.
 */
function verdict(
  specs: readonly NetworkPolicySpec[],
  peer: ConnectionEnd,
  to: PolicyPort = policyPort(80),
  direction: 'ingress' | 'egress' = 'ingress',
): string {
  const policies = specs.map((spec, i) =>
    policyOf({ metadata: { name: `p${i}`, namespace: 'shop' }, spec }),
  )
  const result = evaluatePolicies(
    policies,
    direction,
    { subject: web, peer, destination: to },
    (name) => namespaces[name],
  )
  return result ? (result.allowedBy ?? 'dropped') : 'open'
}

const selector = (app: string) => ({ matchLabels: { app } })

describe('network policies', () => {
  const sameNamespace = at('10.244.1.2', client)
  const otherNamespace = at('10.244.2.2', otherClient)
  const machine = at('192.168.1.9')

  it('isolate only the pods that they select, and only in their policy types', () => {
    expect(verdict([], sameNamespace)).toBe('open')
    expect(verdict([{ podSelector: selector('db') }], sameNamespace)).toBe('open')
    expect(verdict([{}], sameNamespace)).toBe('dropped')
    expect(verdict([{}], sameNamespace, policyPort(80), 'egress')).toBe('open')
    expect(verdict([{ policyTypes: ['Egress'] }], sameNamespace)).toBe('open')
    expect(verdict([{ egress: [{}] }], sameNamespace)).toBe('dropped')
    expect(verdict([{ egress: [{}] }], sameNamespace, policyPort(80), 'egress')).toBe('shop/p0')
    expect(verdict([{}, { ingress: [{}] }], sameNamespace)).toBe('shop/p1')
  })

  it.each([
    [
      'selected pods in the same namespace',
      { podSelector: selector('client') },
      [true, false, false],
    ],
    ['all pods in the same namespace', { podSelector: {} }, [true, false, false]],
    ['namespaces', { namespaceSelector: { matchLabels: { team: 'blue' } } }, [false, true, false]],
    ['all pods anywhere', { namespaceSelector: {} }, [true, true, false]],
    [
      'only pods that match both selectors',
      { namespaceSelector: { matchLabels: { team: 'blue' } }, podSelector: selector('web') },
      [false, false, false],
    ],
    ['addresses', { ipBlock: { cidr: '192.168.0.0/16' } }, [false, false, true]],
    ['all addresses', { ipBlock: { cidr: '0.0.0.0/0' } }, [true, true, true]],
    [
      'addresses with an exception',
      { ipBlock: { cidr: '0.0.0.0/0', except: ['10.244.2.0/24'] } },
      [true, false, true],
    ],
  ])('allow %s', (_, peer, passes) => {
    const specs = [{ ingress: [{ from: [peer] }] }]
    const allowed = [sameNamespace, otherNamespace, machine].map(
      (end) => verdict(specs, end) === 'shop/p0',
    )
    expect(allowed).toEqual(passes)
  })

  it.each([
    [{ port: 80 }, policyPort(80), true],
    [{ port: 80 }, policyPort(81), false],
    [{ port: 80 }, policyPort(80, 'UDP'), false],
    [{ port: 53, protocol: 'UDP' }, policyPort(53, 'UDP'), true],
    [{ protocol: 'UDP' }, policyPort(9, 'UDP'), true],
    [{ protocol: 'UDP' }, policyPort(9), false],
    [{ port: 8000, endPort: 9000 }, policyPort(8080), true],
    [{ port: 8000, endPort: 9000 }, policyPort(9001), false],
    [{ port: 'http' }, policyPort(8080), true],
    [{ port: 'http' }, policyPort(80), false],
    [{ port: 'https' }, policyPort(443), false],
  ])('match the port rule %j (case %#)', (port, to, passes) => {
    expect(verdict([{ ingress: [{ ports: [port] }] }], sameNamespace, to)).toBe(
      passes ? 'shop/p0' : 'dropped',
    )
  })
})
