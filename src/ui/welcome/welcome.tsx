import { useEffect, useMemo } from 'react'
import { shellStore } from '../commands/shell/shell-state'
import { undoHistoryStore } from '../commands/undo-history'
import { usePage, useSession } from '../session/owners/contexts'
import type { Page } from '../session/owners/page'
import type { Session } from '../session/owners/session'
import { derive } from '../session/sources/derive'
import { useValue } from '../session/sources/hooks'
import { lessonTabStore } from '../session/teaching/lesson-tab'
import { storyStore } from '../session/teaching/story-state'
import { type Message, Offer } from '../session/view/offer'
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

/** The guide of a first visit, which the narrator shows when it has no news. */
export function Welcome(props: Props) {
  const session = useSession()
  const isOpen = welcomeStore.use((state) => state.open)
  const phase = demoStore.use((state) => state.phase)
  const source = useMemo(() => {
    if (isOpen || phase !== 'running')
      return derive([], () => (isOpen ? OFFER : phase && DEPLOYING))
    const { lab, api, cluster } = session
    return derive([lab, api, cluster.pods, cluster.deployments], () => demoStep(demoFacts(session)))
  }, [session, isOpen, phase])
  const step = useValue(source)
  return step ? <WelcomeOffer step={step} {...props} /> : null
}

function WelcomeOffer({ step, onStartLesson, onDeploy }: Props & { readonly step: DemoStep }) {
  const page = usePage()
  const session = useSession()
  const isOffer = step === OFFER
  const isAskedFor = welcomeStore.use((state) => state.isOpenedByUser) && isOffer
  useEffect(() => closeOnOtherWork(page, isOffer), [isOffer])
  const actions: { readonly [id in DemoStep['id']]?: Message['action'] } = {
    offer: { label: 'Deploy an app', run: () => runDemo(session, onDeploy) },
    healed: { label: 'Start lesson 1', run: onStartLesson },
  }
  const action = actions[step.id]
  return (
    <>
      <span hidden data-testid="welcome-step" data-step={step.id} />
      <Offer
        id="welcome"
        rank={isAskedFor || step === DEPLOYING ? 'reply' : 'guide'}
        tone={step === DEPLOYING ? 'busy' : 'plain'}
        text={step.title}
        detail={step.text}
        action={action && { ...action, isPrimary: true }}
        // The guide's buttons don't wait for its sentence, because the news covers the same story.
        lendsAction
        // The captions already announce the fault and its healing.
        isSilent={!isOffer && step.id !== 'invite'}
        onClose={() => closeWelcome(page)}
      />
    </>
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
 * Closes the guide when a lesson opens, and the offer also when the user starts to work without it.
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
