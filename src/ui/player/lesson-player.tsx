import { type ReactNode, Suspense, useMemo } from 'react'
import type { Moment } from '#engine/lab/runs/moment'
import { hasTrait } from '#teaching/lessons/format/lesson-traits'
import { lazyComponent } from '../base/loading/lazy-component'
import { LessonPlayback, playbackStore } from '../lessons/playback/lesson-playback'
import { isStory } from '../lessons/playback/playback-state'
import { moveOf, showsQuestion, slideOf } from '../lessons/presenter/slides'
import { SessionContext } from '../session/owners/contexts'
import type { Page } from '../session/owners/page'
import { phaseOf } from '../session/teaching/open-lesson'
import { ArrangedStage } from '../stage/arranged-stage'
import { FocusButton } from '../stage/focus/focus-button'
import { Controls } from './controls'
import { isInView, subscribeToView } from './in-view'
import { LessonSlide } from './lesson-slide'
import { PlayerStage } from './player-stage'
import type { LinkedLesson, UnplayableLink } from './read-lesson'
import { TextBox } from './text-box'

const ExamplePlayer = lazyComponent(() => import('./example-player'))

/** How long a story may be out of view before it gives up its engine. */
const RELEASE_AFTER_MS = 3000

export function startLessonPlayer(
  page: Page,
  hash: string,
  linked: (LinkedLesson & { readonly firstMoment?: Moment }) | UnplayableLink,
): ReactNode {
  if ('error' in linked) return <Message {...linked} />
  const { source, lesson, step = 0, firstMoment } = linked
  const playback = new LessonPlayback(page, { source, lesson }, firstMoment)
  const restart = () => void playback.openStep(step)
  playback.onEnd = () => void playback.openStep(0)
  restart()
  trackView(playback)
  return <LessonPlayer playback={playback} title={lesson.title} hash={hash} restart={restart} />
}

function trackView(playback: LessonPlayback): void {
  let timer: ReturnType<typeof setTimeout> | undefined
  const update = () => {
    playback.setInView(isInView())
    clearTimeout(timer)
    if (!isInView()) timer = setTimeout(playback.releaseEngine, RELEASE_AFTER_MS)
  }
  update()
  subscribeToView(update)
}

interface Props {
  readonly playback: LessonPlayback
  readonly title: string
  readonly hash: string
  restart(): void
}

function LessonPlayer({ playback, title, hash, restart }: Props) {
  const { open, error } = playbackStore.use()
  const { back, next, togglePause } = playback
  const actions = useMemo(
    () => ({ back, next, togglePause, restart }),
    [back, next, togglePause, restart],
  )
  if (!open) return <Message title={title} error={error} />
  if (hasTrait(open.lesson, 'ownPage')) {
    return (
      <SessionContext value={open.session}>
        <Suspense>
          <ExamplePlayer open={open} playback={playback} hash={hash} />
        </Suspense>
      </SessionContext>
    )
  }
  const { lesson, isChanged = false, isStuck = false } = open
  const [slide, index] = [slideOf(open), open.status.step]
  const hasEarlier = isStory(lesson)
    ? index > 0 || slide === 'answer'
    : moveOf(open, 'back') !== undefined
  const position = `Step ${index + 1} of ${lesson.steps.length}`
  return (
    <SessionContext value={open.session}>
      <h1 className="sr-only">{title}</h1>
      <PlayerStage>
        <ArrangedStage />
      </PlayerStage>
      <footer
        className="player-footer enlarged"
        data-testid="embedded"
        data-step={index + 1}
        data-phase={phaseOf(open)}
        data-slide={isStory(lesson) ? undefined : slide}
      >
        <div aria-live="polite">
          <TextBox key={`${index} ${slide} ${showsQuestion(open)}`}>
            <LessonSlide open={open} playback={playback} />
          </TextBox>
        </div>
        <Controls
          hash={`${hash.replace(/&step=\d+/, '')}&step=${index + 1}`}
          canGoBack={hasEarlier || isChanged || isStuck}
          canGoOn={moveOf(open, 'next') !== undefined || isChanged}
          canRun={!showsQuestion(open)}
          actions={actions}
        >
          <span role="img" aria-label={position} title={position} className="player-dots">
            {lesson.steps.map(({ line }, at) => (
              <i key={line} className={at <= index ? 'bg-accent' : 'border border-line-strong'} />
            ))}
          </span>
          <FocusButton />
        </Controls>
      </footer>
    </SessionContext>
  )
}

interface MessageProps {
  readonly title: string
  readonly error?: string
  readonly children?: ReactNode
}

function Message({ title, error, children }: MessageProps) {
  return (
    <div
      role={error ? 'alert' : 'status'}
      className="enlarged m-auto p-6 text-center wrap-anywhere"
    >
      <h1 className="mb-1 text-lg font-semibold">{title}</h1>
      <p className="text-muted">{error ?? 'Starting the cluster…'}</p>
      {children}
    </div>
  )
}
