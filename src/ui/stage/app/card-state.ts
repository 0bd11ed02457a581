import type { Deployment } from '../../../api/generated/apps-v1'
import type { KubeObject } from '../../../api/object'
import { formatCount } from '../../base/words'
import { kindOf, statusWithoutRelated } from '../../kinds/built-in-kinds'
import type { Tone } from '../../kinds/kind'
import type { PodView } from '../../kinds/pod/state'

export interface CardState {
  readonly text: string
  readonly tone: Tone
}

/** Returns the few words in a workload's header: the worst news, or else how many pods are ready. */
export function workloadState(
  object: KubeObject,
  pods: readonly Pick<PodView, 'state'>[],
  epochMs: number,
): CardState {
  const count = (state: PodView['state']) => pods.filter((pod) => pod.state === state).length
  const { tone, word, brief = word } = statusWithoutRelated(object, epochMs)
  const progress = kindOf(object).progress?.(object)
  const [off, failing] = [count('off'), count('backing-off')]
  const isComplete = progress !== undefined && progress.done >= progress.desired
  if (off > 0 && (isComplete || !progress)) {
    return { text: `${formatCount(off, 'pod')} off`, tone: 'amber' }
  }
  if (failing > 0) return { text: `${failing} failing`, tone: 'red' }
  if (!progress || object.metadata.deletionTimestamp || word === 'Paused')
    return { text: word, tone }
  if (tone === 'red') return { text: brief.split(/[,:]/)[0]!, tone }
  const { replicas = 0, updatedReplicas = 0 } = (object as Deployment).status ?? {}
  const isRollingOut =
    object.kind === 'Deployment' ? updatedReplicas < replicas : brief.startsWith('rolling')
  if (isRollingOut) return { text: 'rolling out', tone: 'blue' }
  const suffix = progress.label === 'ready' ? '' : ' done'
  return { text: `${progress.done} of ${progress.desired}${suffix}`, tone }
}
