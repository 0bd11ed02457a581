// Matches nodes against node selectors and node affinity: the `nodeaffinity` package of
// k8s.io/component-helpers.
import type {
  Node,
  NodeSelector,
  NodeSelectorRequirement,
  NodeSelectorTerm,
  PodSpec,
} from '../generated/core-v1'

const integer = /^-?\d+$/

function matchesRequirement(
  requirement: NodeSelectorRequirement,
  value: string | undefined,
): boolean {
  const { operator, values = [] } = requirement
  switch (operator) {
    case 'In':
      return value !== undefined && values.includes(value)
    case 'NotIn':
      return value === undefined || !values.includes(value)
    case 'Exists':
      return value !== undefined
    case 'DoesNotExist':
      return value === undefined
    case 'Gt':
    case 'Lt': {
      const [limit = ''] = values
      if (value === undefined || !integer.test(value) || !integer.test(limit)) return false
      const difference = BigInt(value) - BigInt(limit)
      return operator === 'Gt' ? difference > 0n : difference < 0n
    }
    default:
      return false
  }
}

/** Whether a node matches a node selector term. A term without requirements matches no node. */
export function nodeMatchesTerm(node: Node, term: NodeSelectorTerm): boolean {
  const { matchExpressions = [], matchFields = [] } = term
  if (matchExpressions.length + matchFields.length === 0) return false
  const labels = node.metadata.labels ?? {}
  const labelOf = (key: string) => (Object.hasOwn(labels, key) ? labels[key] : undefined)
  return (
    matchExpressions.every((r) => matchesRequirement(r, labelOf(r.key))) &&
    matchFields.every((r) => r.key === 'metadata.name' && matchesRequirement(r, node.metadata.name))
  )
}

/** Whether a node matches a pod's `nodeSelector` and its required node affinity. */
export function matchesNodeAffinity(node: Node, spec: PodSpec): boolean {
  const labels = node.metadata.labels ?? {}
  for (const [key, value] of Object.entries(spec.nodeSelector ?? {})) {
    if (!Object.hasOwn(labels, key) || labels[key] !== value) return false
  }
  const required = spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution
  return matchesNodeSelector(node, required)
}

/** An undefined selector matches every node. */
export function matchesNodeSelector(node: Node, selector: NodeSelector | undefined): boolean {
  return !selector || !!selector.nodeSelectorTerms?.some((term) => nodeMatchesTerm(node, term))
}
