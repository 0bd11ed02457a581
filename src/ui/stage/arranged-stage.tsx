import { lazyWithRetry } from '../base/lazy-with-retry'
import { useArrangement } from '../session/arrangement-state'

const MachinesStage = lazyWithRetry(() => import('./machines-stage'))
const OwnershipStage = lazyWithRetry(() => import('./ownership/ownership-stage'))
const TrafficStage = lazyWithRetry(() => import('./traffic/traffic-stage'))

/** Renders the stage in the selected arrangement: machines, ownership or traffic. */
export function ArrangedStage() {
  const arrangement = useArrangement((state) => state.arrangement)
  switch (arrangement) {
    case 'machines':
      return <MachinesStage />
    case 'ownership':
      return <OwnershipStage />
    case 'traffic':
      return <TrafficStage />
  }
}
