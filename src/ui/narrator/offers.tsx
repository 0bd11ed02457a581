// The messages that every page with a narrator has: the cluster's, the latest notice and an outage.
import { Suspense, useEffect, useMemo, useState, useSyncExternalStore } from 'react'
import type { Diagnosis } from '../../lab/diagnosis/diagnosis'
import { textAt } from '../../lab/explanations/caption'
import { currentOutage, subscribeToOutage } from '../../site/outage'
import { lazyComponent } from '../base/lazy-component'
import { hasOutageLine, outageText } from '../base/outage-notice'
import { countdownText } from '../base/time'
import { isAccessDenied } from '../commands/access/forbidden-help'
import { setDialog } from '../commands/dialog-state'
import { useNews } from '../commands/news'
import { undoHistoryStore } from '../commands/undo-history'
import { activityOf } from '../kinds/activity/activity-of'
import type { ActivityItem } from '../kinds/activity/item'
import { statusOf } from '../kinds/cluster/current-status'
import { diagnosisOf } from '../kinds/cluster/diagnosis'
import { timersOf } from '../kinds/cluster/timers'
import { firstPictureTime } from '../session/moments/built-moments'
import { useSession } from '../session/owners/contexts'
import type { Session } from '../session/owners/session'
import { useLab, useValue } from '../session/sources/hooks'
import { hiddenReason, spoilersStore } from '../session/teaching/spoilers'
import { Offer } from '../session/view/offer'
import type { Notice } from '../session/view/ui-state'
import { applyFailureStore } from '../session/work/apply-failure'
import { clusterMessages, isContradicted, waitsFor } from './cluster-messages'
import { useResult } from './use-result'

/** After this long, the latest caption makes way for the guide. */
const READING_TIME_MS = 5000

const ManifestOffer = lazyComponent(() => import('./manifest-offer'))

export function ClusterOffers() {
  const session = useSession()
  const { latest, notice } = useNews()
  const status = useValue(statusOf(session))
  const spoilers = spoilersStore.use()
  const isPaused = useLab((lab) => lab?.speed === 0, [])
  const diagnosis = useValue(diagnosisOf(session))
  const isOpen = diagnosis?.entries.some(({ state }) => state !== 'ok')
  // A caption's countdown is outdated once everything works.
  const ahead = isOpen ? latest?.ahead : undefined
  const text = useLab(
    (lab) => latest && textAt({ ...latest, ahead }, lab?.time ?? 0),
    [latest, ahead],
  )
  const countsDown = useLab((lab) => (ahead?.endMicros ?? 0) > (lab?.time ?? 0), [ahead])
  const forecast = useForecast(diagnosis)
  const result = useResult()
  const isRead = useIsRead(latest?.id)
  const hasActed = undoHistoryStore.use(({ done }) => done !== undefined)
  const reply = notice && <NoticeOffer notice={notice} />
  // Even a symptom, such as an API server that doesn't respond, can be a question's answer.
  if (spoilers.isQuestionOpen) {
    const isWaiting = isPaused && !spoilers.isRestoring
    const reason = isWaiting ? 'The clock waits for your prediction.' : hiddenReason(spoilers)!
    return [
      reply,
      <Offer key="question" id="status" rank="guide" tone="plain" text={reason} isSilent />,
    ]
  }
  const isHidden = spoilers.isDiagnosing && status.tone === 'calm'
  const isShown = latest && notice?.sessionId === undefined && !isContradicted(latest, diagnosis)
  const messages = clusterMessages({
    // Ready nodes must not read as "all is well" above a challenge's broken app.
    status: isHidden ? { tone: 'calm', sentence: hiddenReason(spoilers)! } : status,
    latest: latest && text && isShown ? { ...latest, text } : undefined,
    isRead: isRead || isBoot(session, latest),
    forecast: countsDown ? undefined : forecast,
    result,
  })
  // `ActivityAnnouncer` reads the captions out, at a pace that a screen reader can follow.
  return [
    reply,
    <Suspense key="manifest">{hasActed && <ManifestOffer />}</Suspense>,
    ...messages.map((message) => (
      <Offer key={message.id} {...message} isSilent={message.id !== 'result'} />
    )),
  ]
}

/** What led to the first picture is no news. */
const isBoot = (session: Session, caption?: ActivityItem) =>
  (caption?.reason === 'Ready' && !caption.subjects[0]) ||
  (caption?.time ?? 0) <= firstPictureTime(session)

/** The step that Explain starts from. While the status leads, that is the latest caption of its fault. */
export function useExplainedStep(): number | undefined {
  const session = useSession()
  const { latest } = useNews()
  const { tone, isAppBroken } = useValue(statusOf(session))
  const captions = activityOf(session).captions()
  const fault =
    tone === 'silent'
      ? captions.findLast(({ mark }) => mark === 'fault')
      : isAppBroken && captions.findLast(({ tone }) => tone === 'bad' || tone === 'warn')
  return isBoot(session, latest) ? undefined : (fault || latest)?.step
}

/** Says what the next timer that an entry waits for will do. Undefined if there is none. */
function useForecast(diagnosis: Diagnosis | undefined): string | undefined {
  const timers = useValue(timersOf(useSession()))
  const awaited = useMemo(() => {
    const waiting = diagnosis?.entries.filter(({ wait }) => wait?.until !== undefined) ?? []
    return timers.filter((timer) => waiting.some((entry) => waitsFor(entry, timer)))
  }, [timers, diagnosis])
  return useLab(
    (lab) => {
      const now = lab?.time ?? 0
      const next = awaited.find(({ endMicros }) => endMicros > now)
      return next && `In ${countdownText(next.endMicros - now)}, ${next.description}.`
    },
    [awaited],
  )
}

function useIsRead(captionId: string | undefined): boolean {
  const [readId, setReadId] = useState<string>()
  useEffect(() => {
    const timer = setTimeout(() => setReadId(captionId), READING_TIME_MS)
    return () => clearTimeout(timer)
  }, [captionId])
  return readId === captionId
}

/** `NoticeText` shows and announces the notice. This only competes for the line. */
function NoticeOffer({ notice }: { readonly notice: Notice }) {
  const { text, tone } = notice
  const { page } = useSession()
  const explain = () => setDialog(page, { kind: 'forbidden', message: text })
  const action = isAccessDenied(text) ? { label: 'Show missing rule', run: explain } : notice.action
  return <Offer id="notice" rank="reply" tone={tone} text={text} action={action} isSilent />
}

export function ApplyFailureOffer() {
  const failure = applyFailureStore.use((state) => state.failure)
  if (!failure) return null
  const action = { label: 'Show error', run: failure.show }
  return <Offer id="apply-failure" rank="task" tone="bad" text={failure.sentence} action={action} />
}

export function OutageOffer() {
  const outage = useSyncExternalStore(subscribeToOutage, currentOutage)
  if (!outage || hasOutageLine()) return null
  const reload = { label: 'Reload', run: () => location.reload() }
  const [text, action] = [outageText(outage), outage === 'gone' ? reload : undefined]
  return <Offer id="outage" rank="page" tone="warn" text={text} action={action} />
}
