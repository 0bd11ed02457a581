import type { ReactNode } from 'react'
import type { Rect } from '../../base/rect'
import { useStageContext } from '../stage-context'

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
  const { layout } = useStageContext()
  const { magnification } = layout
  const bounds = rect ?? layout.machines.get(id ?? '')
  if (magnification === 1 || !bounds) return children
  return (
    <div
      style={{
        width: bounds.width / magnification,
        height: bounds.height / magnification,
        transform: `scale(${magnification})`,
        transformOrigin: '0 0',
      }}
    >
      {children}
    </div>
  )
}
