import { type ReactFlowState, useStore } from '@xyflow/react'
import { useCallback } from 'react'
import type { Rect } from '../../base/rect'
import type { SurfacePlaces } from './places'
import { useRoving } from './roving-focus'

/** Items within this many screen pixels of the viewport are rendered in advance. */
const AHEAD = 400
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
export function useIsNear(places: SurfacePlaces): IsNear {
  const seen = useStore(seenPart, sameRect)
  const kept = useRoving((state) => places.rects().get(state.at))
  return useCallback(
    (rect) => touches(rect, seen) || (kept !== undefined && touches(rect, kept)),
    [seen, kept],
  )
}

function seenPart({ transform: [x, y, zoom], width, height }: ReactFlowState): Rect {
  const left = Math.floor(-x / STEP) * STEP
  const top = Math.floor(-y / STEP) * STEP
  return {
    x: (left - AHEAD) / zoom,
    y: (top - AHEAD) / zoom,
    width: (width + STEP + 2 * AHEAD) / zoom,
    height: (height + STEP + 2 * AHEAD) / zoom,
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
