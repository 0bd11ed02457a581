import { type KeyboardEvent, type PointerEvent, useRef } from 'react'

/** The terminal's minimum height in pixels, enough for a line or two. */
const HEIGHT_MIN = 96
const STEP = 16
/** The pixels of the window's height that the terminal must leave for the stage and the bars. */
const RESERVED_HEIGHT = 320

const heightMax = () => Math.max(HEIGHT_MIN, window.innerHeight - RESERVED_HEIGHT)

interface Props {
  /** The terminal's height in pixels. Undefined until the user has resized it. */
  readonly height: number | undefined
  onResize(height: number): void
}

/** The terminal's top edge, which resizes it by dragging or with the arrow keys. */
export function HeightSeparator({ height, onResize }: Props) {
  const drag = useRef<{ readonly y: number; readonly height: number }>(undefined)
  const renderedHeight = (element: Element) =>
    element.parentElement?.getBoundingClientRect().height ?? 0
  const resize = (next: number) =>
    onResize(Math.round(Math.max(HEIGHT_MIN, Math.min(next, heightMax()))))
  const onPointerDown = (event: PointerEvent<HTMLElement>) => {
    event.currentTarget.setPointerCapture(event.pointerId)
    drag.current = { y: event.clientY, height: renderedHeight(event.currentTarget) }
  }
  const onPointerMove = (event: PointerEvent<HTMLElement>) => {
    const from = drag.current
    if (from) resize(from.height + from.y - event.clientY)
  }
  const endDrag = () => {
    drag.current = undefined
  }
  const onKeyDown = (event: KeyboardEvent<HTMLElement>) => {
    const step = event.key === 'ArrowUp' ? STEP : event.key === 'ArrowDown' ? -STEP : 0
    if (step === 0) return
    event.preventDefault()
    event.stopPropagation()
    resize(renderedHeight(event.currentTarget) + step)
  }
  return (
    // biome-ignore lint/a11y/useSemanticElements: an hr can't be a movable separator
    <div
      role="separator"
      tabIndex={0}
      aria-orientation="horizontal"
      aria-label="Height of the terminal"
      aria-valuenow={height ?? HEIGHT_MIN}
      aria-valuemin={HEIGHT_MIN}
      aria-valuemax={heightMax()}
      className="shell-separator"
      onPointerDown={onPointerDown}
      onPointerMove={onPointerMove}
      onPointerUp={endDrag}
      onPointerCancel={endDrag}
      onKeyDown={onKeyDown}
    />
  )
}
