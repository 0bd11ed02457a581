import type { ReactNode } from 'react'
import type { Rect } from '../../base/rect'
import { usePlaces } from '../stage-context'

interface Props {
  /** The id of the machine whose card is wrapped. Other cards pass `rect` instead. */
  readonly id?: string
  readonly rect?: Rect
  readonly children: ReactNode
}

/**
 * Scales its children by the layout's magnification, to fill the enlarged rectangle that the layout
 * reserved for them.
 */
export function Magnified({ id, rect, children }: Props) {
  const { layout } = usePlaces()
  const { magnified } = layout
  const bounds = rect ?? layout.machines.get(id ?? '')
  if (magnified === 1 || !bounds) return children
  return (
    <div
      style={{
        width: bounds.width / magnified,
        height: bounds.height / magnified,
        transform: `scale(${magnified})`,
        transformOrigin: '0 0',
      }}
    >
      {children}
    </div>
  )
}
