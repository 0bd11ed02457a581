import type { LabelSelector } from '#engine/api/generated/meta-v1'
import type {
  NetworkPolicy,
  NetworkPolicyPeer,
  NetworkPolicyPort,
} from '#engine/api/generated/networking-v1'
import { selectorMatches } from '#engine/api/machinery/selectors'
import { formatList, pluralize } from '../../base/words'
import { selectorText } from '../objects/relations'
import { directionsOf, peerText } from '../service/network-policy'
import type { GraphEntry, GraphIndex } from './object-index'

/** A peer that matches more workloads than this is shown as its selector. */
const NAMES_MAX = 3

/**
 * Describes what may pass to and from a workload, such as `only from api and report on port 3306`.
 * Policies add up, so `policies` must have all that select the workload.
 */
export function fenceText(
  workload: GraphEntry,
  policies: readonly NetworkPolicy[],
  index: GraphIndex,
): string {
  const specs = policies.map(({ spec }) => spec ?? {})
  const isWhole = specs.every(({ podSelector = {} }) => selectsAll(podSelector, workload))
  if (!isWhole && specs.length > 1) return 'rules differ between pods'
  const peersText = (word: 'from' | 'to', peers: readonly NetworkPolicyPeer[] = []) => {
    const names = peers.flatMap((peer) => peerNames(peer, workload.namespace, index))
    return names.length === 0 ? '' : `${word} ${formatList([...new Set(names)])}`
  }
  const clauses = (['Ingress', 'Egress'] as const).flatMap((direction) => {
    const active = specs.filter((spec) => directionsOf({ spec }).includes(direction))
    if (active.length === 0) return []
    const parts = active.flatMap(({ ingress = [], egress = [] }) =>
      direction === 'Ingress'
        ? ingress.map(({ from, ports }) => [peersText('from', from), portsText(ports)])
        : egress.map(({ to, ports }) => [peersText('to', to), portsText(ports)]),
    )
    const rules = parts.map((words) => words.join(' ').trim())
    const noun = direction === 'Ingress' ? 'incoming' : 'outgoing'
    if (rules.length === 0) return `denies all ${noun} traffic`
    if (rules.includes('')) return []
    const text = `only ${[...new Set(rules)].join(', or ')}`
    const beginsWithSource = direction === 'Ingress' && parts[0]?.[0] !== ''
    return beginsWithSource ? text : `${noun} ${text}`
  })
  return `${isWhole ? '' : 'some pods: '}${clauses.join('; ') || 'all traffic allowed'}`
}

function selectsAll(selector: LabelSelector, { podLabels }: GraphEntry): boolean {
  return podLabels.every((labels) => selectorMatches(selector, labels))
}

function peerNames(peer: NetworkPolicyPeer, namespace: string, index: GraphIndex): string[] {
  const { ipBlock, namespaceSelector, podSelector = {} } = peer
  if (ipBlock) return [peerText(peer)]
  const pods = selectorText(podSelector)
  if (namespaceSelector) {
    const name = selectorText(namespaceSelector)?.match(
      /^kubernetes\.io\/metadata\.name=([^,]+)$/,
    )?.[1]
    if (!name) return [peerText(peer)]
    return [pods ? `${pods} in ${name}` : `namespace ${name}`]
  }
  if (!pods) return ['this namespace']
  const workloads = index.select(namespace, podSelector)
  const isExact = workloads.length > 0 && workloads.every((one) => selectsAll(podSelector, one))
  if (!isExact || workloads.length > NAMES_MAX) return [peerText(peer)]
  return workloads.map(({ name }) => name).sort()
}

function portsText(ports: readonly NetworkPolicyPort[] = []): string {
  if (ports.length === 0) return ''
  const texts = ports.map(
    ({ port = '1–65535', endPort, protocol = 'TCP' }) =>
      `${port}${endPort ? `–${endPort}` : ''}${protocol === 'TCP' ? '' : `/${protocol}`}`,
  )
  return `on ${pluralize(ports.length, 'port')} ${texts.join(', ')}`
}
