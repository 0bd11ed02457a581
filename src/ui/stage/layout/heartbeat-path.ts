import { centre, type Point, type Rect } from '../../base/rect'
import { GAP, SPACING } from './sizes'
import type { StageLayout } from './stage-layout'
import { CHAIN_GAP } from './workload-row'

const CLEARANCE = CHAIN_GAP / 2
/** The width of a card's round corner, where no line starts. */
const CORNER = 12
const BELOW_CHIPS = 3
/** The lines end at a rail just below the control plane. */
export const BELOW_CONTROL = 5

/**
 * Routes a worker's heartbeat from its card up to the control plane, through the nearest gap between
 * the workloads' chips. From a lower row, the line passes beside the cards above.
 */
export function heartbeatPath(layout: StageLayout, card: Rect): readonly Point[] {
  const { chipSlots, control, workersTop, workerGrid } = layout
  const isInFirstRow = card.y < workerGrid.bottoms[0]!
  const right = card.x + card.width
  const preferred = isInFirstRow ? centre(card).x : right + GAP / 3
  const isFree = (x: number) =>
    chipSlots.every((slot) => Math.abs(x - centre(slot).x) > slot.width / 2 + CLEARANCE - 1)
  const x = [
    preferred,
    ...chipSlots.flatMap(({ x, width }) => [x - CLEARANCE, x + width + CLEARANCE]),
  ]
    .filter(isFree)
    .reduce((best, one) => (Math.abs(one - preferred) < Math.abs(best - preferred) ? one : best))
  const end = { x, y: control.y + control.height + BELOW_CONTROL }
  if (isInFirstRow && Math.abs(x - preferred) <= card.width / 2 - CORNER)
    return [{ x, y: card.y }, end]
  const level = workersTop - SPACING[layout.density].aboveWorkers + BELOW_CHIPS
  const above = isInFirstRow ? level : card.y - GAP / 2
  const start = Math.min(preferred, right - 2 * CORNER)
  return [
    { x: start, y: card.y },
    { x: start, y: above },
    { x: preferred, y: above },
    { x: preferred, y: level },
    { x, y: level },
    end,
  ]
}
