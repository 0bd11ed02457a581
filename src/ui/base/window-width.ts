import { useSyncExternalStore } from 'react'

/**
 * A media query for windows narrower than `pixels`. It never matches without a window, as in unit
 * tests.
 */
function belowWidth(pixels: number) {
  const query = globalThis.matchMedia?.(`(max-width: ${pixels - 1}px)`)
  let [version, matched] = [0, false]
  const subscribe = (listener: () => void) => {
    query?.addEventListener('change', listener)
    return () => query?.removeEventListener('change', listener)
  }
  const matches = () => query?.matches ?? false
  return {
    matches,
    subscribe,
    use: () => useSyncExternalStore(subscribe, matches),
    /** Makes the query a source for `derive`. */
    get version() {
      if (matched !== matches()) [version, matched] = [version + 1, !matched]
      return version
    },
  }
}

export const SMALL_WIDTH = 720
/** Matches a window that fits only the stage: a phone, or a page at high zoom. */
export const small = belowWidth(SMALL_WIDTH)

/** The width from which instructions, editor and stage stand side by side: in a step about a file, and otherwise. */
export const THREE_COLUMNS_WIDTH_MIN = { writing: 1_366, reading: 1_800 } as const
export const belowThreeColumns = belowWidth(THREE_COLUMNS_WIDTH_MIN.writing)

/** From this width, the side panel has room for Details below the editor. */
export const DETAILS_BELOW_WIDTH_MIN = 1_600

/** Calls `listener` whenever the window is resized. Returns a function that unsubscribes. */
export function onResize(listener: () => void): () => void {
  addEventListener('resize', listener)
  return () => removeEventListener('resize', listener)
}

export function useWindowWidth(): number {
  return useSyncExternalStore(onResize, () => innerWidth)
}
