import './explain-panel.css'
import { ArrowLeft, ArrowRight, Play, Square } from 'lucide-react'
import { useEffect } from 'react'
import type { StoryRequest } from '#engine/lab/explanations/story'
import { Button } from '../base/controls/button'
import { CloseButton } from '../base/controls/close-button'
import { stepStory } from '../commands/story'
import { useCapability } from '../session/capabilities'
import { usePage } from '../session/owners/contexts'
import { storyStore } from '../session/teaching/story-state'
import { CloseUpToggle } from './actor-close-up'
import { InferenceNote } from './inference-note'
import { hasLastRow, playbackStore } from './playback-state'
import { StoryList } from './story-list'
import { missingText, originText, questionText } from './story-text'

/** The Explain panel: one chain of steps, with what led to its anchor and what came of it. */
export default function ExplainPanel() {
  const page = usePage()
  const request = storyStore.use((state) => state.request)
  const { story, isMoving, position } = playbackStore.use()
  const isLoaded = playbackStore.use((state) => state.isLoaded && state.request === request)
  const hasRecord = useCapability('xray')
  if (!request) return null
  const { question, anchor } = request
  const isMissing = isLoaded && !story && anchor.type !== 'input'
  const origin = story && originText(story.origin)
  return (
    <section
      aria-label="Explain"
      className="panel follow-panel"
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
        <CloseButton label="Close Explain" onClick={storyStore(page).getState().close} />
      </header>
      {origin && <p className="follow-note">{origin}</p>}
      {story?.origin === 'inferred' && <InferenceNote story={story} />}
      {isMissing ? (
        <p className="follow-note">{missingText(hasRecord)}</p>
      ) : (
        isLoaded && (
          <>
            <StoryList />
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
  const hasStepped = storyStore.use((state) => state.ownsMoment)
  const rowCount = story?.rows.length ?? 0
  // Explain opens after its last row, from where the steps are played from the first.
  const isUnstarted = !hasStepped && rowCount > 0 && position >= rowCount
  const isAtEnd = !isUnstarted && hasLastRow(end) && position >= rowCount
  useEffect(() => {
    if (focusedRequests.has(request)) return
    focusedRequests.add(request)
    document.querySelector<HTMLElement>('[data-testid="follow-next"]')?.focus()
  }, [request])
  const play = () => {
    playbackStore(page).setState({ isPlaying: true })
    stepStory(page, isAtEnd || isUnstarted ? 0 : 'next')
  }
  const playLabel = isAtEnd || isUnstarted ? 'Play all' : 'Play the rest'
  const PlayIcon = isPlaying ? Square : Play
  return (
    <footer className="follow-controls">
      <Button
        icon={ArrowLeft}
        data-testid="follow-back"
        aria-disabled={position === 0}
        onClick={() => position > 0 && stepStory(page, 'back')}
      >
        Step back
      </Button>
      <Button
        variant="primary"
        data-testid="follow-next"
        aria-disabled={isAtEnd}
        onClick={() => !isAtEnd && stepStory(page, isUnstarted ? 0 : 'next')}
      >
        {isUnstarted ? 'Go to step 1' : 'Step forward'} <ArrowRight size={14} aria-hidden />
      </Button>
      <Button
        variant="quiet"
        className="ml-auto px-1.5"
        data-testid="follow-play"
        onClick={isPlaying ? stop : play}
      >
        <PlayIcon size={13} aria-hidden /> {isPlaying ? 'Stop' : playLabel}
      </Button>
    </footer>
  )
}
