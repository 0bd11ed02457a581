import { Suspense, useMemo } from 'react'
import { lazyComponent } from '../base/lazy-component'
import { isSystemNamespace } from '../kinds/system-namespaces'
import { derive } from '../session/derive'
import { useHasRemedies } from '../session/has-remedies'
import { useValue } from '../session/hooks'
import { lastApplyOf } from '../session/last-apply'
import { isLessonRun } from '../session/lesson-run'
import { useSession } from '../session/owners/contexts'
import type { Session } from '../session/session'

const RemedyList = lazyComponent(() => import('./remedy-list'))

/** The list of what keeps the user's app from running. Its code loads once there is an app. */
export function Remedies() {
  const session = useSession()
  const hasApp = useValue(useMemo(() => hasOwnApp(session), [session]))
  if (!useHasRemedies() || !hasApp) return null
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
