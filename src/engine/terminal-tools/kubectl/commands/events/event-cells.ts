// The table rows of `kubectl events`. Mirrors `EventPrinter` in k8s.io/kubectl.
import type { Event } from '../../../../api/generated/core-v1'
import { humanDuration, parseTime } from '../../../../api/machinery/time'
import type { Micros } from '../../../../sim/time'

const headings = ['LAST SEEN', 'TYPE', 'REASON', 'OBJECT', 'MESSAGE']

export const eventHeading = (withNamespace: boolean) =>
  withNamespace ? ['NAMESPACE', ...headings] : headings

export function eventCells(event: Event, now: Micros, withNamespace: boolean): string[] {
  const { involvedObject, type = '', reason = '', message = '', metadata } = event
  return [
    ...(withNamespace ? [metadata.namespace ?? ''] : []),
    lastSeen(event, now),
    type,
    reason,
    `${involvedObject.kind}/${involvedObject.name}`,
    message.trim(),
  ]
}

/** Returns the time an event was last observed, which is the sort key of `kubectl events`. */
export function lastObservedTimeOf({
  series,
  lastTimestamp,
  eventTime,
  firstTimestamp,
}: Event): Micros {
  return (
    parseTime(series?.lastObservedTime ?? lastTimestamp ?? eventTime ?? firstTimestamp ?? '') ?? 0
  )
}

function lastSeen(event: Event, now: Micros): string {
  const { series, count = 0, firstTimestamp, lastTimestamp, eventTime } = event
  const since = (time: string | null | undefined) => {
    const at = time ? parseTime(time) : undefined
    return at === undefined ? '<unknown>' : humanDuration(now - at)
  }
  const first = since(firstTimestamp ?? eventTime)
  if (series) return `${since(series.lastObservedTime)} (x${series.count} over ${first})`
  return count > 1 ? `${since(lastTimestamp)} (x${count} over ${first})` : first
}
