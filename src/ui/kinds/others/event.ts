import type { Event } from '#engine/api/generated/core-v1'
import { clockText, microsOf } from '../../base/time'
import { pathOfReference, subjectOfPath } from '../../session/objects/object-path'
import type { Kind } from '../kind'
import { withReason } from '../objects/conditions'

export const event = {
  status(object, { epochMs }) {
    const { involvedObject: about, type, reason = '', message } = object
    const at = microsOf(lastSeen(object), epochMs)
    const times = countOf(object)
    const when = at === undefined ? '' : ` at ${clockText(at, 0)}`
    const often = times > 1 ? `, ${times} times so far` : ''
    return {
      tone: type === 'Warning' ? 'amber' : 'blue',
      word: reason,
      sentence: withReason(`${about.kind} ${about.name}${when}${often}`, { message }),
    }
  },
  details(object, epochMs) {
    const { involvedObject, source, reportingComponent, firstTimestamp, eventTime } = object
    const { kind = '', name = '', namespace, apiVersion } = involvedObject
    const when = (timestamp: string | undefined) => {
      const micros = microsOf(timestamp, epochMs)
      return micros === undefined ? 'unknown' : clockText(micros, 0)
    }
    const path = pathOfReference({ apiVersion, kind, name, namespace })
    return {
      title: 'Event',
      facts: [
        { label: 'About', text: `${kind} ${name}`, subject: subjectOfPath(path) },
        { label: 'Reported by', text: source?.component || reportingComponent || 'unknown' },
        { label: 'First', text: when(firstTimestamp ?? eventTime) },
        { label: 'Last', text: when(lastSeen(object)) },
        { label: 'Count', text: String(countOf(object)) },
      ],
    }
  },
  expires: 'The API server deletes it after an hour, by default.',
} satisfies Kind<Event>

function lastSeen({ series, lastTimestamp, eventTime }: Event): string | undefined {
  return series?.lastObservedTime ?? lastTimestamp ?? eventTime
}

function countOf({ series, count }: Event): number {
  return series?.count ?? count ?? 1
}
