import { type KeyboardEvent, type PointerEvent, useRef } from 'react'

interface Props {
  readonly label: string
  /** A vertical separator is the right edge of its grid area, and a horizontal one the top edge. */
  readonly orientation: 'vertical' | 'horizontal'
  readonly gridArea: string
  /** The area's width or height in pixels. */
  readonly size: number
  readonly min: number
  readonly max: number
  onResize(size: number): void
}

const ARROW_KEY_STEP = 16

/** A panel's edge, which moves by dragging or with the arrow keys. */
export function Separator({ label, orientation, gridArea, size, min, max, onResize }: Props) {
  /** The size minus the pointer's position. Undefined unless the user is dragging. */
  const offset = useRef<number>(undefined)
  const isVertical = orientation === 'vertical'
  const positionOf = (event: PointerEvent) => (isVertical ? event.clientX : -event.clientY)
  const resize = (next: number) => onResize(Math.round(Math.max(min, Math.min(next, max))))
  const onKeyDown = (event: KeyboardEvent) => {
    const [less, more] = isVertical ? ['ArrowLeft', 'ArrowRight'] : ['ArrowDown', 'ArrowUp']
    if (event.key !== less && event.key !== more) return
    event.preventDefault()
    event.stopPropagation()
    resize(size + (event.key === more ? ARROW_KEY_STEP : -ARROW_KEY_STEP))
  }
  const endDrag = () => {
    offset.current = undefined
  }
  return (
    // biome-ignore lint/a11y/useSemanticElements: an hr cannot be a draggable separator
    <div
      role="separator"
      tabIndex={0}
      aria-orientation={orientation}
      aria-label={label}
      aria-valuenow={size}
      aria-valuemin={min}
      aria-valuemax={max}
      className="panel-separator"
      style={{ gridArea }}
      onPointerDown={(event) => {
        event.currentTarget.setPointerCapture(event.pointerId)
        offset.current = size - positionOf(event)
      }}
      onPointerMove={(event) => {
        if (offset.current !== undefined) resize(offset.current + positionOf(event))
      }}
      onPointerUp={endDrag}
      onPointerCancel={endDrag}
      onKeyDown={onKeyDown}
    />
  )
}
