import { centre, type Point, type Rect } from '../../base/rect'
import { GAP, SPACING } from './sizes'
import type { StageLayout } from './stage-layout'
import { CHAIN_GAP } from './workload-row'

const CLEARANCE = CHAIN_GAP / 2
/** The width of a card's round corner, where no line starts. */
const CORNER = 12
const BELOW_CHIPS = 3

/**
 * Routes a worker's heartbeat from its card up to the control plane, through the nearest gap between
 * the workloads' chips. From a lower row, the line passes beside the cards above.
 */
export function heartbeatPath(layout: StageLayout, card: Rect): readonly Point[] {
  const { chipSlots, control, workersTop, workerGrid } = layout
  const middle = centre(card).x
  const isFree = (x: number) =>
    chipSlots.every((slot) => Math.abs(x - centre(slot).x) > slot.width / 2 + CLEARANCE - 1)
  const x = [middle, ...chipSlots.flatMap(({ x, width }) => [x - CLEARANCE, x + width + CLEARANCE])]
    .filter(isFree)
    .reduce((best, one) => (Math.abs(one - middle) < Math.abs(best - middle) ? one : best))
  const end = { x, y: control.y + control.height }
  const isInFirstRow = card.y < workerGrid.bottoms[0]!
  if (isInFirstRow && Math.abs(x - middle) <= card.width / 2 - CORNER)
    return [{ x, y: card.y }, end]
  const level = workersTop - SPACING[layout.density].aboveWorkers + BELOW_CHIPS
  const above = isInFirstRow ? level : card.y - GAP / 2
  const beside = isInFirstRow ? middle : card.x + card.width + GAP / 2
  return [
    { x: middle, y: card.y },
    { x: middle, y: above },
    { x: beside, y: above },
    { x: beside, y: level },
    { x, y: level },
    end,
  ]
}
