import type { Event } from '#engine/api/generated/core-v1'
import type { CaptionTone } from '#engine/lab/explanations/caption'
import { microsOf, SECOND } from '../../base/time'
import { pathOfReference, subjectOfPath } from '../../session/objects/object-path'
import type { ActivityItem } from './item'

const GOOD_REASONS = ['Started', 'NodeReady', 'Scheduled', 'SuccessfulCreate', 'RegisteredNode']
/**
 * Reasons of Events whose problem may resolve by itself. They get the `warn` tone instead of `bad`.
 */
const TRANSIENT_REASONS = ['FailedScheduling', 'Unhealthy', 'ProbeWarning', 'NodeNotReady']

interface Receipt {
  /** When the page first received this version of the Event, in virtual microseconds. */
  readonly time: number
  readonly epochMs: number
}

/**
 * Converts an API Event to an activity item, with its message verbatim. The item gets no timeline
 * mark: marks belong to the captions that explain Events.
 */
export function itemOfEvent(event: Event, { time: receivedAt, epochMs }: Receipt): ActivityItem {
  const { metadata, involvedObject, reason = '', message = '' } = event
  const { apiVersion, kind, namespace, name = '' } = involvedObject
  const reference = { apiVersion, kind, name, namespace: kind === 'Node' ? undefined : namespace }
  return {
    id: metadata.uid ?? `${metadata.namespace}/${metadata.name}`,
    time: timeOf(event, receivedAt, epochMs),
    order: Number(metadata.resourceVersion ?? 0),
    source: 'api',
    tone: toneOf(event.type, reason),
    reason,
    about: `${kind} ${name}`,
    text: message,
    namespace,
    count: event.series?.count ?? event.count ?? 1,
    subjects: [subjectOfPath(pathOfReference(reference))],
  }
}

/**
 * Returns an Event's virtual time. `eventTime` and `series` have microsecond precision, while the
 * legacy `lastTimestamp` has whole seconds.
 */
function timeOf(event: Event, receivedAt: number, epochMs: number): number {
  const exact = microsOf(event.series?.lastObservedTime ?? event.eventTime ?? undefined, epochMs)
  if (exact !== undefined) return exact
  const second = microsOf(event.lastTimestamp ?? event.metadata.creationTimestamp, epochMs)
  if (second === undefined) return receivedAt
  // The exact time is the one within that second which is closest to the Event's arrival.
  return Math.min(Math.max(second, receivedAt), second + SECOND - 1)
}

function toneOf(type: string | undefined, reason: string): CaptionTone {
  if (reason === 'LeaderElection') return 'leader'
  if (TRANSIENT_REASONS.includes(reason)) return 'warn'
  if (reason === 'TaintManagerEviction') return 'bad'
  if (type === 'Warning') return 'bad'
  return GOOD_REASONS.includes(reason) ? 'good' : 'plain'
}
