import './cards.css'
import type { ReactNode } from 'react'
import type { Rect } from '../../base/rect'
import { useStageContext } from '../stage-context'
import { placedAt } from '../surface/placement'

interface Props {
  readonly rect: Rect | undefined
  /** Whether the content grows by the layout's magnification, as it does outside the workers' area. */
  readonly isMagnified?: boolean
  readonly children: ReactNode
}

/** Positions a card on the stage. Renders nothing if the layout has no rectangle for it. */
export function Card({ rect, isMagnified, children }: Props) {
  const { magnification } = useStageContext().layout
  if (!rect) return null
  return (
    <div className="placed stage-card" style={placedAt(rect, isMagnified ? magnification : 1)}>
      {children}
    </div>
  )
}
