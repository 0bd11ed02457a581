import type {
  NetworkPolicy,
  NetworkPolicyPeer,
  NetworkPolicyPort,
} from '#engine/api/generated/networking-v1'
import { matchesLabels, selectorRequirements } from '#engine/api/machinery/selectors'
import { selectorText } from '#engine/api/tables/column'
import { formatCount, formatList, pluralize } from '../../base/words'
import type { Detail, Kind } from '../kind'

type Direction = 'Ingress' | 'Egress'

export const networkPolicy = {
  status(object, { pods, blindSpot, isInferred }) {
    if (blindSpot) return { tone: 'grey', word: 'Stored', sentence: blindSpot }
    if (pods.length === 0) {
      const sentence = 'No pod matches its selector, so it has no effect.'
      return { tone: 'grey', word: 'No pods', sentence }
    }
    if (isInferred) {
      const sentence = `It selects ${formatCount(pods.length, 'pod')}. The API doesn't report whether the network plugin enforces it.`
      return { tone: 'grey', word: 'Stored', sentence }
    }
    const limits = directionsOf(object).map((direction) => limitText(object, direction))
    const sentence = `${formatCount(pods.length, 'pod')} ${pluralize(pods.length, 'is')} isolated. ${limits.join(' ')}`
    return { tone: 'green', word: 'Enforced', sentence: sentence.trim() }
  },
  details({ spec }) {
    const ingress = (spec.ingress ?? []).map(({ from, ports }) => ruleText('from', from, ports))
    const egress = (spec.egress ?? []).map(({ to, ports }) => ruleText('to', to, ports))
    const types = directionsOf({ spec })
    const row = (label: Direction, texts: readonly string[]): readonly Detail[] => {
      if (!types.includes(label)) return []
      return (texts.length > 0 ? texts : ['nothing']).map((text) => ({ label, text }))
    }
    return {
      title: 'Allowed connections',
      facts: [...row('Ingress', ingress), ...row('Egress', egress)],
    }
  },
  selects({ metadata, spec }) {
    const requirements = selectorRequirements(spec.podSelector ?? {}) ?? []
    return (pod) =>
      pod.metadata.namespace === metadata.namespace &&
      matchesLabels(requirements, pod.metadata.labels)
  },
} satisfies Kind<NetworkPolicy>

export function directionsOf({ spec }: Pick<NetworkPolicy, 'spec'>): readonly Direction[] {
  const types = spec.policyTypes ?? ['Ingress', ...(spec.egress?.length ? ['Egress'] : [])]
  return (['Ingress', 'Egress'] as const).filter((type) => types.includes(type))
}

function limitText({ spec }: NetworkPolicy, direction: Direction): string {
  const isIngress = direction === 'Ingress'
  const rules = (isIngress ? spec.ingress : spec.egress) ?? []
  if (rules.length === 0) return `This policy allows no ${direction.toLowerCase()}.`
  return `Only allowed ${direction.toLowerCase()} passes.`
}

export function ruleText(
  word: 'from' | 'to',
  peers: readonly NetworkPolicyPeer[] = [],
  ports: readonly NetworkPolicyPort[] = [],
): string {
  const peersText = peers.length === 0 ? 'anywhere' : peers.map(peerText).join(' or ')
  return ports.length === 0
    ? `${word} ${peersText}`
    : `${word} ${peersText} on ${formatList(ports.map(portText))}`
}

export function peerText({ ipBlock, namespaceSelector, podSelector }: NetworkPolicyPeer): string {
  if (ipBlock) {
    const { cidr, except = [] } = ipBlock
    return except.length === 0 ? cidr : `${cidr} except ${formatList(except)}`
  }
  const chosen = podSelector && selectorText(podSelector, '')
  const pods = chosen ? `pods with ${chosen}` : 'all pods'
  if (!namespaceSelector) return pods
  const namespaces = selectorText(namespaceSelector, '')
  return `${pods} in ${namespaces ? `namespaces with ${namespaces}` : 'all namespaces'}`
}

export function portText({ port, endPort, protocol = 'TCP' }: NetworkPolicyPort): string {
  if (port === undefined) return `all ${protocol} ports`
  return `${port}${endPort ? `–${endPort}` : ''}/${protocol}`
}
