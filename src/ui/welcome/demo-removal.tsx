import { useEffect, useState } from 'react'
import type { Pod } from '../../api/generated/core-v1'
import { controllerOf } from '../../api/object'
import { demoName, isDemo } from '../../lessons/demo/manifest'
import { useNews } from '../commands/news'
import { notifyDone, undoHistoryStore } from '../commands/undo-history'
import { virtualWait } from '../commands/virtual-wait'
import { isSystemNamespace } from '../kinds/objects/system-namespaces'
import { workloadKeyOf } from '../kinds/workloads/hues'
import { kubectlBridgeStore } from '../session/engine/kubectl-bridge'
import { useSession } from '../session/owners/contexts'
import type { Session } from '../session/owners/session'
import { waitFor } from '../session/sources/wait-for'
import { Offer } from '../session/view/offer'
import { editorLinkOf } from '../session/work/editor-link'
import { leaveWelcome, startDemo, welcomeStore } from './welcome-state'

/** The rest of a manifest, which may refer to the demo, arrives within this virtual time. */
const APPLY_MICROS = 200_000
/** The user's own app makes news at once, which mustn't hide the removal. */
const READING_TIME_MS = 8000

export const DEMO_KEY = `default/${demoName}`

const REMOVED = `Kubarium removed its demo app ${demoName}, to make room for yours.`

/** Removes the demo when the user first creates another workload, and reports that. */
export function DemoRemoval() {
  const session = useSession()
  const [noticeId, setNoticeId] = useState<number>()
  const isRemovable = welcomeStore.use((state) => state.isDemoRemovable)
  useEffect(() => {
    if (!isRemovable) return
    const unmounted = new AbortController()
    const report = (replicas: number | undefined) => {
      if (replicas === undefined) return
      const undo = { undoes: 'deploy the demo again', undo: () => startDemo(session, replicas) }
      notifyDone(session, { text: REMOVED, undo })
      setNoticeId(undoHistoryStore(session).getState().done?.notice)
      setTimeout(() => setNoticeId(undefined), READING_TIME_MS)
    }
    // If the API fails meanwhile, the demo stays.
    makeWay(session, unmounted.signal).then(report, () => {})
    return () => unmounted.abort()
  }, [session, isRemovable])
  return noticeId === undefined ? null : <Report noticeId={noticeId} />
}

/** Takes over from the notice, once news has replaced that. */
function Report({ noticeId }: { readonly noticeId: number }) {
  const isNoticeShown = useNews().notice?.id === noticeId
  return isNoticeShown ? null : <Offer id="demo" rank="task" tone="plain" text={REMOVED} isSilent />
}

async function makeWay(session: Session, signal: AbortSignal): Promise<number | undefined> {
  const { page, cluster } = session
  const { applying } = editorLinkOf(session)
  const hasOwnApp = () => demoRuns(session) && hasOtherWorkload(session) && applying.get() === 0
  await waitFor([applying, cluster.pods, ...workloadTables(session)], hasOwnApp, signal)
  await virtualWait(session, APPLY_MICROS, signal)
  if (signal.aborted) return undefined
  leaveWelcome(page)
  // A script that uses a real kubectl expects no objects to vanish.
  if (kubectlBridgeStore(page).getState().isActive) return undefined
  return (await import('./demo-app')).removeUnusedDemo(session)
}

export const demoRuns = ({ cluster }: Session): boolean => isDemo(cluster.deployments.get(DEMO_KEY))

export const isDemoPod = (pod: Pod): boolean => workloadKeyOf(pod) === DEMO_KEY

const workloadTables = ({ cluster }: Session) => [
  cluster.deployments,
  cluster.statefulSets,
  cluster.daemonSets,
  cluster.replicaSets,
  cluster.replicationControllers,
  cluster.jobs,
  cluster.cronJobs,
]

/** A pod that runs once or waits for keys, as from `kubectl run -it`, is a tool and not an app. */
const isTool = ({ spec }: Pod) => spec.restartPolicy === 'Never' || spec.containers[0]?.stdin

/** Whether nothing of the user's runs, so that a hidden tab needs no clock. */
export const isOnlyDemo = (session: Session): boolean =>
  demoRuns(session) &&
  !hasOtherWorkload(session) &&
  session.cluster.pods
    .all()
    .every((pod) => isDemoPod(pod) || isSystemNamespace(pod.metadata.namespace))

function hasOtherWorkload(session: Session): boolean {
  const pods = session.cluster.pods.all().filter((pod) => !isTool(pod))
  return [pods, ...workloadTables(session).map((table) => table.all())]
    .flat()
    .some(
      (object) =>
        !isSystemNamespace(object.metadata.namespace) && !controllerOf(object) && !isDemo(object),
    )
}
