import './follow.css'
import { ArrowLeft, ArrowRight, Play, Square, X } from 'lucide-react'
import { useEffect } from 'react'
import type { StoryRequest } from '../../lab/explanations/story'
import { Button } from '../base/button'
import { IconButton } from '../base/icon-button'
import { stepStory } from '../commands/story'
import { useCapability } from '../session/capabilities'
import { usePage } from '../session/owners/contexts'
import { storyStore } from '../session/teaching/story-state'
import { CloseUpToggle } from './actor-close-up'
import { InferenceNote } from './inference-note'
import { hasLastRow, playbackStore } from './playback-state'
import { StoryList } from './story-list'
import { missingText, originText, questionText } from './story-text'

/** The panel that shows what an action caused (Follow), or what led to an object (Why). */
export default function FollowPanel() {
  const page = usePage()
  const request = storyStore.use((state) => state.request)
  const { story, isMoving, position } = playbackStore.use()
  const isLoaded = playbackStore.use((state) => state.isLoaded && state.request === request)
  const hasRecord = useCapability('runs')
  if (!request) return null
  const { question, anchor } = request
  const name = question === 'follow' ? 'Follow' : 'Why'
  const isMissing = isLoaded && !story && anchor.type !== 'input'
  const origin = story && question === 'why' && originText(story.origin)
  return (
    <section
      aria-label={name}
      className="follow-panel"
      data-testid="follow"
      data-question={question}
      data-position={position}
      data-busy={isMoving || !isLoaded}
    >
      <header className="flex items-start gap-2 border-b border-line py-1.5 pr-2 pl-4">
        <h2 className="min-w-0 flex-1">
          <span className="follow-question">{questionText(request)}</span>
          <span className="follow-title" data-testid="follow-title" title={story?.title}>
            {story?.title}
          </span>
        </h2>
        <IconButton icon={X} label={`Close ${name}`} onClick={storyStore(page).getState().close} />
      </header>
      {origin && <p className="follow-note">{origin}</p>}
      {story?.origin === 'inferred' && <InferenceNote story={story} />}
      {isMissing ? (
        <p className="follow-note">{missingText(question, hasRecord)}</p>
      ) : (
        isLoaded && (
          <>
            <StoryList question={question} />
            {hasRecord && <CloseUpToggle />}
            <Controls request={request} />
          </>
        )
      )}
    </section>
  )
}

/** The requests for which the panel has taken the focus, so that a remount doesn't take it again. */
const focusedRequests = new WeakSet<StoryRequest>()

/** The buttons use `aria-disabled`, because a disabled button would lose the keyboard focus. */
function Controls({ request }: { readonly request: StoryRequest }) {
  const page = usePage()
  const { story, position, end, isPlaying, stop } = playbackStore.use()
  const isLast = hasLastRow(request.question, end)
  const isAtEnd = isLast && position >= (story?.rows.length ?? 0)
  useEffect(() => {
    if (focusedRequests.has(request)) return
    focusedRequests.add(request)
    const control = request.question === 'why' ? 'follow-row' : 'follow-next'
    document.querySelector<HTMLElement>(`[data-testid="${control}"]`)?.focus()
  }, [request])
  const play = () => {
    playbackStore(page).setState({ isPlaying: true })
    stepStory(page, isAtEnd ? 0 : 'next')
  }
  const playLabel = isAtEnd ? 'Play all' : 'Play the rest'
  const PlayIcon = isPlaying ? Square : Play
  return (
    <footer className="follow-controls">
      <Button
        icon={ArrowLeft}
        data-testid="follow-back"
        aria-disabled={position === 0}
        onClick={() => position > 0 && stepStory(page, 'back')}
      >
        Back
      </Button>
      <Button
        variant="primary"
        data-testid="follow-next"
        aria-disabled={isAtEnd}
        onClick={() => !isAtEnd && stepStory(page, 'next')}
      >
        Next <ArrowRight size={14} aria-hidden />
      </Button>
      <Button className="follow-play" data-testid="follow-play" onClick={isPlaying ? stop : play}>
        <PlayIcon size={13} aria-hidden /> {isPlaying ? 'Stop' : playLabel}
      </Button>
    </footer>
  )
}
