import { useEffect, useMemo, useRef, useState } from 'react'
import type { DataSource } from '../session/sources/derive'
import { shareStructure } from '../session/sources/structural-sharing'

/** The minimum wall-clock time between updates. A table that changes more often is unreadable. */
const PERIOD_MS = 250

/**
 * Returns the result of `compute`, which runs again after a source has changed, at most four times
 * a second. Unchanged rows keep their identity, so that React Aria doesn't render them again.
 */
export function useThrottled<T>(sources: readonly DataSource[], compute: () => T): T {
  const version = useThrottledVersion(sources)
  const previous = useRef<T>(undefined)
  // biome-ignore lint/correctness/useExhaustiveDependencies: `version` signals changed sources
  return useMemo(() => {
    previous.current = shareStructure(previous.current, compute())
    return previous.current
  }, [compute, version])
}

function useThrottledVersion(sources: readonly DataSource[]): number {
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
