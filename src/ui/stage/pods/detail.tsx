import './pod-detail.css'
import type { ReactNode } from 'react'
import { detailScale, linesFit, measureLines } from './detail-size'

interface Props {
  /** The largest factor by which a cell's text may shrink to fit at the current zoom. */
  readonly maxFactor: number
  readonly available: { readonly width: number; readonly height: number }
  /** The cell's content as lines of plain text, used to measure it. */
  readonly lines: readonly string[]
  readonly children: ReactNode
}

/** Renders a cell's content at the detail zoom level, as large as fits in the cell. */
export function Detail({ maxFactor, available, lines, children }: Props) {
  const factor = detailScale(maxFactor, available, measureLines(lines))
  const isClipped = !linesFit(factor, available, lines)
  return (
    <span className="pod-detail" data-cut={isClipped || undefined} style={{ zoom: 1 / factor }}>
      {children}
    </span>
  )
}
