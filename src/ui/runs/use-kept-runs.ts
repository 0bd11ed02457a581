import { useCallback, useEffect, useState } from 'react'
import { allRuns, type ListedRun } from '../session/runs/storage'
import { lockedRunIds } from '../session/runs/tab-run'

interface KeptRuns {
  readonly runs: readonly ListedRun[]
  /** The names of those that a tab plays now. */
  readonly played: ReadonlySet<string>
}

const none: KeptRuns = { runs: [], played: new Set() }

/** Other tabs come and go without a word. */
const EVERY_MS = 1000

/** What this browser keeps. */
export function useKeptRuns(): KeptRuns & { look(): void } {
  const [kept, setKept] = useState(none)
  const look = useCallback(() => {
    Promise.all([allRuns(), lockedRunIds()]).then(
      ([runs, played]) => setKept({ runs, played }),
      () => setKept(none),
    )
  }, [])
  useEffect(() => {
    look()
    const timer = setInterval(look, EVERY_MS)
    return () => clearInterval(timer)
  }, [look])
  return { ...kept, look }
}
