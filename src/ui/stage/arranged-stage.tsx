import { lazyWithRetry } from '../base/lazy-with-retry'
import { useStageView } from '../session/direction-state'

const MachinesStage = lazyWithRetry(() => import('./machines-stage'))
const AppStage = lazyWithRetry(() => import('./app/app-stage'))

/** Renders the stage in the selected arrangement. */
export function ArrangedStage() {
  return useStageView() === 'app' ? <AppStage /> : <MachinesStage />
}
