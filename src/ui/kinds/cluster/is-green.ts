import { perSession } from '../../session/owners/stores'
import { derive } from '../../session/sources/derive'
import { isSystemNamespace } from '../objects/system-namespaces'
import { statusOf } from './current-status'

/** Whether the stage shows a whole app. The engine checks only the workloads that a fault hit. */
export const isGreenOf = perSession((session) => {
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
