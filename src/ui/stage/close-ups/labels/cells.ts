// The cells of the labels' close-up: what follows from a match, or which label differs.
import type { Pod } from '#engine/api/generated/core-v1'
import { type LabelRequirement, type Labels, matchesLabels } from '#engine/api/machinery/selectors'
import { controllerOf, type KubeObject } from '#engine/api/object'
import type { SelectorColumn } from './columns'

export interface MatchCell {
  /** Whether the selector matches the labels. Undefined while that is hidden. */
  readonly isMatch?: boolean
  /** Whether the cluster's objects differ from what the match alone suggests. */
  readonly isException?: boolean
  readonly text: string
}

/** How the API ties a pod to an object: by `ownerReferences`, or in an EndpointSlice. */
export type Tie = 'owned' | 'endpoint' | 'unready'

export interface Labeled {
  readonly labels: Labels
  /** Undefined for a template. */
  readonly pod?: Pod
}

export const selects = ({ requirements }: SelectorColumn, { labels }: Labeled): boolean =>
  requirements !== undefined && matchesLabels(requirements, labels)

function tieText({ kind }: KubeObject, tie: Tie): string {
  if (tie === 'owned') return kind === 'Deployment' ? 'ReplicaSet owns it' : 'owns it'
  return tie === 'endpoint' ? 'endpoint' : 'endpoint, not ready'
}

function differenceText({ key, operator }: LabelRequirement, labels: Labels): string {
  if (!Object.hasOwn(labels, key)) return `lacks ${key}`
  if (operator === '!') return `has ${key}`
  return operator === '!=' || operator === 'notin' ? `${key} is excluded` : `${key} differs`
}

const POLICY_TEXTS = {
  selector: 'policy applies',
  from: 'allowed source',
  to: 'allowed destination',
}

/** The cell of a pod that the selector matches, but that is neither owned by the selector's object nor its endpoint. */
function untiedCell({ object, part }: SelectorColumn, pod: Pod): MatchCell {
  const exception = (text: string) => ({ isMatch: true, isException: true, text })
  if (!object) return { isMatch: true, text: 'found' }
  if (object.kind === 'NetworkPolicy') return { isMatch: true, text: POLICY_TEXTS[part] }
  if (object.kind === 'PodDisruptionBudget') return { isMatch: true, text: 'counted' }
  if (object.kind === 'Service') return exception('no endpoint')
  if (controllerOf(pod)) return exception('has another owner')
  // A Deployment adds this label to the selector of each of its ReplicaSets.
  const lacksHash = object.kind === 'Deployment' && !pod.metadata.labels?.['pod-template-hash']
  return exception(lacksHash ? 'lacks the hash' : 'not owned')
}

/** `tie` is `unknown` if the page can't read the ReplicaSets or EndpointSlices that link the pod to the object. */
export function cellOf(
  column: SelectorColumn,
  labeled: Labeled,
  tie: Tie | 'unknown' | undefined,
): MatchCell {
  const { labels, pod } = labeled
  if (selects(column, labeled)) {
    if (!pod || tie === 'unknown') return { isMatch: true, text: 'matches' }
    return tie ? { isMatch: true, text: tieText(column.object!, tie) } : untiedCell(column, pod)
  }
  const unmet = column.requirements?.filter((one) => !matchesLabels([one], labels))
  if (!unmet) return { ...hiddenCell(column, tie), isMatch: false }
  const text = unmet.map((one) => differenceText(one, labels)).join(', ')
  if (!tie || tie === 'unknown') return { isMatch: false, text }
  const still = tie === 'owned' ? 'still owned' : 'still an endpoint'
  return { isMatch: false, isException: true, text: `${text}, ${still}` }
}

/** The cell while explanations are hidden. It has only what the API records. */
export function hiddenCell(
  { object }: SelectorColumn,
  tie: Tie | 'unknown' | undefined,
): MatchCell {
  return { text: object && tie && tie !== 'unknown' ? tieText(object, tie) : '' }
}
