import type {
  PodAffinityTerm,
  PodSpec,
  TopologySpreadConstraint,
  WeightedPodAffinityTerm,
} from '../../generated/core-v1'
import type { LabelSelector, LabelSelectorRequirement } from '../../generated/meta-v1'
import { mapField, mapItems, put } from '../copy-on-write'

type Labels = Readonly<Record<string, string>>

/**
 * Merges the pod's values for `matchLabelKeys` and `mismatchLabelKeys` into the label selectors of
 * its affinity terms and spread constraints. Runs once, on create, like upstream's
 * `mutatePodAffinity` and `mutateTopologySpreadConstraints`.
 */
export function withMatchLabelKeys(input: PodSpec, labels: Labels | undefined): PodSpec {
  let spec = input
  if (!labels || (!spec.affinity && !spec.topologySpreadConstraints)) return spec
  spec = mapField(spec, 'topologySpreadConstraints', (list) =>
    mapItems(list, (constraint) => mutateSpreadConstraint(constraint, labels)),
  )
  return mapField(spec, 'affinity', (affinity) => {
    let next = affinity
    for (const side of ['podAffinity', 'podAntiAffinity'] as const) {
      next = mapField(next, side, (terms) => {
        const required = mapField(terms, 'requiredDuringSchedulingIgnoredDuringExecution', (list) =>
          mapItems(list, (term) => mutateAffinityTerm(term, labels)),
        )
        return mapField(required, 'preferredDuringSchedulingIgnoredDuringExecution', (list) =>
          mapItems(
            list,
            (term): WeightedPodAffinityTerm =>
              mapField(term, 'podAffinityTerm', (inner) => mutateAffinityTerm(inner, labels)),
          ),
        )
      })
    }
    return next
  })
}

function mutateSpreadConstraint(
  constraint: TopologySpreadConstraint,
  labels: Labels,
): TopologySpreadConstraint {
  const selector = addLabelRequirements(
    constraint.labelSelector,
    constraint.matchLabelKeys,
    'In',
    labels,
  )
  return put(constraint, 'labelSelector', selector)
}

function mutateAffinityTerm(term: PodAffinityTerm, labels: Labels): PodAffinityTerm {
  let selector = addLabelRequirements(term.labelSelector, term.matchLabelKeys, 'In', labels)
  selector = addLabelRequirements(selector, term.mismatchLabelKeys, 'NotIn', labels)
  return put(term, 'labelSelector', selector)
}

function addLabelRequirements(
  selector: LabelSelector | undefined,
  keys: readonly string[] | undefined,
  operator: 'In' | 'NotIn',
  labels: Labels,
): LabelSelector | undefined {
  if (!selector || !keys?.length) return selector
  const added = keys
    .filter((key) => Object.hasOwn(labels, key))
    .map((key): LabelSelectorRequirement => ({ key, operator, values: [labels[key]!] }))
  if (added.length === 0) return selector
  return { ...selector, matchExpressions: [...(selector.matchExpressions ?? []), ...added] }
}
