import type { Session } from '../owners/session'

/**
 * Like `setInterval`, but lab state updates also trigger an overdue action: a background tab may
 * delay timers by a minute, while the engine's messages still arrive. Returns the function that
 * stops it.
 */
export function setReliableInterval(
  { lab }: Session,
  intervalMs: number,
  action: () => void,
): () => void {
  let lastTickMs = performance.now()
  const tick = () => {
    lastTickMs = performance.now()
    action()
  }
  const timer = setInterval(tick, intervalMs)
  const unsubscribe = lab.subscribe(() => {
    if (performance.now() - lastTickMs > intervalMs) tick()
  })
  return () => {
    clearInterval(timer)
    unsubscribe()
  }
}
