import { useEffect } from 'react'
import { useCapability } from '../capabilities'
import { usePage, useSession } from '../owners/contexts'
import type { Page } from '../owners/page'
import { pageStore } from '../owners/stores'
import { loadScheduleOf } from './load-schedule'

/**
 * The longest wait for a large cluster or a long replay. The short boot of a recorded moment has no
 * limit, because a computer that needs longer for it would be slowed further by the other parts.
 */
const TIMEOUT_MS = 20_000

const engineLoadedStore = pageStore(() => ({ isLoaded: false, areLayersWaiting: false }))

function markLoaded(page: Page): void {
  const store = engineLoadedStore(page)
  if (store.getState().isLoaded) return
  const schedule = loadScheduleOf(page)
  const { isFirstVisit, bootMoment } = page.run.start
  const areLayersWaiting = Boolean(isFirstVisit && bootMoment) && schedule.hasInput
  store.setState({ isLoaded: true, areLayersWaiting })
  if (areLayersWaiting)
    void schedule.add('layers', async () => store.setState({ areLayersWaiting: false }))
}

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
    const finish = () => isCurrent && markLoaded(page)
    const timer = loadingStatus ? undefined : setTimeout(finish, TIMEOUT_MS)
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

/**
 * Whether the tooltips, the dialogs and the overview's canvas should load. If a new user has acted
 * before the engine loaded, they leave the computer to that action until the user pauses.
 */
export function useAreLayersDue(): boolean {
  const areWaiting = engineLoadedStore.use((state) => state.areLayersWaiting)
  return useIsEngineLoaded() && !areWaiting
}
