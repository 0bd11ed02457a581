import './status-line.css'
import {
  CircleAlert,
  CircleCheck,
  EyeOff,
  LoaderCircle,
  type LucideIcon,
  TriangleAlert,
} from 'lucide-react'
import { useMemo } from 'react'
import { NODES, PODS } from '../../api/resources'
import { Unbroken } from '../base/unbroken'
import { small } from '../base/window-width'
import { reportedStatus } from '../kinds/cluster/reported-status'
import {
  type ClusterStatus,
  clusterStatus,
  clusterSymptoms,
  withPodTroubles,
} from '../kinds/cluster/status'
import { nextEviction, timersOf } from '../kinds/cluster/timers'
import { viewsOf } from '../kinds/cluster/views'
import { gapOf } from '../kinds/cluster/visibility'
import { pressureOf } from '../kinds/load/pressure'
import { supports } from '../session/capabilities'
import { usePage, useSession } from '../session/owners/contexts'
import { derive } from '../session/sources/derive'
import { useValue } from '../session/sources/hooks'
import { lessonTabStore } from '../session/teaching/lesson-tab'
import { hidesExplanations, spoilersOf, spoilersStore } from '../session/teaching/spoilers'
import { presenterStore } from '../session/view/presenter-mode'
import { podTroubles } from './pods/pod-troubles'

const TONE_ICONS: { readonly [tone in ClusterStatus['tone']]: LucideIcon } = {
  calm: CircleCheck,
  starting: LoaderCircle,
  degraded: TriangleAlert,
  silent: CircleAlert,
}
const TONES: { readonly [tone in ClusterStatus['tone']]: string } = {
  calm: 'text-muted',
  starting: 'tone-blue',
  degraded: 'tone-amber',
  silent: 'tone-red',
}

/** Even a symptom, such as an API server that doesn't respond, can be a question's answer. */
const STATUS_DURING_QUESTION: ClusterStatus = {
  tone: 'calm',
  sentence: 'The status is hidden until you predict.',
}

/**
 * Summarizes the cluster's health in one sentence, in a fixed position so that changes don't shift
 * the layout. It is not a live region, because the narrator announces changes to screen readers.
 */
export function StatusLine() {
  const page = usePage()
  const session = useSession()
  const { api, lab, cluster, loadingStatus } = session
  const views = viewsOf(session)
  const health = useValue(api)
  const source = useMemo(() => {
    const troubles = podTroubles(cluster.pods)
    const pressured = derive([cluster.nodes], () =>
      cluster.nodes.all().flatMap((node) => (pressureOf(node) ? [node.metadata.name] : [])),
    )
    const sources = [
      api,
      lab,
      views.nodeReady,
      pressured,
      troubles,
      timersOf(session),
      spoilersStore(page),
    ]
    return derive([...sources, cluster.access, loadingStatus ?? lab], (): ClusterStatus => {
      const loading = loadingStatus?.get()
      if (loading) return { tone: 'starting', sentence: loading }
      const explains = !hidesExplanations(spoilersOf(page))
      const nodeReady = views.nodeReady.get()
      const eviction = nextEviction(session)
      const simulated = explains ? clusterStatus : clusterSymptoms
      const status = (supports(session, 'xray') ? simulated : reportedStatus)({
        health: api.get(),
        lab: lab.get(),
        nodeReady,
        eviction,
        pressured: pressured.get(),
      })
      const { tone, sentence } = withPodTroubles(status, troubles.get().counts, explains)
      const gaps = tone === 'silent' ? [] : [gapOf(session, NODES), gapOf(session, PODS)]
      return { tone, sentence: [sentence, ...gaps].filter(Boolean).join(' ') }
    })
  }, [session, api, lab, views, cluster, loadingStatus])
  const status = useValue(source)
  const isQuestionOpen = spoilersStore.use((state) => state.isQuestionOpen)
  const { tone, sentence } = isQuestionOpen ? STATUS_DURING_QUESTION : status
  const isBrief = useIsRoomShort(tone) || isQuestionOpen
  const Icon = isQuestionOpen ? EyeOff : TONE_ICONS[tone]
  const stale = health.state === 'silent' ? ' Dotted items show their last known state.' : ''
  return (
    <div
      role="status"
      aria-live="off"
      data-testid="api"
      data-state={health.state}
      data-tone={tone}
      className="status-line"
    >
      <p className={TONES[tone]} title={sentence + stale}>
        <Icon size={15} aria-hidden className="shrink-0" />
        <span className="line-clamp-2" data-testid="api-sentence">
          <Unbroken text={isBrief ? sentence.replace(/\. .*/, '.') : sentence} />
        </span>
      </p>
    </div>
  )
}

/**
 * Whether a lesson leaves room for only one sentence: it takes height from the stage, or the status is
 * the long one of an outage, which would be cut off.
 */
function useIsRoomShort(tone: ClusterStatus['tone']): boolean {
  const isPresenting = presenterStore.use((state) => state.on)
  const isSmall = small.use()
  return (
    lessonTabStore.use((state) => state.isOpen) && (isPresenting || isSmall || tone === 'silent')
  )
}
