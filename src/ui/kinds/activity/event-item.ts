import type { Event } from '../../../api/generated/core-v1'
import { microsOf } from '../../base/time'
import { pathOfReference, subjectOfPath } from '../../session/object-path'
import { placedWithin } from './facts'
import type { ActivityItem } from './item'
import type { Tone } from './telling'

const GOOD = ['Started', 'NodeReady', 'Scheduled', 'SuccessfulCreate', 'RegisteredNode']
/**
 * Reasons of Events whose problem may resolve by itself. They get the `warn` tone instead of `bad`.
 */
const MILD = ['FailedScheduling', 'Unhealthy', 'ProbeWarning', 'NodeNotReady']

interface Heard {
  /** When the page first received this version of the Event, in virtual microseconds. */
  readonly time: number
  readonly epochMs: number
}

/**
 * Converts an API Event to an activity item, with its message verbatim. The item gets no timeline
 * mark: marks belong to the captions that explain Events.
 */
export function itemOfEvent(event: Event, { time: heard, epochMs }: Heard): ActivityItem {
  const { metadata, involvedObject, reason = '', message = '' } = event
  const { apiVersion, kind, namespace, name = '' } = involvedObject
  const where = { apiVersion, kind, name, namespace: kind === 'Node' ? undefined : namespace }
  return {
    id: metadata.uid ?? `${metadata.namespace}/${metadata.name}`,
    time: timeOf(event, heard, epochMs),
    order: Number(metadata.resourceVersion ?? 0),
    source: 'api',
    tone: toneOf(event.type, reason),
    reason,
    about: `${kind} ${name}`,
    text: message,
    namespace,
    count: event.series?.count ?? event.count ?? 1,
    subjects: [subjectOfPath(pathOfReference(where))],
  }
}

/**
 * Returns an Event's virtual time. `eventTime` and `series` have microsecond precision, while the
 * legacy `lastTimestamp` has whole seconds.
 */
function timeOf(event: Event, heard: number, epochMs: number): number {
  const exact = microsOf(event.series?.lastObservedTime ?? event.eventTime ?? undefined, epochMs)
  if (exact !== undefined) return exact
  const second = microsOf(event.lastTimestamp ?? event.metadata.creationTimestamp, epochMs)
  return second === undefined ? heard : placedWithin(second, heard)
}

function toneOf(type: string | undefined, reason: string): Tone {
  if (reason === 'LeaderElection') return 'leader'
  if (MILD.includes(reason)) return 'warn'
  if (reason === 'TaintManagerEviction') return 'bad'
  if (type === 'Warning') return 'bad'
  return GOOD.includes(reason) ? 'good' : 'plain'
}
