import { useSyncExternalStore } from 'react'
import type { IncidentResult } from '../../lab/inspections/history'
import { activityOf } from '../kinds/activity/activity-of'
import { useIncidents } from '../kinds/activity/history'
import { useSession } from '../session/owners/contexts'
import { spoilersStore } from '../session/teaching/spoilers'

/** Returns the latest incident's result, until the user's next action. */
export function useResult(): IncidentResult | undefined {
  const session = useSession()
  const result = useIncidents()?.result
  const startEndedAt = spoilersStore.use((state) => state.startEndedAt)
  const log = activityOf(session)
  const actedAt = useSyncExternalStore(
    log.subscribe,
    () => log.captions().findLast(({ source }) => source === 'you')?.time ?? startEndedAt,
  )
  return result && result.since >= actedAt ? result : undefined
}
