import { isUp } from '../session/engine/lab-store'
import type { Session } from '../session/owners/session'

/**
 * Calls `action` once the cluster has booted or finished replaying. That may be at once, because a
 * paused cluster publishes no further update. Returns the function that cancels it.
 */
export function whenUp({ lab }: Session, action: () => void): () => void {
  const check = () => {
    if (!isUp(lab.get())) return
    unsubscribe()
    action()
  }
  const unsubscribe = lab.subscribe(check)
  check()
  return unsubscribe
}
