// What the stage's two overlays share: the outlines and arrows for the Explain panel, and those for an auto-pause.
import { useViewport } from '@xyflow/react'
import { useCallback, useRef } from 'react'
import type { SurfaceGeometry } from '../surface/surface-geometry'
import { useZoomLevel } from '../surface/zoom-level'
import { StageMeasure } from './measure'

/** The gap between an item and its outline, in pixels. */
export const GAP = 2
/** How far an arrow may leave the stage's layout, in pixels. */
export const OVERHANG = 4

/** Returns the props of the element that holds the marks, and a function that measures from it. */
export function useMarksFrame(geometry: SurfaceGeometry) {
  const { x, y, zoom } = useViewport()
  // The marks grow with the stage, but never shrink below their designed size.
  const marksZoom = Math.max(1, zoom)
  const scale = zoom / marksZoom
  const ref = useRef<HTMLDivElement>(null)
  const style = { transform: `translate(${x}px, ${y}px) scale(${marksZoom})` }
  // React detaches the element some time before it runs an effect's cleanup.
  const measure = useCallback(
    () => (ref.current ? new StageMeasure(ref.current, geometry, scale) : undefined),
    [geometry, scale],
  )
  const isOverview = useZoomLevel() === 'overview'
  return { frame: { ref, style, className: 'placed story-marks' }, measure, isOverview }
}

/** Returns the CSS that fills a running component's chip with color, so that it stands out on a projector. */
export function fillRule(id: string): string {
  const chip = `.stage .component[data-state="running"][data-subject="${CSS.escape(id)}"]`
  return `${chip} { z-index: 1; background: var(--accent); opacity: 1 }
    ${chip}, ${chip} * { color: var(--on-accent) }
    ${chip} > .component-dot { background: currentColor }
    .machine-body:has([data-subject="${CSS.escape(id)}"]) { --status-opacity: 0 }`
}
