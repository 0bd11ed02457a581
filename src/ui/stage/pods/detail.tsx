import './pod-detail.css'
import type { ReactNode } from 'react'
import { detailScale, hasRoom, textSize } from './detail-size'

interface Props {
  /** The largest factor by which the content may shrink at the current zoom. */
  readonly most: number
  readonly room: { readonly width: number; readonly height: number }
  /** The content as plain text lines, used to measure it. */
  readonly lines: readonly string[]
  readonly children: ReactNode
}

/** Renders a cell's content at the detail zoom level, as large as fits in the cell. */
export function Detail({ most, room, lines, children }: Props) {
  const inside = detailScale(most, room, textSize(lines))
  const isCut = !hasRoom(inside, room, lines)
  return (
    <span className="pod-detail" data-cut={isCut || undefined} style={{ zoom: 1 / inside }}>
      {children}
    </span>
  )
}
