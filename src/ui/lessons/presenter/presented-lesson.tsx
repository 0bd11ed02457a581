import '../lesson-panel.css'
import './presented-lesson.css'
import { ChevronLeft } from 'lucide-react'
import { useEffect, useRef } from 'react'
import { Button } from '../../base/controls/button'
import { IconButton } from '../../base/controls/icon-button'
import { CLICKER, type ClickerMove, clickerMoveOf } from '../../base/input/clicker'
import { isInOverlay } from '../../base/input/shortcut-handler'
import { usePage } from '../../session/owners/contexts'
import type { Page } from '../../session/owners/page'
import { lessonStore, type OpenLesson, stepOf } from '../../session/teaching/open-lesson'
import { storyStore } from '../../session/teaching/story-state'
import { announce } from '../../session/view/announce'
import { showHint } from '../lesson-actions'
import { OpeningFailureView, OpeningView } from '../opening-view'
import { FollowButton } from '../step-result'
import { comparisonsStore } from '../verdict'
import { VoteAdvice } from './choices'
import { skipStore } from './skip-wait'
import { performMove } from './slide-actions'
import { SlideContent } from './slide-content'
import { slideRequestsStore } from './slide-requests'
import { backwardMove, factsOf, forwardMove, type Slide, slideOf } from './slides'

const MOVES = { next: forwardMove, back: backwardMove }

const SLIDE_NAMES: { readonly [slide in Slide]: string } = {
  recap: 'Why',
  question: 'Predict',
  task: 'Do',
  run: 'Do',
  result: 'What happened',
  why: 'Why',
}

/** The open lesson in presenter mode, below the stage. */
export default function PresentedLesson() {
  const page = usePage()
  const { open, opening, failure } = lessonStore.use()
  const requests = slideRequestsStore.use()
  useEffect(() => {
    const onKeyDown = (event: KeyboardEvent) => handlePageKey(page, event)
    addEventListener('keydown', onKeyDown, { capture: true })
    return () => removeEventListener('keydown', onKeyDown, { capture: true })
  }, [])
  if (opening || failure) {
    return (
      <section className="slide" aria-label="Lesson">
        {opening && <OpeningView opening={opening} />}
        {failure && <OpeningFailureView failure={failure} />}
      </section>
    )
  }
  if (!open) return null
  const slide = slideOf(factsOf(open), requests)
  return (
    <section className="slide" aria-label="Lesson" data-testid="slide" data-slide={slide}>
      <SlideHeader open={open} slide={slide} />
      <SlideBody key={`${open.status.step} ${slide}`} open={open} slide={slide} />
    </section>
  )
}

/**
 * Handles the keys of a clicker, even in a vote's field or the terminal. Follow, the editor and
 * dialogs keep these keys.
 */
function handlePageKey(page: Page, event: KeyboardEvent): void {
  const direction = clickerMoveOf(event)
  if (!direction) return
  const { target } = event
  const isInEditor = target instanceof Element && target.closest('.monaco-editor') !== null
  if (isInEditor || isInOverlay(target) || storyStore(page).getState().request) return
  event.preventDefault()
  event.stopPropagation()
  if (!event.repeat) move(page, direction)
}

function move(page: Page, direction: ClickerMove): void {
  const { open, opening } = lessonStore(page).getState()
  const chosen =
    open && !opening && MOVES[direction](factsOf(open), slideRequestsStore(page).getState())
  if (chosen) void performMove(open, chosen.move)
}

interface SlideProps {
  readonly open: OpenLesson
  readonly slide: Slide
}

function SlideHeader({ open, slide }: SlideProps) {
  const page = usePage()
  const requests = slideRequestsStore.use()
  const isSkipping = skipStore.use()
  comparisonsStore.use()
  const facts = factsOf(open)
  const [back, forward] = [backwardMove(facts, requests), forwardMove(facts, requests)]
  const { steps } = open.lesson
  const step = open.status.step - (slide === 'recap' ? 1 : 0)
  return (
    <header className="slide-header">
      <h2 className="min-w-0 flex-1 truncate">
        <b className="text-ink">{SLIDE_NAMES[slide]}</b> ·{' '}
        {steps.length > 1 && `Step ${step + 1} of ${steps.length} · `}
        {steps[step]?.title}
      </h2>
      {slide === 'question' && <VoteAdvice open={open} />}
      {slide === 'task' && open.hintsShown < stepOf(open).hints.length && (
        <Button onClick={() => showHint(page)}>Hint</Button>
      )}
      {slide === 'why' && <FollowButton open={open} />}
      <IconButton
        icon={ChevronLeft}
        label={back?.label ?? 'Back'}
        keys={CLICKER.back.keys}
        disabled={!back}
        onClick={() => move(page, 'back')}
      />
      {forward ? (
        <Button
          variant="primary"
          aria-keyshortcuts={CLICKER.next.binding}
          data-testid="slide-forward"
          onClick={() => move(page, 'next')}
        >
          {isSkipping && facts.phase !== 'done' ? 'Skipping…' : forward.label}
          <kbd>{CLICKER.next.keys}</kbd>
        </Button>
      ) : (
        <b className="text-ink">
          {facts.phase === 'done' ? 'End of the lesson' : 'Meet the goals to continue'}
        </b>
      )}
    </header>
  )
}

function SlideBody({ open, slide }: SlideProps) {
  const page = usePage()
  const body = useRef<HTMLDivElement>(null)
  // biome-ignore lint/performance/useDomNodeTextContent: `textContent` has no breaks between choices
  useEffect(() => announce(page, body.current?.innerText ?? ''), [])
  return (
    <div ref={body} className="slide-body">
      <SlideContent open={open} slide={slide} />
    </div>
  )
}
