import type { Session } from '../session'

/**
 * Like `setInterval`, but lab state updates also trigger an overdue action: a background tab may
 * delay timers by a minute, while the engine's messages still arrive. Returns the function that
 * stops it.
 */
export function steadily({ lab }: Session, everyMs: number, action: () => void): () => void {
  let actedMs = performance.now()
  const act = () => {
    actedMs = performance.now()
    action()
  }
  const timer = setInterval(act, everyMs)
  const unsubscribe = lab.subscribe(() => {
    if (performance.now() - actedMs > everyMs) act()
  })
  return () => {
    clearInterval(timer)
    unsubscribe()
  }
}
