import { useEffect, useState } from 'react'
import { findObstacles } from '#engine/import-export/remedies/find-obstacles'
import type { Obstacle } from '#engine/import-export/remedies/obstacle'
import { useSession } from '../session/owners/contexts'
import { shareStructure } from '../session/sources/structural-sharing'
import { appStateOf } from './app-state'

const SCAN_INTERVAL_MS = 600

/**
 * Returns the obstacles that two scans in a row have found. One scan would also list a Secret that
 * kubectl is about to create from the next file.
 */
export function useObstacles(): readonly Obstacle[] {
  const session = useSession()
  const [shown, setShown] = useState<readonly Obstacle[]>([])
  useEffect(() => {
    const { sources, read } = appStateOf(session)
    let timer: ReturnType<typeof setTimeout> | undefined
    let earlier = new Set<string>()
    const scan = () => {
      timer = undefined
      const state = read()
      const found = state ? findObstacles(state) : []
      const lasting = found.filter(({ id }) => earlier.has(id))
      earlier = new Set(found.map(({ id }) => id))
      setShown((before) => shareStructure(before, lasting))
      if (lasting.length < found.length) schedule()
    }
    const schedule = () => {
      timer ??= setTimeout(scan, SCAN_INTERVAL_MS)
    }
    const unsubscribers = sources.map((source) => source.subscribe(schedule))
    scan()
    return () => {
      clearTimeout(timer)
      for (const unsubscribe of unsubscribers) unsubscribe()
    }
  }, [session])
  return shown
}
