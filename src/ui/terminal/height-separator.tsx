import './height-separator.css'
import { type KeyboardEvent, type PointerEvent, useRef } from 'react'
import { usePage } from '../session/owners/contexts'
import { browserSizeStore } from '../session/view/browser-state'
import { STAGE_HEIGHT_MIN, terminalHeightStore } from './terminal-height'

/** The terminal's minimum height in pixels, enough for a line or two. */
const HEIGHT_MIN = 96
const STEP = 16

const heightMax = () => Math.max(HEIGHT_MIN, window.innerHeight - STAGE_HEIGHT_MIN)

/** The top edge of the terminal and the browser, which resizes them by dragging or with the arrow keys. */
export default function HeightSeparator() {
  const page = usePage()
  const height = terminalHeightStore.use((state) => state.terminalHeight)
  const onResize = (terminalHeight: number) => {
    terminalHeightStore(page).setState({ terminalHeight })
    browserSizeStore(page).setState({ isEnlarged: false })
  }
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
