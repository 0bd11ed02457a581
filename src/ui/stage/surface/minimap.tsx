import { useReactFlow, useStoreApi } from '@xyflow/react'
import { type PointerEvent, type ReactNode, useEffect, useRef } from 'react'
import type { SurfacePlaces } from './places'

const WIDTH_MAX = 190
const HEIGHT_MAX = 240
/**
 * The minimap's viewport frame is redrawn at its exact size once the viewport has been idle this
 * long.
 */
const REST_MS = 140

export interface MinimapSize {
  readonly width: number
  readonly height: number
  /** Minimap pixels per stage pixel. */
  readonly zoom: number
}

export function minimapSize({
  width,
  height,
}: Pick<SurfacePlaces, 'width' | 'height'>): MinimapSize {
  const zoom = Math.min(WIDTH_MAX / width, HEIGHT_MAX / height)
  return { width: Math.round(width * zoom), height: Math.round(height * zoom), zoom }
}

interface Props extends MinimapSize {
  /** The image of the stage. */
  readonly children: ReactNode
}

/**
 * Shows a small image of the whole stage, with a frame around the visible part. Clicking or
 * dragging pans the stage there.
 */
export function Minimap({ width, height, zoom, children }: Props) {
  const store = useStoreApi()
  const { setViewport, getViewport } = useReactFlow()
  const seen = useRef<HTMLDivElement>(null)
  useEffect(
    () => (seen.current ? followView(seen.current.style, store, zoom) : undefined),
    [store, zoom],
  )
  const go = (event: PointerEvent<HTMLElement>) => {
    if (event.buttons === 0) return
    const box = event.currentTarget.getBoundingClientRect()
    const { width: wide, height: tall } = store.getState()
    const scale = getViewport().zoom
    const x = wide / 2 - ((event.clientX - box.left) / zoom) * scale
    const y = tall / 2 - ((event.clientY - box.top) / zoom) * scale
    void setViewport({ x, y, zoom: scale })
  }
  return (
    <div
      className="minimap"
      data-testid="minimap"
      style={{ width, height }}
      onPointerDown={go}
      onPointerMove={go}
      aria-hidden
    >
      {children}
      <div ref={seen} className="minimap-seen" />
    </div>
  )
}
/**
 * Keeps the minimap's frame in sync with the viewport. During a zoom the frame is only scaled with
 * a transform, which triggers no page layout.
 */
function followView(
  frame: CSSStyleDeclaration,
  store: ReturnType<typeof useStoreApi>,
  zoom: number,
): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined
  let drawn = 0
  const follow = () => {
    const { transform, width, height } = store.getState()
    const part = zoom / transform[2]
    const stretch = drawn === 0 ? 1 : (width * part) / drawn
    const place = `translate(${-transform[0] * part}px, ${-transform[1] * part}px)`
    frame.transform = `${place} scale(${stretch})`
    if (stretch === 1 && drawn !== 0) return
    clearTimeout(timer)
    timer = setTimeout(
      () => {
        drawn = width * part
        frame.width = `${drawn}px`
        frame.height = `${height * part}px`
        frame.transform = place
      },
      drawn === 0 ? 0 : REST_MS,
    )
  }
  follow()
  const unsubscribe = store.subscribe(follow)
  return () => {
    unsubscribe()
    clearTimeout(timer)
  }
}
