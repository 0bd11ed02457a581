import { Suspense, useMemo } from 'react'
import { lazyComponent } from '../base/loading/lazy-component'
import { isSystemNamespace } from '../kinds/objects/system-namespaces'
import { useIsEngineLoaded } from '../session/engine/engine-loaded'
import { useSession } from '../session/owners/contexts'
import type { Session } from '../session/owners/session'
import { derive } from '../session/sources/derive'
import { useValue } from '../session/sources/hooks'
import { isLessonRun } from '../session/teaching/lesson-run'
import { useHasRemedies } from '../session/work/has-remedies'
import { lastApplyOf } from '../session/work/last-apply'

const RemedyList = lazyComponent(() => import('./remedy-list'))

/** The list of what keeps the user's app from running. Its code loads once there is an app. */
export function Remedies() {
  const session = useSession()
  const hasApp = useValue(useMemo(() => hasOwnApp(session), [session]))
  const isEngineLoaded = useIsEngineLoaded()
  if (!useHasRemedies() || !hasApp || !isEngineLoaded) return null
  return (
    <Suspense>
      <RemedyList />
    </Suspense>
  )
}

function hasOwnApp(session: Session) {
  const { pods, deployments, statefulSets, ingresses, persistentVolumeClaims } = session.cluster
  const tables = [pods, deployments, statefulSets, ingresses, persistentVolumeClaims]
  const lastApply = lastApplyOf(session)
  return derive([...tables, lastApply, session.lab], (hadApp: boolean | undefined) => {
    if (isLessonRun(session)) return false
    return (
      hadApp ||
      lastApply.get() !== undefined ||
      tables.some((table) => table.all().some((one) => !isSystemNamespace(one.metadata.namespace)))
    )
  })
}
