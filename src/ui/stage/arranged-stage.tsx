import { lazyWithRetry } from '../base/lazy-with-retry'
import { useArrangement } from '../session/arrangement-state'

const MachinesStage = lazyWithRetry(() => import('./machines-stage'))
const AppStage = lazyWithRetry(() => import('./app/app-stage'))

/** Renders the stage in the selected arrangement. */
export function ArrangedStage() {
  const arrangement = useArrangement((state) => state.arrangement)
  return arrangement === 'app' ? <AppStage /> : <MachinesStage />
}
