import { useEffect, useRef, useState } from 'react'
import { stepStory, storyControlStore } from '../commands/story'
import { supports } from '../session/capabilities'
import { usePage, useSession } from '../session/owners/contexts'
import type { Session } from '../session/owners/session'
import { endRewind } from '../session/runs/rewind'
import { storyStore } from '../session/teaching/story-state'
import { useExplainDirection } from './actor-close-up'
import { LiveStoryPlayer } from './live-story-player'
import { playbackStore, type StoryControls } from './playback-state'
import { StoryPlayer } from './story-player'

/** How long "Play the rest" stays at each row, which is about the time needed to read its sentence. */
const ROW_DURATION_MS = 2500

/** Runs the player of the open story, and renders nothing. */
export default function StoryDriver(): null {
  const session = useSession()
  const request = storyStore.use((state) => state.request)
  const player = useRef<StoryControls>(undefined)
  // biome-ignore lint/correctness/useExhaustiveDependencies: a player outlives the session that it starts in
  useEffect(() => {
    if (!request) return
    const opened = new (supports(session, 'clock') ? StoryPlayer : LiveStoryPlayer)(
      request,
      session,
    )
    player.current = opened
    void opened.open()
    return () => opened.close()
  }, [request])
  useEffect(() => {
    const sync = () => player.current?.sync(session)
    sync()
    return session.lab.subscribe(sync)
  }, [session])
  useExplainDirection()
  const [firstSession] = useState(session)
  useEffect(() => () => void resume(firstSession), [firstSession])
  useAutoplay()
  return null
}

/** Returns to the session in which the panel was opened, and to its speed at that time. */
async function resume(session: Session): Promise<void> {
  const { page } = session
  const { resumeSpeed: speed } = storyControlStore(page).getState()
  storyControlStore(page).setState({ resumeSpeed: undefined })
  if (session.ended.aborted) return
  const { run } = page
  if (run.present === session) endRewind(run)
  if (speed === undefined || session.lab.get()?.speed !== 0) return
  await session.engine.lab.command([{ type: 'speed', speed }]).catch(() => [])
}

function useAutoplay(): void {
  const page = usePage()
  const isDue = playbackStore.use(({ isPlaying, isMoving }) => isPlaying && !isMoving)
  const position = playbackStore.use((state) => state.position)
  // biome-ignore lint/correctness/useExhaustiveDependencies: each row restarts the timer
  useEffect(() => {
    if (!isDue) return
    const timer = setTimeout(() => stepStory(page, 'next'), ROW_DURATION_MS)
    return () => clearTimeout(timer)
  }, [isDue, position])
}
