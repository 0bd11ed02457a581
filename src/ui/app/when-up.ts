import { isUp } from '../session/lab-store'
import type { Session } from '../session/session'

/**
 * Calls `action` once, at the next lab update in which the cluster has booted or finished
 * replaying. Returns the function that cancels it.
 */
export function whenUp({ lab }: Session, action: () => void): () => void {
  const unsubscribe = lab.subscribe(() => {
    if (!isUp(lab.get())) return
    unsubscribe()
    action()
  })
  return unsubscribe
}
