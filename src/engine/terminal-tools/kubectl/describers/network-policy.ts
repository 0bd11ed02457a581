// Describes a NetworkPolicy: kubectl's `describeNetworkPolicy`.
import type {
  NetworkPolicy,
  NetworkPolicyPeer,
  NetworkPolicyPort,
} from '../../../api/generated/networking-v1'
import { parseTime } from '../../../api/machinery/time'
import type { Description } from './description'
import { selectorText } from './values'

interface Rule {
  readonly ports: readonly NetworkPolicyPort[]
  readonly peers: readonly NetworkPolicyPeer[]
}

export function addNetworkPolicy(to: Description, { metadata, spec }: NetworkPolicy): void {
  to.line(0, 'Name:', metadata.name).line(0, 'Namespace:', metadata.namespace)
  to.line(0, 'Created on:', createdText(metadata.creationTimestamp))
  to.labels(metadata.labels).annotations(metadata.annotations)
  const { podSelector, policyTypes = [], ingress = [], egress = [] } = spec ?? {}
  const all = '<none> (Allowing the specific traffic to all pods in this namespace)'
  const selected = selectorText(podSelector)
  // kubectl pads the PodSelector value with literal spaces instead of aligning it in a column.
  to.line(0, 'Spec:').line(1, `PodSelector:     ${selected === '<none>' ? all : selected}`)
  if (policyTypes.includes('Ingress')) {
    to.line(1, 'Allowing ingress traffic:')
    const rules = ingress.map(({ ports = [], from = [] }) => ({ ports, peers: from }))
    addRules(to, rules, 'From', 'source', 'ingress')
  } else to.line(1, 'Not affecting ingress traffic')
  if (policyTypes.includes('Egress')) {
    to.line(1, 'Allowing egress traffic:')
    const rules = egress.map((rule) => ({ ports: rule.ports ?? [], peers: rule.to ?? [] }))
    addRules(to, rules, 'To', 'destination', 'egress')
  } else to.line(1, 'Not affecting egress traffic')
  to.line(1, `Policy Types: ${policyTypes.join(', ') || '<none>'}`)
}

/** Formats a timestamp like Go's `Time.String`: `2026-01-01 00:00:07 +0000 UTC`. */
function createdText(time: string | undefined): string {
  const isValid = parseTime(time ?? '') !== undefined
  return isValid ? `${time?.replace('T', ' ').replace('Z', '')} +0000 UTC` : '<nil>'
}

function addRules(
  to: Description,
  rules: readonly Rule[],
  direction: 'From' | 'To',
  peerRole: string,
  traffic: string,
): void {
  if (rules.length === 0) {
    to.line(2, `<none> (Selected pods are isolated for ${traffic} connectivity)`)
  }
  rules.forEach(({ ports, peers }, index) => {
    if (ports.length === 0) to.line(2, 'To Port: <any> (traffic allowed to all ports)')
    for (const { port, endPort, protocol = 'TCP' } of ports) {
      const range = endPort === undefined ? '' : ' Range'
      const last = endPort === undefined ? '' : `-${endPort}`
      to.line(2, `To Port${range}: ${port ?? '<nil>'}${last}/${protocol}`)
    }
    if (peers.length === 0)
      to.line(2, `${direction}: <any> (traffic not restricted by ${peerRole})`)
    for (const peer of peers) {
      to.line(2, `${direction}:`)
      addPeer(to, peer)
    }
    if (index < rules.length - 1) to.line(2, '----------')
  })
}

function addPeer(to: Description, peer: NetworkPolicyPeer): void {
  const { podSelector, namespaceSelector, ipBlock } = peer
  if (namespaceSelector) to.line(3, `NamespaceSelector: ${selectorText(namespaceSelector)}`)
  if (podSelector) to.line(3, `PodSelector: ${selectorText(podSelector)}`)
  if (!ipBlock || podSelector || namespaceSelector) return
  to.line(3, 'IPBlock:').line(4, `CIDR: ${ipBlock.cidr}`)
  to.line(4, `Except: ${(ipBlock.except ?? []).join(', ')}`)
}
