import { useReactFlow } from '@xyflow/react'
import { useCallback, useEffect, useRef } from 'react'
import { centre, type Rect } from '../../base/rect'
import type { Subject } from '../../session/subject'
import { prefersReducedMotion } from './reduced-motion'
import { type FrameSize, type SurfaceGeometry, subjectId } from './surface-geometry'
import type { SurfaceView } from './viewport'
import { zoomLevelOf } from './zoom-level'

/** The lowest zoom at which the stage's text is comfortably readable. */
const ZOOM_READABLE = 1
const EDGE = 24
const ANIMATION_MS = 260

interface RevealOptions {
  readonly geometry: SurfaceGeometry
  readonly frameSize: FrameSize
  readonly show: SurfaceView['show']
  /** Expands the collapsed group that contains a subject. Returns whether the subject will appear. */
  expandTo?(subject: Subject): boolean
}

/**
 * Returns a function that pans and zooms until a subject is visible and readable. The viewport
 * stays unchanged if it already is.
 */
export function useReveal({
  geometry,
  frameSize,
  show,
  expandTo,
}: RevealOptions): (subject: Subject) => void {
  const { getViewport } = useReactFlow()
  const pending = useRef<Subject>(undefined)
  const animating = useRef({ id: '', until: 0 })
  const panTo = useCallback(
    (subject: Subject, rect: Rect) => {
      const id = subjectId(subject)
      if (animating.current.id === id && performance.now() < animating.current.until) return
      const { x, y, zoom } = getViewport()
      const { width, height } = frameSize
      const left = rect.x * zoom + x
      const top = rect.y * zoom + y
      const right = left + rect.width * zoom
      const bottom = top + rect.height * zoom
      const isVisible =
        left >= EDGE && top >= EDGE && right <= width - EDGE && bottom <= height - EDGE
      const legible =
        zoomLevelOf(zoom, undefined) !== 'overview' ||
        subject.kind === 'wire' ||
        subject.kind === 'deployment'
      if (isVisible && legible && zoom >= Math.min(ZOOM_READABLE, geometry.scale)) return
      const next = legible ? zoom : ZOOM_READABLE
      const middle = centre(rect)
      const duration = prefersReducedMotion() ? 0 : ANIMATION_MS
      animating.current = { id, until: performance.now() + duration }
      show(
        { x: width / 2 - middle.x * next, y: height / 2 - middle.y * next, zoom: next },
        duration,
      )
    },
    [geometry.scale, frameSize, getViewport, show],
  )
  useEffect(() => {
    const rect = pending.current && geometry.rectOf(pending.current)
    if (!pending.current || !rect) return
    panTo(pending.current, rect)
    pending.current = undefined
  }, [geometry, panTo])
  return useCallback(
    (subject: Subject) => {
      const rect = geometry.rectOf(subject)
      if (rect) panTo(subject, rect)
      else if (expandTo?.(subject)) pending.current = subject
    },
    [geometry, panTo, expandTo],
  )
}
