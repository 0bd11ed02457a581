import type { Event } from '#engine/api/generated/core-v1'
import { EVENTS } from '#engine/api/resources'
import { useBlindSpot } from '../kinds/cluster/visibility'
import { useSession } from '../session/owners/contexts'
import { derive } from '../session/sources/derive'
import { useDerived } from '../session/sources/hooks'
import { ExpandableList, Hint, timeText } from './parts'
import { useEpoch } from './use-now'

interface Props {
  readonly kind: string
  readonly name: string
  readonly namespace?: string
}

/**
 * Lists the Events about one object, newest first. Events last for an hour, even if the object is
 * deleted.
 */
export function ObjectEvents({ kind, name, namespace }: Props) {
  const { cluster } = useSession()
  const events = useDerived(
    () =>
      derive([cluster.events], () =>
        cluster.events
          .all()
          .filter(
            ({ involvedObject: about }) =>
              about.kind === kind &&
              about.name === name &&
              (about.namespace ?? '') === (namespace ?? ''),
          )
          .sort((a, b) => (lastSeenTime(a) < lastSeenTime(b) ? 1 : -1)),
      ),
    [cluster, kind, name, namespace],
  )
  const blindSpot = useBlindSpot(EVENTS, namespace)
  if (events.length === 0) return <Hint>{blindSpot ?? 'No events'}</Hint>
  return (
    <div data-testid="events">
      <ExpandableList items={events} what="events" className="space-y-1.5">
        {(event) => <EventLine key={event.metadata.uid ?? event.metadata.name} event={event} />}
      </ExpandableList>
    </div>
  )
}

function EventLine({ event }: { readonly event: Event }) {
  const epochMs = useEpoch()
  const times = event.series?.count ?? event.count ?? 1
  const isWarning = event.type === 'Warning'
  return (
    <li className="wrap-anywhere">
      <span className="mr-2 font-mono text-xs text-muted tabular-nums">
        {timeText(lastSeenTime(event), epochMs)}
      </span>
      <span className={`font-medium ${isWarning ? 'text-red' : ''}`}>
        {isWarning && <span className="sr-only">Warning: </span>}
        <span translate="no">{event.reason}</span>
      </span>
      {times > 1 && <span className="text-muted"> ×{times}</span>}
      <span translate="no" className="text-muted">
        {' '}
        {event.message}
      </span>
    </li>
  )
}

function lastSeenTime(event: Event): string {
  return (
    event.series?.lastObservedTime ??
    event.lastTimestamp ??
    event.eventTime ??
    event.metadata.creationTimestamp ??
    ''
  )
}
