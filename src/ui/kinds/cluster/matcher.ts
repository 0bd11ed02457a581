import type { Pod } from '#engine/api/generated/core-v1'
import {
  type Labels,
  matchesLabels,
  parseLabelSelector,
  type Requirements,
} from '#engine/api/machinery/selectors'
import { controllerOf, type KubeObject } from '#engine/api/object'
import type { FilterValues } from '../../session/view/filter-state'
import type { PodView } from '../pod/state'

/**
 * Returns a predicate for the pods that match the page's filter. An invalid label selector is
 * ignored.
 */
export function podMatcher(
  filter: FilterValues,
): (pod: Pod, view: Pick<PodView, 'state' | 'reported'>) => boolean {
  const common = commonMatcher(filter)
  const kinds = new Set(filter.kinds)
  const states = new Set<string>(filter.states)
  return (pod, view) =>
    (states.size === 0 || states.has((view.reported ?? view).state)) &&
    (kinds.size === 0 || kindsOf(pod).some((kind) => kinds.has(kind))) &&
    common(pod)
}

/**
 * Returns a predicate for the objects other than pods that match the page's filter. The filter's
 * pod states are ignored.
 */
export function objectMatcher(filter: FilterValues): (object: KubeObject, kind: string) => boolean {
  const common = commonMatcher(filter)
  const kinds = new Set(filter.kinds)
  return (object, kind) => (kinds.size === 0 || kinds.has(kind)) && common(object)
}

/** Returns the parse error of a label selector. Undefined if the selector is valid. */
export function labelError(label: string): string | undefined {
  const parsed = parseLabelSelector(label)
  return parsed.ok ? undefined : parsed.error
}

function commonMatcher(filter: FilterValues): (object: KubeObject) => boolean {
  const namespaces = new Set(filter.namespaces)
  const text = filter.text.trim().toLowerCase()
  const parsed = parseLabelSelector(filter.label)
  const requirements: Requirements = parsed.ok ? parsed.selector : []
  return ({ metadata }) =>
    (namespaces.size === 0 || namespaces.has(metadata.namespace ?? '')) &&
    (text === '' || metadata.name.toLowerCase().includes(text)) &&
    matchesLabels(requirements, metadata.labels as Labels | undefined)
}

/**
 * Returns the kinds that a pod matches in the filter: `Pod`, its controller's kind, and
 * `Deployment` if it is a ReplicaSet's pod with a `pod-template-hash`.
 */
function kindsOf(pod: Pod): readonly string[] {
  const owner = controllerOf(pod)?.kind
  if (!owner) return ['Pod']
  const deployed = owner === 'ReplicaSet' && pod.metadata.labels?.['pod-template-hash']
  return deployed ? ['Pod', owner, 'Deployment'] : ['Pod', owner]
}
