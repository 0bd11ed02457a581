import { Suspense, useEffect } from 'react'
import { lazyComponent } from '../base/loading/lazy-component'
import { servedWorkshops } from '../lessons/workshop/served'
import { guardChangedPast } from '../runs/changed-past'
import { openKubectlBridge } from '../session/engine/kubectl-bridge'
import { usePage, useSession } from '../session/owners/contexts'
import { dialogStore, HOMEWORK_DIALOGS } from '../session/view/ui-state'
import { NewVersion } from './offline/new-version'
import { registerServiceWorker } from './offline/versions'
import { useLessonLinks } from './share/lesson-inputs'
import { whenUp } from './when-up'

const HomeworkDialogs = lazyComponent(() => import('../lessons/homework/homework-dialogs'))
const LearnDialog = lazyComponent(() => import('../lessons/learn/learn-dialog'))
const WorkshopDialog = lazyComponent(() => import('../lessons/workshop/open-dialog'))
const ServedOffer = lazyComponent(() => import('../lessons/workshop/served-offer'))
const CompareDialog = lazyComponent(() => import('../runs/compare/compare-dialog'))

/** The dialogs, links and files that start, save or share a run, and the offline support. */
export function RunOverlays() {
  const page = usePage()
  const dialog = dialogStore.use((state) => state.dialog)
  const session = useSession()
  useEffect(() => openKubectlBridge(session), [session])
  useEffect(() => whenUp(session, () => registerServiceWorker(page)), [session])
  useEffect(() => guardChangedPast(session.page.run), [session])
  useLessonLinks()
  return (
    <>
      <NewVersion />
      <Suspense>{servedWorkshops().length > 0 && <ServedOffer />}</Suspense>
      <Suspense>{dialog === 'compare' && <CompareDialog />}</Suspense>
      <Suspense>{dialog === 'workshop' && <WorkshopDialog />}</Suspense>
      <Suspense>{dialog === 'learn' && <LearnDialog />}</Suspense>
      <Suspense>{HOMEWORK_DIALOGS.some((name) => name === dialog) && <HomeworkDialogs />}</Suspense>
    </>
  )
}
