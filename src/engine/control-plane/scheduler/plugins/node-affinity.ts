import type { NodeSelectorTerm, Pod } from '../../../api/generated/core-v1'
import { matchesNodeAffinity, nodeMatchesTerm } from '../../../api/workloads/node-selector'
import { normalizeScores, type Rejection, type SchedulerPlugin } from '../framework'

function requiredTerms(pod: Pod): readonly NodeSelectorTerm[] | undefined {
  return pod.spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution
    ?.nodeSelectorTerms
}

/** Whether a pod has a `nodeSelector` or required node affinity. */
export function hasNodeConstraints({ spec }: Pod): boolean {
  const required = spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution
  return !!required || !!spec.nodeSelector
}

/**
 * Returns the nodes that a term's `matchFields` selects by `metadata.name`. Undefined if the term
 * does not select by name.
 */
function namedNodes(term: NodeSelectorTerm): ReadonlySet<string> | undefined {
  let named: Set<string> | undefined
  for (const { key, operator, values = [] } of term.matchFields ?? []) {
    if (key !== 'metadata.name' || operator !== 'In') continue
    named = new Set(values.filter((value) => !named || named.has(value)))
  }
  return named
}

/**
 * Returns the only nodes that can match a pod's required node affinity. Undefined unless every term
 * selects nodes by name.
 */
function onlyNodes(pod: Pod): ReadonlySet<string> | undefined {
  const terms = requiredTerms(pod)
  if (!terms || terms.length === 0) return undefined
  const all = new Set<string>()
  for (const term of terms) {
    const named = namedNodes(term)
    if (!named) return undefined
    for (const name of named) all.add(name)
  }
  return all
}

const rejection: Rejection = {
  plugin: 'NodeAffinity',
  reasons: ["node(s) didn't match Pod's node affinity/selector"],
  unresolvable: true,
}

/**
 * kube-scheduler's NodeAffinity plugin. Filters by `nodeSelector` and required node affinity, and
 * scores by the preferred terms.
 */
export const nodeAffinity: SchedulerPlugin = {
  name: 'NodeAffinity',
  weight: 2,
  events: ['NodeAdd', 'NodeLabel'],
  filterStep({ pod }) {
    if (!hasNodeConstraints(pod)) return undefined
    return {
      only: onlyNodes(pod),
      reject: ({ node }) => (node && matchesNodeAffinity(node, pod.spec) ? undefined : rejection),
    }
  },
  scoreStep({ pod }) {
    const preferred =
      pod.spec.affinity?.nodeAffinity?.preferredDuringSchedulingIgnoredDuringExecution
    if (!preferred || preferred.length === 0) return undefined
    return {
      score({ node }) {
        let sum = 0
        for (const { weight, preference } of preferred) {
          if (node && weight !== 0 && nodeMatchesTerm(node, preference)) sum += weight
        }
        return sum
      },
      normalize: normalizeScores,
    }
  },
  queueingHint: ({ pod }, change) =>
    !('node' in change) || matchesNodeAffinity(change.node, pod.spec),
}
