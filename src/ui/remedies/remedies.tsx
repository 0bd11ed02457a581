import { Suspense, useMemo } from 'react'
import { lazyComponent } from '../base/lazy-component'
import { isSystemNamespace } from '../kinds/system-namespaces'
import { supports } from '../session/capabilities'
import { derive } from '../session/derive'
import { useValue } from '../session/hooks'
import { lastApplyOf } from '../session/last-apply'
import { isLessonRun } from '../session/lesson-run'
import { useLessonTab } from '../session/lesson-tab'
import { useVisit } from '../session/runs/visit'
import { type Session, useSession } from '../session/session'
import { hidesExplanations, useSpoilers } from '../session/spoilers'

const RemedyList = lazyComponent(() => import('./remedy-list'))

/**
 * The list of what keeps the user's app from running, whose code loads once there is an app. Lessons,
 * exercises, earlier moments and real clusters don't have it.
 */
export function Remedies() {
  const session = useSession()
  const hasApp = useValue(useMemo(() => hasOwnApp(session), [session]))
  const isHidden = [
    useLessonTab((state) => state.isOpen),
    useSpoilers(hidesExplanations),
    useVisit((state) => state.moment !== undefined),
  ].includes(true)
  if (!hasApp || isHidden || !supports(session, 'terminal')) return null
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
