// Chooses the one status that a pod's cell shows. `pod-label.tsx` words the cell's tooltip.

import { controllerOf } from '#engine/api/object'
import { formatCount } from '../../base/words'
import { waitingText } from '../../kinds/load/bottlenecks'
import { pendingResizeOf } from '../../kinds/load/pressure'
import { isOwnerless } from '../../kinds/workloads/hues'
import { MARK_LOOKS, STATE_LOOKS } from '../../marks/looks'
import type { ShownPod } from './pod-index'

export interface PodStatusText {
  /** Alternative wordings, the longest first. The cell shows the first one that fits. */
  readonly texts: readonly string[]
  /** Undefined unless the status reports trouble. */
  readonly tone?: 'red' | 'amber' | undefined
  /** True if the pod's cube icon already shows this status, so that a cell of one line leaves the text out. */
  readonly isImplied?: boolean
}

/** What the page knows about a pod besides its object. */
export interface PodLoad {
  /** The time until the pod is evicted from its lost node, such as `4:52`. */
  readonly evictedIn?: string | undefined
  /** The number of requests that wait in the pod. Undefined if it keeps up. */
  readonly queue?: number | undefined
  /** The pod's request rate, or its node in the App arrangement. It replaces a plain `Running`. */
  readonly note?: string | undefined
  readonly isThrottled?: boolean | undefined
  /** True while the page hides why a pod is gone. */
  readonly hidesCause?: boolean
}

export const isOld = ({ revision }: ShownPod): boolean => revision?.latest === false

/** A pod of a rollout's old revision isn't marked as new, however young it is. */
export const isNew = (entry: ShownPod): boolean =>
  entry.mark !== undefined && entry.mark !== 'replaced' && !isOld(entry)

/** The stage's wordings of a pod's status, the longest first. A status without an entry is shown as it is. */
const WORDS: { readonly [word: string]: readonly string[] } = {
  Ready: ['Running'],
  Running: ['Running, not ready', 'not ready'],
  Succeeded: ['Completed'],
  Unschedulable: ['Pending'],
  ContainerCreating: ['ContainerCreating', 'Creating'],
}

const amber = (...texts: readonly string[]): PodStatusText => ({ texts, tone: 'amber' })

export function statusOf(entry: ShownPod, load: PodLoad = {}): PodStatusText {
  const { pod, view, revision } = entry
  const { state, restarts, warning } = view
  const words = WORDS[view.word] ?? [view.word]
  const counted = (texts: readonly string[]) =>
    restarts > 0
      ? [`${texts[0]}, ${formatCount(restarts, 'restart')}`, `${texts.at(-1)} ↻${restarts}`]
      : []
  if (view.stillRuns) return amber(STATE_LOOKS['still-runs'].word, 'runs')
  if (state === 'failed' || state === 'backing-off')
    return { texts: [...counted(words), ...words], tone: 'red' }
  if (state === 'off' || state === 'unknown') return lostStatus(entry, load)
  if (warning) return amber(...counted(warning.texts), ...warning.texts)
  if (load.queue) return amber(waitingText(load.queue), `${load.queue} wait`)
  if (view.waitsFor)
    return { texts: [view.waitsFor, ...words], tone: view.isBlocked ? 'amber' : undefined }
  if (state === 'unscheduled') return amber(...words)
  if (state !== 'ready')
    return {
      texts: [...counted(words), ...words],
      isImplied: state === 'creating' && !view.word.startsWith('Init:'),
    }
  const resize = pendingResizeOf(pod)?.label
  if (resize || load.isThrottled) return amber(resize ?? 'throttled')
  if (revision) return { texts: [revision.latest ? MARK_LOOKS.new.word : MARK_LOOKS.old.word] }
  if (restarts > 0)
    return {
      texts: [...counted(words).slice(0, 1), formatCount(restarts, 'restart'), `↻${restarts}`],
    }
  if (isOwnerless(pod)) return { texts: [MARK_LOOKS.ownerless.word] }
  if (load.note) return { texts: [load.note] }
  return isNew(entry) ? { texts: [MARK_LOOKS.new.word] } : { texts: words, isImplied: true }
}

/** The status of a pod whose machine is off or silent. */
function lostStatus(
  { pod, view, mark }: ShownPod,
  { evictedIn, hidesCause }: PodLoad,
): PodStatusText {
  if (hidesCause) return { texts: [view.word] }
  if (mark === 'replaced') return { texts: ['lost, replaced', 'replaced'] }
  if (evictedIn) return amber(`evicted in ${evictedIn}`, evictedIn)
  if (!pod.metadata.deletionTimestamp) return amber(view.word, 'lost')
  if (controllerOf(pod)?.kind === 'ReplicaSet') return amber('evicted', 'lost')
  return { texts: ['not replaced', 'lost'], tone: 'red' }
}
