import { isUp } from '../../session/engine/lab-store'
import './messages.css'
import { Suspense, useEffect } from 'react'
import { lazyComponent } from '../../base/lazy-component'
import { fastForwardStore } from '../../commands/clock'
import { useSession } from '../../session/owners/contexts'
import { useLab } from '../../session/sources/hooks'
import { storyStore } from '../../session/teaching/story-state'
import { slowModeStore } from './slow-mode'

const SlowMessages = lazyComponent(() => import('./slow-messages'))

/**
 * The highest simulation speed at which messages are animated. Faster messages can't be followed by
 * eye.
 */
const SPEED_MAX = 0.1

/**
 * Returns whether the simulation is paused or slow enough to animate messages. False while Follow steps a
 * paused clock, so that its arrow is the only one on the stage.
 */
export function useIsSlow(): boolean {
  const hasStory = storyStore.use((state) => state.request !== undefined)
  return useLab(
    (state) => {
      if (!state || !isUp(state)) return false
      if (hasStory && state.speed === 0) return false
      return typeof state.speed === 'number' && state.speed <= SPEED_MAX
    },
    [hasStory],
  )
}

/** Animates the messages between machines while the simulation is slow or stepped. */
export function Messages() {
  const session = useSession()
  const slow = useIsSlow()
  const isRunning = useLab((state) => state?.speed !== 0, [])
  const isStepping = fastForwardStore.use(({ active }) => active?.isStep === true)
  useEffect(() => {
    if (!slow) slowModeStore(session).setState({ on: false })
    else if (isRunning || isStepping) slowModeStore(session).setState({ on: true })
  }, [session, slow, isRunning, isStepping])
  return <Suspense>{slow && <SlowMessages />}</Suspense>
}
