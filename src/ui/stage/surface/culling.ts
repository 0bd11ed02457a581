import { type ReactFlowState, useStore } from '@xyflow/react'
import { useCallback } from 'react'
import type { Rect } from '../../base/rect'
import { useRoving } from './roving-focus'
import type { SurfaceGeometry } from './surface-geometry'

/** Items within this many screen pixels of the viewport are rendered in advance. */
const OVERSCAN = 400
/**
 * The viewport's position is rounded to this many pixels, so that scrolling re-renders only
 * occasionally.
 */
const STEP = 200

export type IsNear = (rect: Rect) => boolean

/**
 * Returns a predicate for viewport culling. It is true for a rectangle that is near the viewport or
 * touches the focused item.
 */
export function useIsNear(geometry: SurfaceGeometry): IsNear {
  const area = useStore(renderedArea, sameRect)
  const focused = useRoving((state) => geometry.rects().get(state.at))
  return useCallback(
    (rect) => touches(rect, area) || (focused !== undefined && touches(rect, focused)),
    [area, focused],
  )
}

function renderedArea({ transform: [x, y, zoom], width, height }: ReactFlowState): Rect {
  const left = Math.floor(-x / STEP) * STEP
  const top = Math.floor(-y / STEP) * STEP
  return {
    x: (left - OVERSCAN) / zoom,
    y: (top - OVERSCAN) / zoom,
    width: (width + STEP + 2 * OVERSCAN) / zoom,
    height: (height + STEP + 2 * OVERSCAN) / zoom,
  }
}

export function sameRect(a: Rect, b: Rect): boolean {
  return a.x === b.x && a.y === b.y && a.width === b.width && a.height === b.height
}

function touches(a: Rect, b: Rect): boolean {
  return (
    a.x <= b.x + b.width && b.x <= a.x + a.width && a.y <= b.y + b.height && b.y <= a.y + a.height
  )
}
