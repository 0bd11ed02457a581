import { Suspense } from 'react'
import { lazyComponent } from '../base/loading/lazy-component'
import { directionStore, useStageView } from '../session/view/direction-state'
import { useDoubleClick } from './close-ups/double-click'

const MachinesStage = lazyComponent(() => import('./machines-stage'))
const AppStage = lazyComponent(() => import('./app/app-stage'))
const CloseUpFrame = lazyComponent(() => import('./close-ups/frame'))

export const preloadMachinesStage = MachinesStage.preload

/** Renders the stage in the selected arrangement, in the space that the open close-up leaves. */
export function ArrangedStage() {
  const view = useStageView()
  const closeUp = directionStore.use(({ shown }) => shown.open)
  useDoubleClick()
  return (
    <div className="arranged-stage relative isolate flex min-h-0 flex-1 flex-col bg-stage">
      {view === 'app' ? <AppStage /> : <MachinesStage />}
      <Suspense>{closeUp && <CloseUpFrame key={closeUp.kind} closeUp={closeUp} />}</Suspense>
    </div>
  )
}
