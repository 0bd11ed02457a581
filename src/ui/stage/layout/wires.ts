// Routes the wires (the connecting lines between cards and pods) of the machines arrangement.
import { centre, type Point, type Rect } from '../../base/rect'
import { heartbeatPath } from './heartbeat-path'
import { GAP, SPACING } from './sizes'
import type { StageLayout } from './stage-layout'

/**
 * Routes a wire from the bottom edge of a machine to the top edge of a machine in a lower row. If
 * other rows lie between them, the wire runs beside those cards, not behind them. `row` is the gap
 * between two adjacent rows.
 */
export function downWire(from: Rect, to: Rect, row: number): readonly Point[] {
  const start = { x: centre(from).x, y: from.y + from.height }
  const end = { x: centre(to).x, y: to.y }
  const level = start.y + row / 2
  if (end.y - start.y <= row + 1) {
    return [start, { x: start.x, y: level }, { x: end.x, y: level }, end]
  }
  const beside = to.x - GAP / 2
  const above = end.y - GAP / 2
  return [
    start,
    { x: start.x, y: level },
    { x: beside, y: level },
    { x: beside, y: above },
    { x: end.x, y: above },
    end,
  ]
}

/**
 * Routes a wire between a load balancer and a master, or the client next to it. Wires to hosted
 * masters start below the card that represents them.
 */
export function entranceWire(layout: StageLayout, balancer: Rect, other: Rect): readonly Point[] {
  const { curtain, magnification, density } = layout
  if (Math.abs(balancer.y - other.y) < 2) return acrossWire(other, balancer)
  if (layout.workerMasters) return workerMasterWire(layout, balancer, other)
  if (!curtain || curtain.y < balancer.y + balancer.height)
    return downWire(balancer, other, SPACING[density].wireRow * magnification)
  const below = { ...curtain, x: balancer.x, width: balancer.width }
  return downWire(below, other, GAP * magnification)
}

/** Routes a wire from the top row to a master among the workers, between the workloads' chips. */
function workerMasterWire(layout: StageLayout, from: Rect, master: Rect): readonly Point[] {
  const [top, ...rest] = heartbeatPath(layout, master).toReversed() as [Point, ...Point[]]
  const bottom = from.y + from.height
  const { x, y } = centre(from)
  if (Math.abs(top.x - x) < from.width / 2) return [{ x: top.x, y: bottom }, ...rest]
  // A load balancer has the client at its side.
  if (layout.workerMasters?.[1]) return [{ x, y: bottom }, { x, y: top.y }, top, ...rest]
  return [{ x: top.x < x ? from.x : from.x + from.width, y }, { x: top.x, y }, ...rest]
}

/** Routes a wire from a master to a dedicated etcd machine, through the gap between their rows. */
export function etcdWire(
  { magnification, masterHead }: StageLayout,
  master: Rect,
  member: Rect,
): readonly Point[] {
  const gap = member.y - master.y - master.height
  const isNext = gap < masterHead * magnification
  return downWire(master, member, isNext ? gap : GAP)
}

/** Routes a straight wire between two machines in the same row. */
function acrossWire(from: Rect, to: Rect): readonly Point[] {
  return [
    { x: from.x + from.width, y: from.y + from.height / 2 },
    { x: to.x, y: to.y + to.height / 2 },
  ]
}
