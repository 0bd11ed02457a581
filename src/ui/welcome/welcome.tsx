import './welcome.css'
import { FastForward, GraduationCap, Play, X } from 'lucide-react'
import { useEffect, useMemo, useRef } from 'react'
import { Button } from '../base/button'
import { runFastUntil } from '../commands/clock'
import { shellStore } from '../commands/shell/shell-state'
import { undoHistoryStore } from '../commands/undo-history'
import { usePage, useSession } from '../session/owners/contexts'
import type { Page } from '../session/owners/page'
import type { Session } from '../session/owners/session'
import { derive } from '../session/sources/derive'
import { useValue } from '../session/sources/hooks'
import { lessonTabStore } from '../session/teaching/lesson-tab'
import { storyStore } from '../session/teaching/story-state'
import { announce } from '../session/view/announce'
import { presenterStore } from '../session/view/presenter-mode'
import { notify } from '../session/view/ui-state'
import { connectionTestStore } from '../session/work/connection-test'
import { type DemoStep, demoFacts, demoStep } from './demo-step'
import { closeWelcome, demoStore, welcomeStore } from './welcome-state'

interface Props {
  onStartLesson(): void
  /** Deploys the demo app and starts its visitors. Rejects with a message for the user. */
  onDeploy(session: Session): Promise<void>
}

const OFFER: DemoStep = {
  id: 'offer',
  title: 'A Kubernetes cluster is simulated in this tab.',
  text: 'Give it an app, then try to break it.',
}
const DEPLOYING: DemoStep = {
  id: 'deploying',
  title: 'Deploying the app…',
  text: 'The masters choose a worker for each pod.',
}

const isHealing = (step?: DemoStep) => step?.id === 'unnoticed' || step?.id === 'replacing'

/** The welcome's bar. It takes its own place in the page's layout, so it covers nothing. */
export function Welcome(props: Props) {
  const session = useSession()
  const isOpen = welcomeStore.use((state) => state.open)
  const phase = demoStore.use((state) => state.phase)
  const isPresenting = presenterStore.use((state) => state.on)
  const source = useMemo(() => {
    if (isOpen || phase !== 'running')
      return derive([], () => (isOpen ? OFFER : phase && DEPLOYING))
    const { lab, api, cluster } = session
    return derive([lab, api, cluster.pods, cluster.deployments], () => demoStep(demoFacts(session)))
  }, [session, isOpen, phase])
  const step = useValue(source)
  return step && !isPresenting ? <WelcomeBar step={step} {...props} /> : null
}

function WelcomeBar({ step, onStartLesson, onDeploy }: Props & { readonly step: DemoStep }) {
  const page = usePage()
  const session = useSession()
  const heading = useRef<HTMLHeadingElement>(null)
  const opener = useRef(document.activeElement)
  const isOffer = step === OFFER
  useEffect(() => closeOnOtherWork(page, isOffer), [isOffer])
  useEffect(() => announce(page, `${step.title} ${step.text}`), [step])
  useEffect(() => {
    if (isOffer && welcomeStore(page).getState().isOpenedByUser) heading.current?.focus()
  }, [isOffer])
  const close = () => {
    closeWelcome(page)
    if (opener.current instanceof HTMLElement) opener.current.focus()
  }
  // These two buttons disappear, so the heading takes their focus.
  const deploy = () => {
    heading.current?.focus()
    void runDemo(session, onDeploy)
  }
  const speedUp = () => {
    heading.current?.focus()
    void runFastUntil(session, () => !isHealing(demoStep(demoFacts(session))))
  }
  return (
    <section
      aria-label="Welcome"
      className="welcome"
      data-testid="welcome"
      data-step={step.id}
      onKeyDown={(event) => {
        if (event.key === 'Escape') close()
      }}
    >
      <div className="min-w-44 flex-1">
        <h2 ref={heading} tabIndex={-1} className="inline font-semibold outline-none">
          {step.title}
        </h2>{' '}
        {step.text}
      </div>
      <div className="ml-auto flex flex-wrap items-center justify-end gap-1.5">
        {isOffer && (
          <Button variant="primary" icon={Play} onClick={deploy}>
            Deploy an app
          </Button>
        )}
        {isHealing(step) && (
          <Button variant="primary" icon={FastForward} onClick={speedUp}>
            Speed up
          </Button>
        )}
        {(isOffer || step.id === 'healed') && (
          <button
            type="button"
            className={isOffer ? 'btn' : 'btn btn-primary'}
            onClick={onStartLesson}
          >
            <GraduationCap size={14} aria-hidden /> Start the first lesson
          </button>
        )}
        <Button variant="quiet" className="px-1.5" aria-label="Hide the welcome" onClick={close}>
          <X size={15} aria-hidden />
        </Button>
      </div>
    </section>
  )
}

async function runDemo(session: Session, deploy: Props['onDeploy']): Promise<void> {
  const { page } = session
  closeWelcome(page)
  demoStore(session).setState({ phase: 'deploying' })
  try {
    await deploy(session)
    if (demoStore(session).getState().phase) demoStore(session).setState({ phase: 'running' })
  } catch (error) {
    if (session.ended.aborted) return
    closeWelcome(page)
    notify(page, (error as Error).message, 'bad')
  }
}

/**
 * Closes the bar when a lesson opens, and the offer also when the user starts to work without it.
 * Returns the function that stops this.
 */
function closeOnOtherWork(page: Page, isOffer: boolean): () => void {
  const closeIf = (hasStarted: boolean) => hasStarted && isOffer && closeWelcome(page)
  const unsubscribes = [
    lessonTabStore(page).subscribe(({ isOpen }) => isOpen && closeWelcome(page)),
    storyStore(page).subscribe(({ request }) => closeIf(request !== undefined)),
    undoHistoryStore(page.shown).subscribe(({ actions }, old) =>
      closeIf(actions.length > old.actions.length),
    ),
    shellStore(page.shown).subscribe(({ isOpen }, old) => closeIf(isOpen && !old.isOpen)),
    connectionTestStore(page.shown).subscribe(({ isOpen }, old) => closeIf(isOpen && !old.isOpen)),
  ]
  return () => {
    for (const unsubscribe of unsubscribes) unsubscribe()
  }
}
