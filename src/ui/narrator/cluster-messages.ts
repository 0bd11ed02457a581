// Decides how the cluster's status and its latest caption share the narrator's line.

import { type Diagnosis, type Entry, entryOf } from '../../lab/diagnosis/diagnosis'
import { bottleneckReason, type Caption } from '../../lab/explanations/caption'
import type { IncidentResult } from '../../lab/inspections/history'
import { SECOND } from '../base/time'
import type { ActivityItem } from '../kinds/activity/item'
import type { CurrentStatus } from '../kinds/cluster/current-status'
import { isAlarm } from '../kinds/cluster/diagnosis'
import type { LabTimer } from '../kinds/kind'
import type { Message } from '../session/view/offer'

export interface ClusterNews {
  readonly status: CurrentStatus
  /** Undefined while there is no caption, or a notice reports the same. */
  readonly latest?: Pick<Caption, 'tone' | 'mark' | 'reason' | 'text'> & Pick<Message, 'subjects'>
  /** Whether the user has had time to read the caption. */
  readonly isRead: boolean
  /** What the next awaited timer will do. Undefined if there is none, or the caption counts down. */
  readonly forecast?: string | undefined
  /** Undefined unless the latest incident has a result that still holds. */
  readonly result?: IncidentResult | undefined
}

const STATUS_TONES = { calm: 'plain', starting: 'busy', degraded: 'warn', silent: 'bad' } as const

/** The reasons of the good news that may come first while a machine is still down. */
const HEALING = ['Replaced', 'Requests work', 'Quorum']

/** Whether a caption's good news is about a machine or an object that is still, or again, in trouble. */
export function isContradicted(
  { tone, reason, subjects: [subject] }: Pick<ActivityItem, 'tone' | 'reason' | 'subjects'>,
  diagnosis: Diagnosis | undefined,
): boolean {
  if (!subject || tone !== 'good' || HEALING.includes(reason)) return false
  const entry = entryOf(diagnosis, `${subject.kind}/${subject.key.replace(/^default\//, '')}`)
  return entry !== undefined && isAlarm(entry)
}

/** Whether a timer is an entry's wait. Timestamps have whole seconds, so their ends can differ. */
export function waitsFor({ wait, source }: Entry, timer: LabTimer): boolean {
  const { subject, endMicros, latestMicros } = timer
  const isElsewhere =
    subject.kind === 'machine' && source?.type === 'machine' && source.machine !== subject.key
  const until = wait?.until ?? Number.POSITIVE_INFINITY
  return !isElsewhere && until >= endMicros - SECOND && until <= latestMicros
}

/**
 * A present fault is shown as its result, or else as its latest caption. Other news only follows the
 * fault's sentence.
 */
export function clusterMessages(cluster: ClusterNews): Message[] {
  const { status, latest, isRead, forecast, result } = cluster
  const tone = STATUS_TONES[status.tone]
  const state: Message = { id: 'status', rank: 'fault', tone, text: status.sentence }
  const news: Message | undefined = latest && {
    id: 'caption',
    rank: isRead ? 'idle' : 'news',
    tone: latest.tone,
    text: latest.text,
    subjects: latest.subjects,
    detail: forecast,
  }
  if (result && status.tone === 'silent') {
    return [{ ...state, text: result.text, detail: status.sentence }]
  }
  if (result) {
    const { text, detail, isWhole } = result
    const lead: Message = {
      id: 'result',
      rank: 'fault',
      tone: isWhole ? 'good' : 'bad',
      text,
      detail,
    }
    return status.tone === 'calm' ? [lead] : [lead, { ...state, rank: 'news' }]
  }
  if (status.tone === 'calm') return [news ?? { ...state, rank: 'idle', detail: forecast }]
  if (!latest || !news || status.tone === 'starting') return [state]
  if (status.tone === 'silent') return [state, news]
  // Failing requests and the autoscaler's steps follow from a bottleneck, so it stays in front.
  if (status.hasBottleneck) {
    return [{ ...state, detail: latest.reason === bottleneckReason ? forecast : latest.text }]
  }
  const isAboutFault =
    latest.tone === 'good' || latest.mark === 'recovery'
      ? HEALING.includes(latest.reason) && !status.isAppBroken
      : latest.mark === 'fault' || latest.tone !== 'plain'
  if (!isAboutFault) return [{ ...state, detail: latest.text }]
  return [
    { ...news, rank: 'fault', tone: latest.tone === 'plain' ? 'warn' : latest.tone },
    { ...state, rank: 'news' },
  ]
}
