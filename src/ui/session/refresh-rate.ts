// Throttles how often new cluster data is rendered.

const REST_MS = 100
/** The minimum delay of a refresh, so that changes that arrive together are rendered together. */
const TOGETHER_MS = 16
const HANDS_MS = 500

let moving = false
const listeners = new Set<() => void>()

/** Records whether the user is dragging or zooming. New data is rendered less often meanwhile. */
export function setInteracting(now: boolean): void {
  if (moving === now) return
  moving = now
  for (const listener of listeners) listener()
}

/** Calls the listener when the user starts or stops dragging or zooming. */
export function subscribeInteracting(listener: () => void): () => void {
  listeners.add(listener)
  return () => listeners.delete(listener)
}

export function isInteracting(): boolean {
  return moving
}

/**
 * The milliseconds to wait before rendering new data. Normally one frame, but at least 100 ms after
 * the previous refresh. While the user drags or zooms, all sources refresh together twice a second,
 * to avoid dropped frames.
 */
export function untilNextLook(latest = Number.NEGATIVE_INFINITY): number {
  const now = performance.now()
  return moving ? HANDS_MS - (now % HANDS_MS) : Math.max(TOGETHER_MS, latest + REST_MS - now)
}
