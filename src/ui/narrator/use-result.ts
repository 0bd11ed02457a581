import { useSyncExternalStore } from 'react'
import type { IncidentResult } from '../../lab/inspections/history'
import { activityOf } from '../kinds/activity/activity-of'
import { useIncidents } from '../kinds/activity/history'
import { statusOf } from '../kinds/cluster/current-status'
import { isSystemNamespace } from '../kinds/objects/system-namespaces'
import { useSession } from '../session/owners/contexts'
import { perSession } from '../session/owners/stores'
import { derive } from '../session/sources/derive'
import { useValue } from '../session/sources/hooks'
import { spoilersStore } from '../session/teaching/spoilers'

/** Whether the stage shows a whole app. The engine checks only the workloads that a fault hit. */
const isGreenOf = perSession((session) => {
  const { deployments, statefulSets } = session.cluster
  const status = statusOf(session)
  return derive([deployments, statefulSets, status], () => {
    const isShort = [...deployments.all(), ...statefulSets.all()].some(
      ({ metadata, spec, status }) =>
        !isSystemNamespace(metadata.namespace) &&
        (status?.readyReplicas ?? 0) < (spec.replicas ?? 1),
    )
    return !isShort && !status.get().isAppBroken && status.get().tone !== 'silent'
  })
})

/** Returns the latest incident's result, until the user's next action. */
export function useResult(): IncidentResult | undefined {
  const session = useSession()
  const result = useIncidents()?.result
  const isGreen = useValue(isGreenOf(session))
  const startEndedAt = spoilersStore.use((state) => state.startEndedAt)
  const log = activityOf(session)
  const actedAt = useSyncExternalStore(
    log.subscribe,
    () => log.captions().findLast(({ source }) => source === 'you')?.time ?? startEndedAt,
  )
  return result && result.since >= actedAt && (isGreen || !result.isWhole) ? result : undefined
}
