import { memo } from 'react'
import type { LabTimer } from '../../kinds/kind'
import { StackCell } from '../stacks/stack-cell'
import type { LocationCells } from './cell-allocator'
import { PodCell } from './pod-cell'

interface Props {
  readonly cells: LocationCells
  readonly detail: number
  readonly timers: ReadonlyMap<string, LabTimer>
}

/**
 * Renders one machine's pods without animation, for clusters with many pods. The cells use a CSS
 * grid rather than individual transforms, because the browser processes each positioned layer in
 * every frame.
 */
export const StillPods = memo(function StillPods({
  cells: { cells, grid },
  detail,
  timers,
}: Props) {
  const { x, y, columns, rows, width, height, gapX, gapY } = grid
  return (
    <div
      className="still-pods"
      style={{
        left: x,
        top: y,
        width: columns * (width + gapX) - gapX,
        height: rows * (height + gapY) - gapY,
        gap: `${gapY}px ${gapX}px`,
        gridTemplate: `repeat(${rows}, ${height}px) / repeat(${columns}, ${width}px)`,
      }}
    >
      {cells.map((cell) => {
        const area = `${Math.floor(cell.slot / columns) + 1} / ${(cell.slot % columns) + 1}`
        if (cell.name !== undefined)
          return <StackCell key={cell.id} cell={cell} detail={detail} area={area} />
        const timer = timers.get(`pod:${cell.id}`)
        return <PodCell key={cell.id} cell={cell} detail={detail} area={area} timer={timer} />
      })}
    </div>
  )
}, sameProps)

/**
 * Compares the timers of this machine's pods only. The timer map changes constantly, but these
 * entries rarely do.
 */
function sameProps(a: Props, b: Props): boolean {
  if (a.cells !== b.cells || a.detail !== b.detail) return false
  if (a.timers === b.timers) return true
  return a.cells.cells.every(({ id }) => a.timers.get(`pod:${id}`) === b.timers.get(`pod:${id}`))
}
