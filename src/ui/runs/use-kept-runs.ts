import { useCallback, useEffect, useState } from 'react'
import { allRuns, type ListedRun } from '../session/runs/storage'
import { lockedRunIds } from '../session/runs/tab-run'

interface KeptRuns {
  readonly runs: readonly ListedRun[]
  /** The IDs of the runs that are open in any tab. */
  readonly played: ReadonlySet<string>
}

const none: KeptRuns = { runs: [], played: new Set() }

/** The polling interval. There is no event when another tab opens or closes a run. */
const EVERY_MS = 1000

/** Polls the runs stored in this browser. `refresh` reads them again at once. */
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
