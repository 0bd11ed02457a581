import { useCallback, useEffect, useState } from 'react'
import { allRuns, type ListedRun } from '../session/runs/storage'
import { lockedRunIds } from '../session/runs/tab-run'

interface StoredRunList {
  readonly runs: readonly ListedRun[]
  /** The IDs of the runs that are open in any tab. */
  readonly lockedIds: ReadonlySet<string>
}

const noRuns: StoredRunList = { runs: [], lockedIds: new Set() }

/** The polling interval. There is no event when another tab opens or closes a run. */
const POLL_INTERVAL_MS = 1000

/** Polls the runs stored in this browser. `refresh` reads them again at once. */
export function useStoredRuns(): StoredRunList & { refresh(): void } {
  const [list, setList] = useState(noRuns)
  const refresh = useCallback(() => {
    Promise.all([allRuns(), lockedRunIds()]).then(
      ([runs, lockedIds]) => setList({ runs, lockedIds }),
      () => setList(noRuns),
    )
  }, [])
  useEffect(() => {
    refresh()
    const timer = setInterval(refresh, POLL_INTERVAL_MS)
    return () => clearInterval(timer)
  }, [refresh])
  return { ...list, refresh }
}
