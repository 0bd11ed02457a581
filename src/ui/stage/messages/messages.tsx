import './messages.css'
import { Suspense } from 'react'
import { lazyComponent } from '../../base/loading/lazy-component'
import { isUp } from '../../session/engine/lab-store'
import { useLab } from '../../session/sources/hooks'
import { storyStore } from '../../session/teaching/story-state'
import { isSlowEnough, packetsStore } from '../../session/view/packets-state'

const SlowMessages = lazyComponent(() => import('./slow-messages'))

/** The height that the message legend takes from the stage, in pixels before presenter scaling. */
export const LEGEND_HEIGHT = 28

/**
 * Returns whether the user has asked for messages, and the clock is slow enough to animate them. False
 * while Explain steps a paused clock, so that its arrow is the only one on the stage.
 */
export function useShowsMessages(): boolean {
  const isOn = packetsStore.use((state) => state.isOn)
  const hasStory = storyStore.use((state) => state.request !== undefined)
  return useLab(
    (state) => {
      if (!isOn || !state || !isUp(state)) return false
      return isSlowEnough(state.speed) && !(hasStory && state.speed === 0)
    },
    [isOn, hasStory],
  )
}

/** Animates the messages between machines. */
export function Messages() {
  return <Suspense>{useShowsMessages() && <SlowMessages />}</Suspense>
}
