import { type ReactNode, useMemo } from 'react'
import { parseLesson } from '../../lessons/format/parse-lesson'
import type { TakeEngine } from '../lessons/class/early-engine'
import { resolveLessonLink } from '../lessons/class/resolve-link'
import { backwardMove, factsOf, forwardMove } from '../lessons/presenter/slides'
import { SessionContext } from '../session/owners/contexts'
import type { Page } from '../session/owners/page'
import { ArrangedStage } from '../stage/arranged-stage'
import { FocusButton } from '../stage/focus/focus-button'
import { Controls } from './controls'
import { isInView, subscribeToView } from './in-view'
import { LessonPlayback, playbackStore } from './lesson-playback'
import { isStory, shownOf } from './playback-state'
import { PlayerStage } from './player-stage'
import { StepText } from './step-text'
import { TextBox } from './text-box'

export async function startLessonPlayer(
  page: Page,
  hash: string,
  takeEngine: TakeEngine,
): Promise<ReactNode> {
  const link = await resolveLessonLink(hash)
  if (typeof link === 'string') {
    takeEngine()
    return <Message title="This link doesn't work" error={link} />
  }
  const { source, step = 0 } = link
  const parsed = parseLesson(source.text)
  if (!parsed.ok) {
    takeEngine()
    const { line, message } = parsed.problems[0]!
    return <Message title="This lesson has errors" error={`Line ${line}: ${message}`} />
  }
  if (parsed.lesson.exam) {
    takeEngine()
    const error = 'The player has no terminal. Link to the exam instead of embedding it.'
    return <Message title="An exam needs the whole page" error={error} />
  }
  const playback = new LessonPlayback(page, { source, lesson: parsed.lesson })
  const restart = () => void playback.openStep(step)
  restart()
  playback.setInView(isInView())
  subscribeToView(() => playback.setInView(isInView()))
  return (
    <LessonPlayer playback={playback} title={parsed.lesson.title} hash={hash} restart={restart} />
  )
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
  const { lesson, requests, isChanged = false, isStuck = false } = open
  const { slide, index } = shownOf(open)
  const facts = factsOf(open)
  const hasEarlier = isStory(lesson)
    ? index > 0 || slide === 'why'
    : backwardMove(facts, requests) !== undefined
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
        data-phase={facts.phase}
        data-slide={isStory(lesson) ? undefined : slide}
      >
        <div aria-live="polite">
          <TextBox key={`${index} ${slide}`}>
            <StepText open={open} playback={playback} />
          </TextBox>
        </div>
        <Controls
          hash={`${hash.replace(/&step=\d+/, '')}&step=${index + 1}`}
          canGoBack={hasEarlier || isChanged || isStuck}
          canGoOn={forwardMove(facts, requests) !== undefined || isChanged}
          canRun={facts.phase !== 'question'}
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
