import type { Pod } from '#engine/api/generated/core-v1'
import { keyOf } from '#engine/api/object'
import { readVerdict } from '#engine/explain/diagnosis/pods/scheduler-verdict'
import { podView } from './state'

interface WaitingReasons {
  /** Why pods are pending, shortened to fit the stage's waiting area. */
  readonly text: string
  /** The scheduler's complete message. */
  readonly full: string
}

/**
 * Explains why pods are waiting for a node, using the selected pod's reason or else the first
 * pod's. The text names that pod if other pods have different reasons.
 */
export function waitingReasons(
  pods: readonly Pod[],
  selected: string | undefined,
  sentenceOf = (pod: Pod) => podView(pod, {}).sentence,
): WaitingReasons {
  const chosen = pods.find((pod) => keyOf(pod) === selected) ?? pods[0]
  if (!chosen) return { text: '', full: '' }
  const full = sentenceOf(chosen)
  const reason = readVerdict(full).summary
  const others = new Set(pods.map((pod) => readVerdict(sentenceOf(pod)).summary))
  others.delete(reason)
  if (others.size === 0) return { text: reason, full }
  return { text: `${chosen.metadata.name}: ${reason} Other pods have different reasons.`, full }
}
