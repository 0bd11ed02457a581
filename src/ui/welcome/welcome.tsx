import { useEffect, useState } from 'react'
import { type Entry, entryOf } from '#engine/lab/diagnosis/diagnosis'
import { activityOf } from '../kinds/activity/activity-of'
import { statusOf } from '../kinds/cluster/current-status'
import { diagnosisOf } from '../kinds/cluster/diagnosis'
import { isAvailable } from '../kinds/pod/phase'
import { INPUT_QUEUED } from '../session/moments/boot-session'
import { usePage, useSession } from '../session/owners/contexts'
import type { Session } from '../session/owners/session'
import { perSession } from '../session/owners/stores'
import { derive } from '../session/sources/derive'
import { useLab, useValue } from '../session/sources/hooks'
import { lessonTabStore } from '../session/teaching/lesson-tab'
import { useHasWorkshop } from '../session/teaching/open-workshop'
import { moreButtonId, powerButtonId, usePointAt } from '../session/view/bubble-state'
import { Offer } from '../session/view/offer'
import { presenterStore } from '../session/view/presenter-mode'
import { ADD_LESSON_ID } from '../session/work/add-menu'
import { DEMO_KEY, isDemoPod } from './demo-objects'
import { demoRuns } from './demo-removal'
import {
  advance,
  type GuideFacts,
  type GuidePart,
  type GuideStep,
  guideStep,
  isOwnAction,
} from './guide'
import { closeWelcome, welcomeStore } from './welcome-state'

/** Undefined unless the demo runs, and while a press waits for the engine. */
function factsOf(session: Session): GuideFacts | undefined {
  const { cluster, lab, loadingStatus } = session
  const diagnosis = diagnosisOf(session).get()
  if (!diagnosis || !demoRuns(session) || loadingStatus?.get() === INPUT_QUEUED) return undefined
  const pods = cluster.pods.all().filter(isDemoPod)
  const { tone, isAppBroken } = statusOf(session).get()
  const isAppRunning = diagnosis.entries.every(({ object, state }) => !object || state === 'ok')
  const plane = entryOf(diagnosis, 'control-plane')
  return {
    machines: lab.get()?.machines.map(({ id, role, power }) => ({ id, role, power })) ?? [],
    readyOn: pods.filter(isAvailable).map(({ spec }) => spec.nodeName ?? ''),
    replicas: cluster.deployments.get(DEMO_KEY)?.spec.replicas ?? 1,
    containers: pods[0]?.spec.containers.length ?? 1,
    quorum: quorumIn(plane),
    isAppRunning,
    isActionOpen: lab.get()?.report?.isOpen === true,
    isGreen: isAppRunning && plane?.state !== 'stuck' && !isAppBroken && tone !== 'silent',
  }
}

function quorumIn(plane: Entry | undefined): GuideFacts['quorum'] {
  if (plane?.cause?.type !== 'noQuorum' && plane?.cause?.type !== 'mastersOff') return 'held'
  return plane.state === 'waiting' ? 'returning' : 'lost'
}

const factsSourceOf = perSession((session) => {
  const { lab, cluster, loadingStatus = lab } = session
  const sources = [
    lab,
    cluster.pods,
    cluster.deployments,
    statusOf(session),
    diagnosisOf(session),
    loadingStatus,
  ]
  return derive(sources, () => factsOf(session))
})

interface Props {
  /** Without an id, it starts the first lesson. */
  onStartLesson(id?: string): void
}

/** The guide of a first visit: a bubble on the stage, and a sentence for the narrator. */
export function Welcome({ onStartLesson }: Props) {
  const done = welcomeStore.use((state) => state.done)
  const hasWorkshop = useHasWorkshop()
  const isInLesson = lessonTabStore.use((state) => state.isOpen) || hasWorkshop
  const isPresenting = presenterStore.use((state) => state.on)
  const session = useSession()
  const page = usePage()
  useEffect(() => done && closeAtOwnAction(session), [session, done])
  useEffect(() => void (isInLesson && done && closeWelcome(page)), [isInLesson, done])
  return done && !isPresenting ? <Guide done={done} onStartLesson={onStartLesson} /> : null
}

const closeAtOwnAction = (session: Session) =>
  activityOf(session).subscribeNewItems((items) => {
    const machines = session.lab.get()?.machines ?? []
    if (items.some((item) => isOwnAction(item, machines))) closeWelcome(session.page)
  })

function Guide({ done, onStartLesson }: Props & { readonly done: readonly string[] }) {
  const session = useSession()
  const { page } = session
  const facts = useValue(factsSourceOf(session))
  const [begun, setBegun] = useState<readonly GuidePart[]>([])
  const progress = facts && advance({ done, begun }, facts)
  useEffect(() => {
    if (!progress) return
    if (progress.begun.join() !== begun.join()) setBegun(progress.begun)
    if (progress.done.length > done.length) welcomeStore(page).setState({ done: progress.done })
  })
  const step = progress && guideStep(progress, facts)
  // The guide's last words make way for the user's next experiment with a machine.
  const [atEnd, setAtEnd] = useState<GuideFacts['machines']>()
  if (step?.id === 'end' && !atEnd) setAtEnd(facts?.machines)
  useEffect(() => void (atEnd && atEnd !== facts?.machines && closeWelcome(page)))
  return step ? (
    <GuideOffer key={JSON.stringify(step)} step={step} onStartLesson={onStartLesson} />
  ) : null
}

function GuideOffer({ step, onStartLesson }: Props & { readonly step: GuideStep }) {
  const page = usePage()
  const { text, machine } = step.bubble ?? {}
  usePointAt(machine ? powerButtonId(machine) : moreButtonId(DEMO_KEY), text)
  const isEnd = step.id === 'end'
  const firstLesson = { label: 'Start lesson 1', isPrimary: true, run: () => onStartLesson() }
  const addLesson = { label: 'Build an app', run: () => onStartLesson(ADD_LESSON_ID) }
  const isResultBad = useLab(
    (lab) => [lab?.report?.tone, lab?.report?.problem?.tone].includes('bad'),
    [],
  )
  return (
    <>
      <span hidden data-testid="welcome-step" data-step={step.id} />
      <Offer
        id="welcome"
        rank={isResultBad ? 'guide' : 'prompt'}
        tone="plain"
        text={step.text}
        detail={step.detail}
        action={isEnd ? firstLesson : undefined}
        otherAction={isEnd ? addLesson : undefined}
        onClose={() => closeWelcome(page)}
      />
    </>
  )
}
