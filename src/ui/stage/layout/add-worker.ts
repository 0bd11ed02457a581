import type { Rect } from '../../base/rect'
import type { StageLayout } from './stage-layout'

const ATTRIBUTION_WIDTH = 60
const ADD_WORKER_BESIDE = { width: 30, gap: 8 }
const ADD_WORKER_BELOW = { width: 96, height: 18 }

/** Places Add worker beside the last worker, or below it if there is no room. Undefined if absent. */
export function addWorkerRect(layout: StageLayout, workers: readonly string[]): Rect | undefined {
  const cards = workers.flatMap((id) => layout.machines.get(id) ?? [])
  const [last] = cards.sort((a, b) => b.y - a.y || b.x - a.x)
  if (!layout.canAddWorker || !last) return undefined
  // Under a focus, such a master keeps a card that is lower than the button's label.
  if (layout.tiers && layout.workerMasters) return undefined
  if (layout.rows) return layout.rows.addWorker
  const { x, width } = layout.lanes.at(-1)?.rect ?? last
  const beside = { ...last, x: x + width + ADD_WORKER_BESIDE.gap, width: ADD_WORKER_BESIDE.width }
  if (beside.x + beside.width <= layout.width) return beside
  const below = {
    ...ADD_WORKER_BELOW,
    x: x + width - ADD_WORKER_BELOW.width,
    y: layout.channelTop + 1,
  }
  // Without a row below the workers, the stage's corner has React Flow's attribution.
  const isLast = below.y + below.height > layout.height
  return isLast ? { ...below, x: below.x - ATTRIBUTION_WIDTH } : below
}
