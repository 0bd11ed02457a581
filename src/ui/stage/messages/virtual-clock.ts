import type { Session } from '../../session/owners/session'

/**
 * The engine publishes the virtual time ten times a second. Between updates, the time is
 * extrapolated for at most this long.
 */
const AHEAD_MAX_MS = 250

/**
 * Returns a function that estimates the current virtual time in microseconds, by extrapolating from
 * the engine's last update.
 */
export function virtualClock({ lab }: Session): () => number {
  let lastTime = -1
  let lastUpdateAt = 0
  return () => {
    const state = lab.get()
    if (!state) return 0
    if (state.time !== lastTime) {
      lastTime = state.time
      lastUpdateAt = performance.now()
    }
    const speed = typeof state.speed === 'number' ? state.speed : 0
    return lastTime + Math.min(AHEAD_MAX_MS, performance.now() - lastUpdateAt) * 1000 * speed
  }
}
