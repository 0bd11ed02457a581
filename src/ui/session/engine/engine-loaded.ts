import { useEffect } from 'react'
import { useCapability } from '../capabilities'
import { usePage, useSession } from '../owners/contexts'
import { pageStore } from '../owners/stores'
import { loadScheduleOf } from './load-schedule'

/** The longest wait. A large cluster or a long replay takes longer, but not for downloads. */
const TIMEOUT_MS = 20_000

const engineLoadedStore = pageStore<{ readonly isLoaded: boolean }>(() => ({ isLoaded: false }))

/**
 * Whether the page's first cluster accepts writes, has failed, or has taken too long. The rest of the
 * picture waits for this, and `LoadSchedule` has the parts that can wait longer.
 */
export function useIsEngineLoaded(): boolean {
  const page = usePage()
  const { engine, loadingStatus } = useSession()
  const hasEngine = useCapability('clock')
  const isLoaded = engineLoadedStore.use((state) => state.isLoaded) || !hasEngine
  useEffect(() => {
    // The schedule must exist from the first picture on, to see the user's first input.
    const schedule = loadScheduleOf(page)
    if (isLoaded) return schedule.noteEngineLoaded()
    let isCurrent = true
    const finish = () => isCurrent && engineLoadedStore(page).setState({ isLoaded: true })
    const timer = setTimeout(finish, TIMEOUT_MS)
    // The next frame shows the effect of a click that has waited.
    const finishAfterFrame = () => void requestAnimationFrame(() => setTimeout(finish))
    engine.lab.whenReady().then(loadingStatus ? finishAfterFrame : finish, finish)
    return () => {
      isCurrent = false
      clearTimeout(timer)
    }
  }, [engine, isLoaded, loadingStatus])
  return isLoaded
}
