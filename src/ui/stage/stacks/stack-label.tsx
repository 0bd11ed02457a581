import './stack.css'
import { cubeOf } from '../../marks/looks'
import { TALL_HEAD, TALL_SIDE } from '../layout/cell-grid'
import { heightOfLines } from '../layout/sizes'
import type { Cell } from '../pods/cell-allocator'
import { CellLabel } from '../pods/cell-label'
import { isOld, statusOf } from '../pods/pod-status'
import { StackCanvas } from './stack-canvas'
import type { StateCount } from './stack-counts'
import { formatStateCounts } from './stack-counts'
import { stackRevision } from './stack-revision'

interface Props {
  readonly cell: Cell
  /** True if the stage shows the name of the pods' workload elsewhere, so that the label can omit it. */
  readonly isOwnerKnown?: boolean
  readonly counts: readonly StateCount[]
}

/** Labels a stack of pods with its worst state's icon, its size and its count per state. A tall cell draws each pod. */
export function StackLabel({ cell, counts, isOwnerKnown }: Props) {
  const { pods, name, rect, scale, squares } = cell
  const worst = pods.find(({ view }) => view.state === counts[0]!.state)!
  const { tone, isImplied } = statusOf(worst)
  const revision = stackRevision(cell)
  const mixed = [formatStateCounts(counts), formatStateCounts(counts.slice(0, 1))]
  const isPlain = counts.length === 1 && worst.view.state === 'ready'
  const isAlike = counts.length === 1 && (isPlain ? !!revision : !counts[0]!.reported)
  const status = isAlike
    ? statusOf(worst)
    : { texts: mixed, tone, isImplied: isPlain && isImplied && !squares }
  const width = rect.width / scale
  const label = (
    <CellLabel
      size={squares || cell.size === 'cube' ? 'line' : cell.size}
      width={width}
      height={squares ? heightOfLines(1) : rect.height / scale}
      cubes={[cubeOf(worst.view, pods.every(isOld))]}
      name={`${isOwnerKnown ? '' : `${name || 'other'} `}×${pods.length}`}
      status={status}
    />
  )
  if (!squares) return label
  return (
    <>
      <span className="stack-head" style={{ height: TALL_HEAD }}>
        {label}
      </span>
      <StackCanvas
        pods={pods}
        squares={squares}
        width={width - 2 * TALL_SIDE}
        height={rect.height - TALL_HEAD - TALL_SIDE}
      />
    </>
  )
}
