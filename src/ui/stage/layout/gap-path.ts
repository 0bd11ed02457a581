import { centre, type Point } from '../../base/rect'
import { GAP, MARGIN } from './sizes'
import type { StageLayout } from './stage-layout'

/** The number of parallel wires that fit in one gap between cards, and the distance between them. */
const LANES = 3
const LANE_SPACING = 3

/**
 * Returns a path between two machines that have no permanent wire on the stage. The path follows
 * the gaps between cards and the stage's edge, so that it crosses no text. `index` offsets paths
 * that share a gap. Undefined if either machine is not on the stage.
 */
export function gapPath(
  { machines, width, workersTop, workerGrid, entranceBottom }: StageLayout,
  [from, to]: readonly [from: string, to: string],
  index: number,
): readonly Point[] | undefined {
  const a = machines.get(from)
  const b = machines.get(to)
  if (!a || !b) return undefined
  const shift = ((index % LANES) - (LANES - 1) / 2) * LANE_SPACING
  // Connect masters at their bottom edge and workers at their top edge. Endpoint wires use the
  // other sides.
  const end = (rect: typeof a): readonly [port: Point, level: number] => {
    const isAbove = rect.y < workersTop
    const y = isAbove ? rect.y + rect.height : rect.y
    const level = isAbove ? y + GAP / 2 : y - GAP / 2
    return [{ x: centre(rect).x + shift * 4, y }, level + shift]
  }
  const [start, out] = end(a)
  const [finish, back] = end(b)
  const first = { x: start.x, y: out }
  const last = { x: finish.x, y: back }
  if (Math.abs(out - back) < 1) return [start, first, last, finish]
  // The wire takes the left side only if no master's card reaches into the column of workload cards there.
  const left = workerGrid.lefts[0] ?? MARGIN
  const isLeft =
    start.x + finish.x < width + left &&
    [...machines.values()].every(({ x, y }) => x >= left || y < entranceBottom)
  const edge = (isLeft ? left - GAP / 2 : width - MARGIN + GAP / 2) + shift
  return [start, first, { x: edge, y: out }, { x: edge, y: back }, last, finish]
}
