import { Suspense, useSyncExternalStore } from 'react'
import { lazyComponent } from '../../base/loading/lazy-component'
import { useLoadingStatus } from '../../session/moments/loading-status'
import { useSession } from '../../session/owners/contexts'
import type { SurfaceGeometry } from '../surface/surface-geometry'
import { requestCounts } from './flow-context'

const RequestMarks = lazyComponent(() => import('./request-marks'))

/** Draws requests and their failures above the wires. Its code is loaded with the first request. */
export function RequestLayer({ geometry }: { readonly geometry: SurfaceGeometry }) {
  const counts = requestCounts(useSession())
  const hasRequests = useSyncExternalStore(counts.subscribe, () => counts.get().length > 0)
  // The clock stands still until the engine has loaded, and moving dots would slow that down.
  const isLoading = useLoadingStatus() !== undefined
  return (
    <Suspense>
      {hasRequests && !isLoading && geometry.edges && <RequestMarks geometry={geometry} />}
    </Suspense>
  )
}
