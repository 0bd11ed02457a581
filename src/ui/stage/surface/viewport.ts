import { useReactFlow, type Viewport } from '@xyflow/react'
import { useCallback, useEffect, useState } from 'react'
import type { Rect } from '../../base/rect'
import type { Room, SurfacePlaces } from './places'

/** The margin between an item that is panned into view and the viewport's edge, in pixels. */
const VIEW_EDGE = 12
export const ZOOM_MIN = 0.05
/**
 * The minimum zoom of a scrolling stage. At this zoom it shows fixed-size tiles, so zooming out
 * further would change nothing.
 */
export const ZOOM_MIN_SCROLLED = 0.6
export const ZOOM_MAX = 6
export const ZOOM_STEP = 1.25

export interface SurfaceView {
  /** True once the user has panned or zoomed away from the fitted viewport. */
  readonly moved: boolean
  zoomBy(factor: number): void
  /**
   * Fits the whole stage in the viewport. A scrolling stage is fitted by width and scrolled to the
   * top.
   */
  fitAll(): void
  /** Moves to the given viewport, which is clamped to the stage's extent if the stage scrolls. */
  show(view: Viewport, duration?: number): void
  /** The handler for React Flow's `onMoveEnd`. */
  onMoved(event: unknown, view: Viewport): void
}

/**
 * Keeps the stage fitted to the viewport until the user pans or zooms, and then preserves the
 * user's viewport.
 */
export function useSurfaceView(places: SurfacePlaces, room: Room, scrolls: boolean): SurfaceView {
  const { setViewport, getViewport } = useReactFlow()
  const [moved, setMoved] = useState(false)
  const { width, height, scale } = places
  const show = useCallback(
    (view: Viewport, duration?: number) => {
      const at = scrolls ? within(view, { width, height, scale }, room) : view
      void setViewport(at, duration === undefined ? undefined : { duration })
    },
    [width, height, scale, room, scrolls, setViewport],
  )
  const fitAll = useCallback(() => {
    show(fitted({ width, scale }, room))
    setMoved(false)
  }, [width, scale, room, show])
  const zoomBy = useCallback(
    (factor: number) => {
      const least = scrolls ? ZOOM_MIN_SCROLLED : ZOOM_MIN
      const before = getViewport()
      const zoom = Math.min(ZOOM_MAX, Math.max(least, before.zoom * factor))
      show(zoomed(before, zoom, room))
      setMoved(true)
    },
    [room, scrolls, getViewport, show],
  )
  useEffect(() => {
    const { x, y, zoom } = getViewport()
    if (!scrolls && !moved) fitAll()
    else if (scrolls) {
      const next = moved ? zoom : scale
      show({ x: moved ? x : 0, y: (y * next) / zoom, zoom: next })
    }
  }, [scrolls, moved, scale, getViewport, show, fitAll])
  const onMoved = useCallback(
    (event: unknown, view: Viewport) => {
      const { x, y, zoom } = fitted({ width, scale }, room)
      const isAside = Math.abs(view.x - x) >= 1 || (!scrolls && Math.abs(view.y - y) >= 1)
      if (event && (isAside || view.zoom !== zoom)) setMoved(true)
    },
    [width, scale, room, scrolls],
  )
  return { moved, zoomBy, fitAll, show, onMoved }
}

type Size = Pick<SurfacePlaces, 'width' | 'height' | 'scale'>

function fitted({ width, scale }: Omit<Size, 'height'>, room: Room): Viewport {
  return { x: Math.max(0, (room.width - width * scale) / 2), y: 0, zoom: scale }
}

/**
 * Returns the pannable extent of a scrolling stage, which is at least the area visible at the
 * initial zoom.
 */
export function extentOf({ width, height, scale }: Size, room: Room) {
  return {
    width: Math.max(width, room.width / scale),
    height: Math.max(height, room.height / scale),
  }
}

/** Returns the nearest viewport that shows nothing beyond the stage's edges. */
export function within({ x, y, zoom }: Viewport, size: Size, room: Room): Viewport {
  const extent = extentOf(size, room)
  const along = (start: number, length: number, seen: number) => {
    const spare = seen - length * zoom
    return spare > 0 ? spare / 2 : Math.min(0, Math.max(spare, start))
  }
  return { x: along(x, extent.width, room.width), y: along(y, extent.height, room.height), zoom }
}

/** Returns the viewport at a new zoom, anchored on the focused item or else on the center. */
function zoomed({ x, y, zoom: before }: Viewport, zoom: number, { width, height }: Room): Viewport {
  const at = zoomCenter(width, height)
  const part = zoom / before
  const dx = at.width > 0 ? into(at.x, at.width * part, width) : 0
  const dy = at.height > 0 ? into(at.y, at.height * part, height) : 0
  return { x: at.x - (at.x - x) * part + dx, y: at.y - (at.y - y) * part + dy, zoom }
}

/**
 * Returns the center (`x`, `y`) and size of the focused item, in screen pixels relative to the
 * stage. Without one, returns the viewport's center.
 */
function zoomCenter(width: number, height: number): Rect {
  const stage = document.querySelector('.stage')?.getBoundingClientRect()
  const focused = document.activeElement?.closest('.stage [data-subject]')?.getBoundingClientRect()
  if (!stage || !focused) return { x: width / 2, y: height / 2, width: 0, height: 0 }
  return {
    x: focused.left + focused.width / 2 - stage.left,
    y: focused.top + focused.height / 2 - stage.top,
    width: focused.width,
    height: focused.height,
  }
}

/**
 * Returns the offset along one axis that brings an item fully into view, or its start if it is too
 * large.
 */
function into(middle: number, size: number, room: number): number {
  const start = middle - size / 2
  const space = room - 2 * VIEW_EDGE
  if (size >= space) return VIEW_EDGE - start
  return Math.min(0, room - VIEW_EDGE - start - size) + Math.max(0, VIEW_EDGE - start)
}

type Span = readonly [start: number, end: number]

/**
 * Returns the offset that brings a span into view if it extends past one edge. 0 if it is in view
 * or extends past both.
 */
export function shiftInto([start, end]: Span, [from, to]: Span): number {
  if (end > to && start > from) return Math.max(to - VIEW_EDGE - end, from + VIEW_EDGE - start)
  return start < from && end < to ? Math.min(from + VIEW_EDGE - start, to - VIEW_EDGE - end) : 0
}
