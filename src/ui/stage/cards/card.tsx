import './cards.css'
import type { ReactNode } from 'react'
import type { Rect } from '../../base/rect'

/** Positions a card on the stage. Renders nothing if the layout has no rectangle for it. */
export function Card({ rect, children }: { readonly rect?: Rect; readonly children: ReactNode }) {
  if (!rect) return null
  const { x, y, width, height } = rect
  return (
    <div className="stage-card" style={{ transform: `translate(${x}px, ${y}px)`, width, height }}>
      {children}
    </div>
  )
}
