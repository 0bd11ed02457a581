import { centre, type Point, type Rect } from '../../base/rect'
import { GAP, SPACING } from './sizes'
import type { StageLayout } from './stage-layout'
import { STRIP_GAP } from './workload-cards'

const CLEARANCE = STRIP_GAP / 2
/** The width of a card's round corner, where no line starts. */
const CORNER = 12
const ABOVE_WORKERS = 3

/** Returns the y coordinate of the horizontal line below the control plane, where the workers' heartbeat lines join. */
export const railOf = ({ control, density }: StageLayout): number =>
  control.y + control.height + SPACING[density].lane / 2

/**
 * Routes a worker's heartbeat from its card up to the control plane, through the nearest gap between
 * the workloads' chips. From a lower row, the line passes beside the cards above.
 */
export function heartbeatPath(layout: StageLayout, card: Rect): readonly Point[] {
  const { chipSlots, workersTop, workerGrid } = layout
  const isInFirstRow = card.y < workerGrid.bottoms[0]!
  const right = card.x + card.width
  const preferred = isInFirstRow ? centre(card).x : right + GAP / 2
  const isFree = (x: number) =>
    chipSlots.every((slot) => Math.abs(x - centre(slot).x) > slot.width / 2 + CLEARANCE - 1)
  const x = [
    preferred,
    ...chipSlots.flatMap(({ x, width }) => [x - CLEARANCE, x + width + CLEARANCE]),
  ]
    .filter(isFree)
    .reduce((best, one) => (Math.abs(one - preferred) < Math.abs(best - preferred) ? one : best))
  const end = { x, y: railOf(layout) }
  if (isInFirstRow && Math.abs(x - preferred) <= card.width / 2 - CORNER)
    return [{ x, y: card.y }, end]
  const level = Math.max(end.y, workersTop - ABOVE_WORKERS)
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
