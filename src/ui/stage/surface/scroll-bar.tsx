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
    const syncThumb = () => {
      const { transform, height } = store.getState()
      if (!track.current || !thumb.current) return
      const ratio = track.current.clientHeight / (length * transform[2])
      const { style } = thumb.current
      style.height = `${Math.round(Math.min(1, ratio) * height)}px`
      style.transform = `translateY(${-transform[1] * ratio}px)`
    }
    syncThumb()
    return store.subscribe(syncThumb)
  }, [store, length])
  const scrollToPointer = (event: PointerEvent<HTMLElement>) => {
    if (event.buttons === 0) return
    event.currentTarget.setPointerCapture(event.pointerId)
    const { top, height } = event.currentTarget.getBoundingClientRect()
    const { x, zoom } = getViewport()
    const viewHeight = store.getState().height
    const start = ((event.clientY - top) / height) * length * zoom - viewHeight / 2
    const y = -Math.max(0, Math.min(length * zoom - viewHeight, start))
    void setViewport({ x, y, zoom })
  }
  return (
    <div
      ref={track}
      className="scroll-bar"
      onPointerDown={scrollToPointer}
      onPointerMove={scrollToPointer}
      aria-hidden
    >
      <div ref={thumb} data-testid="scroll-thumb" />
    </div>
  )
}
