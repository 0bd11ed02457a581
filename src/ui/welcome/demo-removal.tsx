import { useEffect } from 'react'
import { demoName, isDemo } from '#teaching/lessons/demo/manifest'
import { useIsSlow } from '../base/loading/use-is-slow'
import { useEndAtNextAction } from '../commands/notice-rule'
import { statusOf } from '../kinds/cluster/current-status'
import { isSystemNamespace } from '../kinds/objects/system-namespaces'
import { kubectlBridgeStore } from '../session/engine/kubectl-bridge'
import { useSession } from '../session/owners/contexts'
import type { Session } from '../session/owners/session'
import { sessionStore } from '../session/owners/stores'
import { Offer } from '../session/view/offer'
import { impersonationFlags } from '../session/work/acting-user'
import { editorLinkOf, type Incoming } from '../session/work/editor-link'
import { latestAction, useHasLaterAction } from '../session/work/latest-action'
import { DEMO_KEY, isDemoPod, isOwnWorkload } from './demo-objects'
import { leaveWelcome, startDemo, welcomeStore } from './welcome-state'

const REMOVED = `Kubarium removed its demo app ${demoName}, to make room for yours.`
/** After this long, the notice is only listed. */
const SHOWN_MS = 15_000

/** The replicas of the removed demo, and the latest action before the Apply that it made way for. */
const removalStore = sessionStore<{ replicas?: number | undefined; action?: number }>(() => ({}))

/** Removes the demo before the editor first applies another workload, and reports that. */
export function DemoRemoval() {
  const session = useSession()
  const { replicas, action } = removalStore.use()
  const isRemovable = welcomeStore.use((state) => state.isDemoRemovable)
  useEffect(() => {
    if (!isRemovable) return
    const { makeRoom } = editorLinkOf(session)
    // If the API fails meanwhile, the demo stays.
    makeRoom.set((incoming) => makeWayFor(session, incoming).catch(() => {}))
    return () => makeRoom.set(undefined)
  }, [session, isRemovable])
  const isShown = useHasLaterAction(action) && replicas !== undefined
  const isRead = useIsSlow(isShown, SHOWN_MS)
  const hide = () => removalStore(session).setState({ replicas: undefined })
  useEndAtNextAction(isShown, hide)
  if (!isShown) return null
  const run = () => {
    hide()
    void startDemo(session, replicas)
  }
  return (
    <Offer
      id="demo"
      rank={isRead ? 'guide' : 'notice'}
      tone="plain"
      text={REMOVED}
      action={{ label: 'Restore demo', run }}
      onClose={hide}
      isSilent
    />
  )
}

/** Removes the demo before an Apply, if a dry run can predict its outcome. */
async function makeWayFor(session: Session, incoming: Incoming): Promise<void> {
  const isUncertain =
    statusOf(session).get().tone === 'silent' || impersonationFlags(session).length > 0
  // A script that uses a real kubectl expects no objects to vanish.
  const hasOwnKubectl = kubectlBridgeStore(session.page).getState().isActive
  if (isUncertain || hasOwnKubectl || !demoRuns(session)) return
  const { createsWorkload, objectsOf, removeUnusedDemo } = await import('./demo-app')
  const objects = objectsOf(incoming)
  if (!(await createsWorkload(session, objects))) return
  leaveWelcome(session.page)
  const replicas = await removeUnusedDemo(session, objects)
  removalStore(session).setState({ replicas, action: latestAction(session) })
}

export const demoRuns = ({ cluster }: Session): boolean => isDemo(cluster.deployments.get(DEMO_KEY))

const workloadTables = ({ cluster }: Session) => [
  cluster.pods,
  cluster.deployments,
  cluster.statefulSets,
  cluster.daemonSets,
  cluster.replicaSets,
  cluster.replicationControllers,
  cluster.jobs,
  cluster.cronJobs,
]

/** Whether nothing of the user's runs, so that a hidden tab needs no clock. */
export const isOnlyDemo = (session: Session): boolean =>
  demoRuns(session) &&
  !hasOtherWorkload(session) &&
  session.cluster.pods
    .all()
    .every((pod) => isDemoPod(pod) || isSystemNamespace(pod.metadata.namespace))

const hasOtherWorkload = (session: Session): boolean =>
  workloadTables(session).some((table) => table.all().some(isOwnWorkload))
