import { Suspense } from 'react'
import { lazyComponent } from '../base/loading/lazy-component'
import { directionStore, useStageView } from '../session/view/direction-state'
import { Offer } from '../session/view/offer'
import { usePointedAt } from '../session/view/pointed-at'
import { useDoubleClick } from './close-ups/double-click'

const MachinesStage = lazyComponent(() => import('./machines-stage'))
const AppStage = lazyComponent(() => import('./app/app-stage'))
const CloseUpBand = lazyComponent(() => import('./close-ups/band'))

export const preloadMachinesStage = MachinesStage.preload

/** Renders the stage in the selected arrangement, in the space that the open close-up leaves. */
export function ArrangedStage() {
  const view = useStageView()
  const open = directionStore.use(({ shown }) => shown.open)
  const beside = directionStore.use(({ shown }) => shown.beside)
  const miss = usePointedAt((state) => state.miss)
  useDoubleClick()
  return (
    <div className="arranged-stage relative isolate flex min-h-0 flex-1 flex-col bg-page">
      {view === 'app' ? <AppStage /> : <MachinesStage />}
      <Suspense>{open && <CloseUpBand key={open.kind} open={open} beside={beside} />}</Suspense>
      {miss && (
        <Offer id="kubectl-miss" rank="notice" tone="plain" text={miss.text} detail={miss.detail} />
      )}
    </div>
  )
}
