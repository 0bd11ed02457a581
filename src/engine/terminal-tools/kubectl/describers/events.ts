// The Events section of a description: kubectl's `searchEvents` and `DescribeEvents`.
import type { Event } from '../../../api/generated/core-v1'
import { parseTime } from '../../../api/machinery/time'
import type { KubeObject } from '../../../api/object'
import { EVENTS } from '../../../api/resources'
import type { Task } from '../../../sim/task'
import type { Call } from '../call'
import type { Description } from './description'
import { formatSince } from './values'

/** Lists the Events whose `involvedObject` is the given object. */
export function* eventsOf(call: Call, object: KubeObject): Task<readonly Event[]> {
  const { name, namespace = '', uid = '', annotations } = object.metadata
  // The kubelet records a static pod's events under the UID in the mirror annotation, not under the
  // mirror pod's UID.
  const staticPodUid = annotations?.['kubernetes.io/config.mirror']
  const fieldSelector = [
    `involvedObject.name=${name}`,
    `involvedObject.namespace=${namespace}`,
    `involvedObject.uid=${staticPodUid ?? uid}`,
  ].join(',')
  const events = yield* call.client.list(EVENTS, namespace || undefined, { fieldSelector })
  if (object.kind !== 'Node') return events
  // In its events about a Node, the kubelet puts the node's name in the UID field.
  const byName = fieldSelector.replace(uid, name)
  return [...events, ...(yield* call.client.list(EVENTS, undefined, { fieldSelector: byName }))]
}

export function addEvents(to: Description, events: readonly Event[], now: number): void {
  if (events.length === 0) {
    to.line(0, 'Events:', '<none>')
    return
  }
  // Events created through `events.k8s.io` have no `lastTimestamp`, so they sort first.
  const timeOf = ({ lastTimestamp }: Event) => parseTime(lastTimestamp ?? '') ?? 0
  to.flush().line(0, 'Events:')
  to.line(1, 'Type', 'Reason', 'Age', 'From', 'Message')
  to.line(1, '----', '------', '----', '----', '-------')
  for (const event of events.toSorted((a, b) => timeOf(a) - timeOf(b))) {
    const { type, reason, source, reportingComponent, message = '' } = event
    const from = source?.component || reportingComponent
    const { fieldPath } = event.involvedObject
    const text = `${fieldPath ? `${fieldPath}: ` : ''}${message.trim()}`
    to.line(1, type, reason, ageOf(event, now), from, text)
  }
}

function ageOf(
  { series, count = 1, eventTime, firstTimestamp, lastTimestamp }: Event,
  now: number,
) {
  const first = formatSince(eventTime ?? firstTimestamp, now)
  if (series) return `${formatSince(series.lastObservedTime, now)} (x${series.count} over ${first})`
  return count > 1 ? `${formatSince(lastTimestamp, now)} (x${count} over ${first})` : first
}
