import { Suspense, useMemo } from 'react'
import type { Pod } from '#engine/api/generated/core-v1'
import type { KubeObject } from '#engine/api/object'
import { demoName, isDemo } from '#teaching/lessons/demo/manifest'
import { lazyComponent } from '../base/loading/lazy-component'
import { isSystemNamespace } from '../kinds/objects/system-namespaces'
import { isAvailable } from '../kinds/pod/phase'
import { workloadKeyOf } from '../kinds/workloads/hues'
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

const demoKey = `default/${demoName}`

/** The demo needs no remedy while it works, so a first visit doesn't wait for the list's code. */
const isReadyDemoPod = (one: KubeObject) =>
  one.kind === 'Pod' && isAvailable(one as Pod) && workloadKeyOf(one as Pod) === demoKey

function hasOwnApp(session: Session) {
  const { pods, deployments, statefulSets, ingresses, persistentVolumeClaims } = session.cluster
  const tables = [pods, deployments, statefulSets, ingresses, persistentVolumeClaims]
  const lastApply = lastApplyOf(session)
  return derive([...tables, lastApply, session.lab], (hadApp: boolean | undefined) => {
    if (isLessonRun(session)) return false
    const hasDemo = isDemo(deployments.get(demoKey))
    const isOwn = (one: KubeObject) =>
      !isSystemNamespace(one.metadata.namespace) &&
      !isDemo(one) &&
      !(hasDemo && isReadyDemoPod(one))
    return (
      hadApp || lastApply.get() !== undefined || tables.some((table) => table.all().some(isOwn))
    )
  })
}
