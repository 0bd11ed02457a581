// Throttles how often new cluster data is rendered.

const REFRESH_INTERVAL_MS = 100
/** The minimum delay of a refresh, so that changes that arrive together are rendered together. */
const COALESCE_MS = 16
const INTERACTING_INTERVAL_MS = 500

let interacting = false
const listeners = new Set<() => void>()

/** Records whether the user is dragging or zooming. New data is rendered less often meanwhile. */
export function setInteracting(value: boolean): void {
  if (interacting === value) return
  interacting = value
  for (const listener of listeners) listener()
}

/** Calls the listener when the user starts or stops dragging or zooming. */
export function subscribeInteracting(listener: () => void): () => void {
  listeners.add(listener)
  return () => listeners.delete(listener)
}

export function isInteracting(): boolean {
  return interacting
}

/**
 * The milliseconds to wait before rendering new data. Normally one frame, but at least 100 ms after
 * the previous refresh. While the user drags or zooms, all sources refresh together twice a second,
 * to avoid dropped frames.
 */
export function nextRefreshDelay(lastRefreshMs = Number.NEGATIVE_INFINITY): number {
  const now = performance.now()
  return interacting
    ? INTERACTING_INTERVAL_MS - (now % INTERACTING_INTERVAL_MS)
    : Math.max(COALESCE_MS, lastRefreshMs + REFRESH_INTERVAL_MS - now)
}
