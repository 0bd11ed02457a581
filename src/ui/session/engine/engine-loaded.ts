import { useEffect } from 'react'
import { useCapability } from '../capabilities'
import { usePage, useSession } from '../owners/contexts'
import { pageStore } from '../owners/stores'

/** The longest wait. A large cluster or a long replay takes longer, but not for downloads. */
const TIMEOUT_MS = 10_000
/** The same behind a recorded moment. On a slow laptop, Monaco's start would delay a waiting click. */
const MOMENT_TIMEOUT_MS = 20_000

const engineLoadedStore = pageStore<{ readonly isLoaded: boolean }>(() => ({ isLoaded: false }))

/**
 * Whether the page's first cluster accepts writes, has failed, or has taken too long. Downloads that
 * aren't urgent wait for this, so that the engine's scripts have the network to themselves.
 */
export function useIsEngineLoaded(): boolean {
  const page = usePage()
  const { engine, loadingStatus } = useSession()
  const hasEngine = useCapability('clock')
  const isLoaded = engineLoadedStore.use((state) => state.isLoaded) || !hasEngine
  useEffect(() => {
    if (isLoaded) return
    let isCurrent = true
    const finish = () => isCurrent && engineLoadedStore(page).setState({ isLoaded: true })
    const timer = setTimeout(finish, loadingStatus ? MOMENT_TIMEOUT_MS : TIMEOUT_MS)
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
