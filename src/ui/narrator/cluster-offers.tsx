// What the narrator says about the cluster: the latest action's report, or else its status or a caption.

import { Suspense, useEffect, useRef, useState } from 'react'
import type { Pod } from '#engine/api/generated/core-v1'
import { textAt } from '#engine/lab/explanations/caption'
import {
  type ActionReport,
  fitLine,
  type ProblemLine,
  placesText,
} from '#engine/lab/explanations/result'
import type { LabState } from '#engine/lab/state'
import { lazyComponent } from '../base/loading/lazy-component'
import { useIsSlow } from '../base/loading/use-is-slow'
import { SECOND } from '../base/time'
import { useNews } from '../commands/news'
import { steppedStore } from '../commands/next-caption'
import { undoHistoryStore } from '../commands/undo-history'
import { activityOf } from '../kinds/activity/activity-of'
import type { ActivityItem } from '../kinds/activity/item'
import { type CurrentStatus, statusOf } from '../kinds/cluster/current-status'
import { reportOf } from '../kinds/cluster/diagnosis'
import { nodeId } from '../kinds/graph/node-id'
import { lastCountStore } from '../kinds/workloads/counts'
import { firstPictureTime } from '../session/moments/built-moments'
import { pathOfReference, subjectOfPath } from '../session/objects/object-path'
import { useSession } from '../session/owners/contexts'
import type { Session } from '../session/owners/session'
import { useLab, useValue } from '../session/sources/hooks'
import { hiddenReason, spoilersOf, spoilersStore } from '../session/teaching/spoilers'
import { announce } from '../session/view/announce'
import { inspectorTabStore } from '../session/view/inspector-tab'
import { type NarratorMessage, Offer } from '../session/view/offer'
import { showDetails } from '../session/view/ui-state'
import { viewStore } from '../session/view/view-settings'
import { editorLinkOf } from '../session/work/editor-link'
import { NoticeOffer } from './offers'
import { useSteadyProgress } from './use-steady-progress'

/** After this long, a caption makes way for other messages. */
const READING_TIME_MS = 5000
const STATUS_TONES = { calm: 'plain', starting: 'busy', degraded: 'warn', silent: 'bad' } as const
const UNANSWERED: NarratorMessage = {
  id: 'unanswered',
  rank: 'result',
  tone: 'busy',
  text: 'Your action waits for the clock.',
  detail: 'The clock is paused.',
}

const ManifestOffer = lazyComponent(() => import('./manifest-offer'))

export function ClusterOffers() {
  const session = useSession()
  const report = useValue(reportOf(session))
  const spoilers = spoilersStore.use()
  const isPaused = useLab((lab) => lab?.speed === 0, [])
  const hasScaled = lastCountStore.use((state) => state.count !== undefined)
  const isWaiting = isPaused && !spoilers.isRestoring
  const reason = isWaiting ? 'The clock waits for your prediction.' : hiddenReason(spoilers)!
  const steadyReport = useSteadyProgress(report, isPaused)
  useAnnouncement(report)
  return (
    <>
      <NoticeOffer />
      {spoilers.isQuestionOpen ? (
        // Even a symptom, such as an API server that doesn't respond, can be a question's answer.
        <Offer id="status" rank="guide" tone="plain" text={reason} isSilent />
      ) : (
        <>
          <Suspense>{hasScaled && <ManifestOffer />}</Suspense>
          <LineOffers report={steadyReport} />
        </>
      )}
    </>
  )
}

function LineOffers({ report }: { readonly report: ActionReport | undefined }) {
  const session = useSession()
  const status = useValue(statusOf(session))
  const spoilers = spoilersStore.use()
  const caption = useCaption(report)
  const waitsForClock = useWaitsForClock()
  // A brief narrator leaves the problem out.
  const hasProblem = useLab((lab) => !!lab?.report?.problem, [])
  const source = report?.problem?.source
  const isHeld = useLab(isHeldByPause, [])
  const offer = (message: NarratorMessage, key = message.id) => (
    <Offer key={key} {...message} isSilent />
  )
  const list = (texts: readonly string[]) =>
    texts
      .map((text, at) => offer({ id: 'further', rank: 'guide', tone: 'plain', text }, `${at}`))
      .reverse()
  if (waitsForClock)
    return [<Offer key={UNANSWERED.id} {...UNANSWERED} />, caption && offer(caption)]
  if (report && !leads(status, report)) {
    const { isOpen, tone, lead, problem, outcome } = report
    const stale = status.tone === 'silent' && 'The cards show the last known state.'
    const detail = [isHeld && 'The clock is paused.', lead.detail, stale].filter(Boolean).join(' ')
    const action = source &&
      session.page.features.editor && {
        label: 'Show the line',
        run: () => showLine(session, source),
      }
    const pod = session.cluster.pods.get(problem?.guessedPod ?? '')
    const id = isOpen && tone !== 'bad' ? 'action-progress' : 'result'
    const { subjects } = activityOf(session).captions().findLast(isInput) ?? {}
    return [
      offer(
        {
          id,
          rank: 'result',
          tone,
          // Where a problem follows, what happened is no second warning.
          sign: hasProblem && (tone === 'bad' || tone === 'warn') ? 'plain' : undefined,
          text: lead.text,
          detail,
          more: spoilers.isBrief ? undefined : report.rest,
          outcome: isOpen ? undefined : outcome,
          problem,
          action,
          otherAction: pod && { label: 'Describe image…', run: () => describeImage(session, pod) },
          subjects,
        },
        'report',
      ),
      ...list([...(problem?.more ?? []), ...(status.settings ?? [])]),
      caption && offer(caption),
    ]
  }
  const isCalm = status.tone === 'calm'
  if (isCalm && caption) return offer(caption)
  // Ready nodes must not read as "all is well" above a challenge's broken app.
  const { more, ...line } = fitLine(
    isCalm && spoilers.isDiagnosing ? [hiddenReason(spoilers)] : status.statements,
  )
  const rank = isCalm ? 'idle' : 'result'
  return [
    offer({ id: 'status', rank, tone: STATUS_TONES[status.tone], ...line }),
    ...list(isCalm ? [] : more),
    caption && offer(caption),
  ]
}

/** Shows a cause's line and its picture. An object that no file has, as from a chart, opens in Details. */
async function showLine(session: Session, { object, field }: NonNullable<ProblemLine['source']>) {
  const id = nodeId({ ...object, type: object.kind })
  const found = await session.page.features.editor?.findOrigin({ id, path: field })
  const { graphOf } = await import('../kinds/graph/source')
  const live = graphOf(session).objectOf(id).get()
  const { showFieldPicture } = await import('../commands/show-picture')
  if (live) showFieldPicture(session, live, field)
  if (found) return found.show()
  inspectorTabStore(session).getState().show('yaml')
  showDetails(
    session.page,
    subjectOfPath(pathOfReference({ ...object, apiVersion: live?.apiVersion })),
  )
}

async function describeImage(session: Session, pod: Pod): Promise<void> {
  const { openDescribeImageDialog } = await import('../commands/workloads/describe-image')
  await openDescribeImageDialog(session, pod, pod.spec.containers[0]!)
}

/** Whether the clock is paused, and the user's latest command or request hasn't reached the cluster. */
function useWaitsForClock(): boolean {
  const isApplying = useValue(editorLinkOf(useSession()).applying).length > 0
  const isPending = undoHistoryStore.use(({ pendingCount = 0 }) => pendingCount > 0)
  const isPaused = useLab((lab) => lab?.activity === 'paused', [])
  const isAhead = useLab((lab) => (lab?.latestAction ?? 0) > (lab?.report?.action ?? 0), [])
  // Most commands get a moment of a paused clock, and end in it.
  return useIsSlow(isPaused && (isPending || (isApplying && isAhead)))
}

/** Whether the clock is paused, and has hardly run since an action that needs it to. */
const isHeldByPause = (lab: LabState | undefined): boolean =>
  lab?.activity === 'paused' && !!lab.report?.isOpen && lab.time < lab.report.actedAt + SECOND / 2

const isInput = ({ source }: ActivityItem) => source === 'you'

/** Whether the status has something more urgent than the report, which has no entry in the diagnosis. */
function leads({ tone }: CurrentStatus, report: ActionReport): boolean {
  if (tone === 'starting') return true
  return report.tone !== 'bad' && tone === 'silent' && !report.isOpen
}

/**
 * Returns the latest caption. Beside a report, that is only the one which the user has stepped to, or
 * one that the diagnosis can't replace.
 */
function useCaption(report: ActionReport | undefined): NarratorMessage | undefined {
  const session = useSession()
  const { latest, notice } = useNews()
  const { time: steppedTo } = steppedStore.use()
  const isStepped = useLab((lab) => lab?.speed === 0 && lab.time === steppedTo, [steppedTo])
  const isAside = ({ isUndiagnosed, isMinor, time }: ActivityItem) =>
    isUndiagnosed && !isMinor && time >= (report?.actedAt ?? 0)
  const item = report && !isStepped ? activityOf(session).captions().findLast(isAside) : latest
  const text = useLab((lab) => item && textAt(item, lab?.time ?? 0), [item])
  const isRead = useIsRead(item?.id) || isBoot(session, item)
  if (item && isInput(item) && isBoot(session, item)) return undefined
  if (!item || !text || (!report && notice?.sessionId !== undefined)) return undefined
  const rank =
    isStepped || (report && !isRead) ? 'reply' : report ? 'guide' : isRead ? 'idle' : 'news'
  return { id: 'caption', rank, tone: item.tone, text, subjects: item.subjects }
}

function useIsRead(id: string | undefined): boolean {
  const [readId, setReadId] = useState<string>()
  useEffect(() => {
    const timer = setTimeout(() => setReadId(id), READING_TIME_MS)
    return () => clearTimeout(timer)
  }, [id])
  return readId === id
}

/** Screen readers get each part of the two places once, however its numbers change. */
function useAnnouncement(report: ActionReport | undefined): void {
  const { page } = useSession()
  const announced = useRef({ step: 0, topics: new Set<string>() })
  useEffect(() => {
    if (!report || report.tone === 'busy' || !viewStore(page).getState().announces) return
    if (announced.current.step !== report.step)
      announced.current = { step: report.step, topics: new Set() }
    const { lead, problem, topics } = report
    const parts = [
      [topics.headline, lead.text],
      [`detail ${topics.detail}`, lead.detail],
      [topics.problem, problem && placesText(problem)],
    ] as const
    const news = parts.filter(([topic, text]) => text && !announced.current.topics.has(topic))
    for (const [topic] of news) announced.current.topics.add(topic)
    if (news[0]) announce(page, news.map(([, text]) => text).join(' '))
  }, [page, report])
}

/** What led to the first picture, or to a lesson's start, is no news. */
const isBoot = (session: Session, caption?: ActivityItem) =>
  (caption?.reason === 'Ready' && !caption.subjects[0]) ||
  (caption?.time ?? 0) <= Math.max(firstPictureTime(session), spoilersOf(session.page).startEndedAt)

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
