import { useEffect, useRef, useState } from 'react'
import type { Source } from '../session/derive'

/** The minimum wall-clock time between updates. A table that changes more often is unreadable. */
const PERIOD_MS = 250

/**
 * Returns a version number that increases after any of the sources has changed, at most four times
 * a second.
 */
export function useThrottledVersion(sources: readonly Source[]): number {
  const [version, setVersion] = useState(0)
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined)
  useEffect(() => {
    const scheduleUpdate = () => {
      timer.current ??= setTimeout(() => {
        timer.current = undefined
        setVersion((old) => old + 1)
      }, PERIOD_MS)
    }
    const unsubscribers = sources.map((source) => source.subscribe(scheduleUpdate))
    return () => {
      for (const unsubscribe of unsubscribers) unsubscribe()
      clearTimeout(timer.current)
      timer.current = undefined
    }
  }, [sources])
  return version
}
