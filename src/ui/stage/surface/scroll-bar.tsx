import './scroll-bar.css'
import { useReactFlow, useStoreApi } from '@xyflow/react'
import { type PointerEvent, useEffect, useRef } from 'react'

/**
 * The vertical scroll bar of a stage that is taller than the viewport. The wheel and the arrow keys
 * also scroll the stage.
 */
export function ScrollBar({
  length,
}: {
  /** The stage's height, in stage pixels. */ readonly length: number
}) {
  const store = useStoreApi()
  const { setViewport, getViewport } = useReactFlow()
  const track = useRef<HTMLDivElement>(null)
  const thumb = useRef<HTMLDivElement>(null)
  useEffect(() => {
    const follow = () => {
      const { transform, height } = store.getState()
      if (!track.current || !thumb.current) return
      const part = track.current.clientHeight / (length * transform[2])
      const { style } = thumb.current
      style.height = `${Math.round(Math.min(1, part) * height)}px`
      style.transform = `translateY(${-transform[1] * part}px)`
    }
    follow()
    return store.subscribe(follow)
  }, [store, length])
  const go = (event: PointerEvent<HTMLElement>) => {
    if (event.buttons === 0) return
    event.currentTarget.setPointerCapture(event.pointerId)
    const { top, height } = event.currentTarget.getBoundingClientRect()
    const { x, zoom } = getViewport()
    const seen = store.getState().height
    const start = ((event.clientY - top) / height) * length * zoom - seen / 2
    const y = -Math.max(0, Math.min(length * zoom - seen, start))
    void setViewport({ x, y, zoom })
  }
  return (
    <div ref={track} className="scroll-bar" onPointerDown={go} onPointerMove={go} aria-hidden>
      <div ref={thumb} data-testid="scroll-thumb" />
    </div>
  )
}
