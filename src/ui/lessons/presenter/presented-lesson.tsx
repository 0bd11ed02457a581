import '../lesson-panel.css'
import './presented-lesson.css'
import { ChevronLeft } from 'lucide-react'
import { useEffect, useRef } from 'react'
import { Button } from '../../base/controls/button'
import { IconButton } from '../../base/controls/icon-button'
import { CLICKER, type ClickerMove, clickerMoveOf } from '../../base/input/clicker'
import { isInOverlay } from '../../base/input/shortcut-handler'
import { shellStore } from '../../commands/shell/shell-state'
import { usePage } from '../../session/owners/contexts'
import type { Page } from '../../session/owners/page'
import { lessonStore, type OpenLesson, phaseOf, stepOf } from '../../session/teaching/open-lesson'
import { storyStore } from '../../session/teaching/story-state'
import { announce } from '../../session/view/announce'
import { showManifest } from '../../session/view/panel-order'
import { ADD_LESSON_ID } from '../../session/work/add-menu'
import { Goals } from '../goals'
import { answerQuestion, showHint } from '../lesson-actions'
import { retryStep } from '../opening'
import { OpeningFailureView, OpeningView } from '../opening-view'
import { scriptQueueStore } from '../script-queue'
import { ExplainButton } from '../step-result'
import { WayBackButton } from '../way-back-button'
import { Commands, useShownCommands } from './commands'
import { pageHost, skipStore } from './page-host'
import { performMove } from './slide-actions'
import { SlideText } from './slide-text'
import { hasRun, moveOf, showsQuestion, slideOf } from './slides'
import { VoteAdvice } from './vote-advice'

/** Output that is this many times as tall as its box needs the terminal. */
const OVERFLOW_FACTOR_MAX = 1.7

/** The open lesson in presenter mode, below the stage. */
export default function PresentedLesson() {
  const page = usePage()
  const { open, opening, failure } = lessonStore.use()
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
  const slide = slideOf(open)
  return (
    <section
      className="slide"
      aria-label="Lesson"
      data-testid="slide"
      data-slide={slide}
      data-phase={phaseOf(open)}
    >
      <SlideHeader open={open} />
      <SlideBody key={`${open.status.step} ${slide} ${showsQuestion(open)}`} open={open} />
    </section>
  )
}

/**
 * Handles the keys of a clicker, even in a vote's field or the terminal. Explain, the editor and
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
  if (open && !opening) void performMove(pageHost(open), moveOf(open, direction))
}

interface Props {
  readonly open: OpenLesson
}

function SlideHeader({ open }: Props) {
  const page = usePage()
  const isSkipping = skipStore.use()
  const [back, forward] = [moveOf(open, 'back'), moveOf(open, 'next')]
  const { title, hints } = stepOf(open)
  const stepCount = open.lesson.steps.length
  const [slide, isQuestion] = [slideOf(open), showsQuestion(open)]
  const name = isQuestion ? 'Predict' : slide === 'answer' ? 'Answer' : 'Do'
  return (
    <header className="slide-header">
      <h2 className="min-w-0 flex-1 truncate">
        <b className="text-ink">{name}</b> ·{' '}
        {stepCount > 1 && `Step ${open.status.step + 1} of ${stepCount} · `}
        {title}
      </h2>
      {isQuestion && <VoteAdvice open={open} />}
      {slide === 'task' && !isQuestion && open.hintsShown < hints.length && (
        <Button onClick={() => showHint(page)}>Hint</Button>
      )}
      {slide === 'answer' && <ExplainButton open={open} />}
      <WayBackButton />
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
          {isSkipping ? 'Skipping…' : forward.label}
          <kbd>{CLICKER.next.keys}</kbd>
        </Button>
      ) : (
        <b className="text-ink">
          {phaseOf(open) === 'done' ? 'End of the lesson' : 'Meet the goals to continue'}
        </b>
      )}
    </header>
  )
}

function SlideBody({ open }: Props) {
  const page = usePage()
  const body = useRef<HTMLDivElement>(null)
  // This lesson's scripts only imitate Add. The audience sees their new lines in the editor.
  const teachesAdd = open.source.id === ADD_LESSON_ID
  useEffect(() => void (teachesAdd && showManifest(page)), [teachesAdd])

  // biome-ignore lint/performance/useDomNodeTextContent: `textContent` has no breaks between choices
  useEffect(() => announce(page, body.current?.innerText ?? ''), [])
  return (
    <div ref={body} className="slide-body">
      {slideOf(open) === 'run' && !teachesAdd && <SolutionCommands open={open} />}
      <div className="slide-text">
        <SlideText
          open={open}
          isWide
          onPredict={(choice) => answerQuestion(page, choice)}
          onRetry={() => retryStep(page)}
        >
          <Goals open={open} isAboveEditor={false} />
        </SlideText>
      </div>
    </div>
  )
}

/**
 * The terminal would take half of the stage's width, so it opens only if the commands have finished with much more
 * output than the slide can show. An open terminal has the output instead.
 */
function SolutionCommands({ open }: Props) {
  const page = usePage()
  const box = useRef<HTMLDivElement>(null)
  const commands = useShownCommands(open.lesson, open.status.step)
  const isInTerminal = shellStore.use((state) => state.isOpen)
  const hasFinished = scriptQueueStore.use(
    ({ moves, finished }) => moves.length === 0 && finished.length > 0,
  )
  useEffect(() => {
    const { scrollHeight = 0, clientHeight = 0 } = box.current ?? {}
    const { current, tabs, showWithoutFocus } = shellStore(page.shown).getState()
    const isTooLong = scrollHeight > clientHeight * OVERFLOW_FACTOR_MAX
    if (hasFinished && isTooLong && tabs.length > 0) showWithoutFocus(current)
  }, [hasFinished])
  return hasRun(open) && <Commands ref={box} commands={commands} hasOutput={!isInTerminal} />
}
