import type { Pod, PodAffinityTerm, WeightedPodAffinityTerm } from '../../api/generated/core-v1'
import type { LabelSelector } from '../../api/generated/meta-v1'
import {
  formatRequirements,
  type LabelRequirement,
  type Labels,
  matchesLabels,
  type Requirements,
  selectorRequirements,
} from '../../api/machinery/selectors'

/**
 * A pod affinity or anti-affinity term with parsed selectors: the scheduler framework's
 * `AffinityTerm`.
 */
export interface AffinityTerm {
  /** A key that is equal for affinity terms that are identical except for their weight. */
  readonly key: string
  readonly topologyKey: string
  readonly namespaces: readonly string[]
  readonly namespaceSelector: Requirements | undefined
  /** The parsed `labelSelector`. Undefined matches no pods. */
  readonly selector: Requirements | undefined
  /** The weight of a preferred term, negative for anti-affinity. 0 for a required term. */
  readonly weight: number
}

/** The parsed inter-pod terms of one pod. `affinity` and `antiAffinity` are the required terms. */
export interface AffinityTerms {
  readonly affinity: readonly AffinityTerm[]
  readonly antiAffinity: readonly AffinityTerm[]
  readonly preferred: readonly AffinityTerm[]
  /**
   * The terms that affect other pods' scores once this pod is placed: the preferred terms, and the
   * required affinity terms with `hardPodAffinityWeight`.
   */
  readonly forOthers: readonly AffinityTerm[]
}

export type NamespaceLabels = (namespace: string) => Labels | undefined

/**
 * The score that a placed pod's required affinity term adds for a matching incoming pod:
 * InterPodAffinity's default `hardPodAffinityWeight`.
 */
const hardPodAffinityWeight = 1

/**
 * Parses a label selector and merges in the pod's own values of `matchLabelKeys` (as `in`) and
 * `mismatchLabelKeys` (as `notin`). The API server has often merged them already.
 */
export function selectorFor(
  pod: Pod,
  labelSelector: LabelSelector | undefined,
  keys: { readonly match?: readonly string[]; readonly mismatch?: readonly string[] },
): Requirements | undefined {
  const requirements = selectorRequirements(labelSelector)
  if (!requirements || !(keys.match || keys.mismatch)) return requirements
  const merged: LabelRequirement[] = [...requirements]
  const add = (key: string, operator: 'in' | 'notin') => {
    const value = pod.metadata.labels?.[key]
    if (value !== undefined) merged.push({ key, operator, values: [value] })
  }
  for (const key of keys.match ?? []) add(key, 'in')
  for (const key of keys.mismatch ?? []) add(key, 'notin')
  return merged
}

function parseTerm(pod: Pod, term: PodAffinityTerm, weight: number): AffinityTerm {
  const { topologyKey, labelSelector, matchLabelKeys, mismatchLabelKeys } = term
  const namespaceSelector = selectorRequirements(term.namespaceSelector)
  const named = term.namespaces ?? []
  const usesPodNamespace = named.length === 0 && !namespaceSelector
  const namespaces = usesPodNamespace ? [pod.metadata.namespace ?? ''] : named
  const keys = { match: matchLabelKeys, mismatch: mismatchLabelKeys }
  const selector = selectorFor(pod, labelSelector, keys)
  const namespaceKey = `${namespaces.join()}|${formatSelector(namespaceSelector)}`
  const key = `${topologyKey}|${namespaceKey}|${formatSelector(selector)}`
  return { key, topologyKey, namespaces, namespaceSelector, selector, weight }
}

function formatSelector(requirements: Requirements | undefined): string {
  return requirements ? formatRequirements(requirements) : '-'
}

type WeightedTerms = readonly WeightedPodAffinityTerm[] | undefined

/**
 * Parses a pod's inter-pod affinity and anti-affinity terms. Undefined if the pod has neither,
 * which is the common case.
 */
export function affinityTerms(pod: Pod): AffinityTerms | undefined {
  const { podAffinity, podAntiAffinity } = pod.spec.affinity ?? {}
  if (!podAffinity && !podAntiAffinity) return undefined
  const required = (terms: readonly PodAffinityTerm[] | undefined) =>
    (terms ?? []).map((term) => parseTerm(pod, term, 0))
  const weighted = (terms: WeightedTerms, sign: 1 | -1) =>
    (terms ?? []).map((t) => parseTerm(pod, t.podAffinityTerm, sign * t.weight))
  const affinity = required(podAffinity?.requiredDuringSchedulingIgnoredDuringExecution)
  const antiAffinity = required(podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution)
  const preferred = [
    ...weighted(podAffinity?.preferredDuringSchedulingIgnoredDuringExecution, 1),
    ...weighted(podAntiAffinity?.preferredDuringSchedulingIgnoredDuringExecution, -1),
  ]
  const attracting = affinity.map((term) => ({ ...term, weight: hardPodAffinityWeight }))
  return { affinity, antiAffinity, preferred, forOthers: [...attracting, ...preferred] }
}

/** Whether a pod matches a term's namespaces and label selector. */
export function termMatches(term: AffinityTerm, pod: Pod, labelsOf: NamespaceLabels): boolean {
  const { selector, namespaces, namespaceSelector } = term
  const namespace = pod.metadata.namespace ?? ''
  if (!selector) return false
  if (!namespaces.includes(namespace)) {
    if (!namespaceSelector || !matchesLabels(namespaceSelector, labelsOf(namespace))) return false
  }
  return matchesLabels(selector, pod.metadata.labels)
}
