import type { Deployment } from '#engine/api/generated/apps-v1'
import type { HorizontalPodAutoscaler } from '#engine/api/generated/autoscaling-v2'
import type { PersistentVolumeClaim } from '#engine/api/generated/core-v1'
import type { KubeObject } from '#engine/api/object'
import { isAlarm } from '#engine/lab/diagnosis/alarms'
import type { Entry } from '#engine/lab/diagnosis/diagnosis'
import { shortText } from '#engine/lab/diagnosis/text'
import { formatCount } from '../../base/words'
import { customKindFor } from '../../session/objects/object-path'
import { kindOf, statusWithoutRelated, summaryOf } from '../built-in-kinds'
import { stuckText } from '../cluster/diagnosis'
import type { RelatedObjects, Tone } from '../kind'
import { targetsText } from '../load/autoscaler-outlook'

export interface CardState {
  readonly text: string
  readonly tone: Tone
  /** True if the text only counts pods, which sockets can show instead. */
  readonly isCount?: boolean
}

interface CardFacts extends Pick<RelatedObjects, 'epochMs' | 'nodeReady'> {
  /** Undefined while the page has no diagnosis. */
  readonly entry: Entry | undefined
  readonly podCount: number
}

/** Returns the few words in a workload's header: its alarm, or else how many pods are ready. */
export function workloadState(
  object: KubeObject,
  { entry, podCount, epochMs, nodeReady }: CardFacts,
): CardState {
  const stuck = stuckText(entry)
  if (stuck) return { text: stuck, tone: 'red' }
  if (entry && isAlarm(entry)) return { text: shortText(entry), tone: 'amber' }
  const { tone, word, brief = word } = statusWithoutRelated(object, epochMs, nodeReady)
  const progress = kindOf(object).progress?.(object)
  if (word === 'Stored') return { text: formatCount(podCount, 'pod'), tone }
  if (!progress || object.metadata.deletionTimestamp || word === 'Paused')
    return { text: word, tone }
  if (tone === 'red') return { text: brief.split(/[,:]/)[0]!, tone }
  const { replicas = 0, updatedReplicas = 0 } = (object as Deployment).status ?? {}
  const isRollingOut =
    object.kind === 'Deployment' ? updatedReplicas < replicas : brief.startsWith('rolling')
  if (isRollingOut) return { text: 'rolling out', tone: 'blue' }
  const suffix = progress.label === 'ready' ? '' : ' done'
  return { text: `${progress.done} of ${progress.desired}${suffix}`, tone, isCount: true }
}

/** Returns the status on the card of an object without pods. Undefined if its kind shows none. */
export function statusDetail(object: KubeObject): string | undefined {
  if (customKindFor(object)) return summaryOf(object) || statusWithoutRelated(object, 0).word
  if (object.kind === 'PersistentVolumeClaim') {
    const { status } = object as PersistentVolumeClaim
    return [status?.capacity?.storage, status?.phase].filter(Boolean).join(', ')
  }
  if (object.kind === 'HorizontalPodAutoscaler') {
    const targets = targetsText(object as HorizontalPodAutoscaler)
    return targets.includes('<unknown>') ? 'metrics unknown' : targets
  }
  return undefined
}
