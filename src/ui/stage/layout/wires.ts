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

/** Routes a wire from the API endpoint's card to a master. For hosted masters, it starts below their shared card. */
export function entranceWire(layout: StageLayout, edgePort: Rect, master: Rect): readonly Point[] {
  const { curtain, magnification, density } = layout
  const gap = SPACING[density].wireRow * magnification
  if (layout.workerMasters) {
    const [top, ...rest] = heartbeatPath(layout, master).toReversed() as [Point, ...Point[]]
    const { x } = centre(edgePort)
    return [{ x, y: edgePort.y + edgePort.height }, { x, y: top.y }, top, ...rest]
  }
  const from = curtain ? { ...curtain, x: edgePort.x, width: edgePort.width } : edgePort
  // Above the first row of masters, there may be room for the control plane's label.
  const space = master.y - from.y - from.height
  const isFirstRow = space > gap && space < gap + master.height
  return downWire(from, master, isFirstRow ? 2 * space - gap : gap)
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
