import { useReactFlow } from '@xyflow/react'
import { useCallback, useEffect, useRef } from 'react'
import { centre, type Rect } from '../../base/rect'
import type { Subject } from '../../session/ui-state'
import { type Room, type SurfacePlaces, subjectId } from './places'
import type { SurfaceView } from './viewport'
import { levelOf } from './zoom-level'

/** The lowest zoom at which the stage's text is comfortably readable. */
const ZOOM_READABLE = 1
const EDGE = 24
const TRAVEL_MS = 260

interface Parts {
  readonly places: SurfacePlaces
  readonly room: Room
  readonly show: SurfaceView['show']
  /**
   * Expands the collapsed group that contains a subject. Returns whether the subject will appear.
   */
  bringOut?(subject: Subject): boolean
}

/**
 * Returns a function that pans and zooms until a subject is visible and readable. The viewport
 * stays unchanged if it already is.
 */
export function useReveal({ places, room, show, bringOut }: Parts): (subject: Subject) => void {
  const { getViewport } = useReactFlow()
  const awaited = useRef<Subject>(undefined)
  const onWay = useRef({ id: '', until: 0 })
  const go = useCallback(
    (subject: Subject, rect: Rect) => {
      const id = subjectId(subject)
      if (onWay.current.id === id && performance.now() < onWay.current.until) return
      const { x, y, zoom } = getViewport()
      const { width, height } = room
      const left = rect.x * zoom + x
      const top = rect.y * zoom + y
      const right = left + rect.width * zoom
      const bottom = top + rect.height * zoom
      const seen = left >= EDGE && top >= EDGE && right <= width - EDGE && bottom <= height - EDGE
      const legible =
        levelOf(zoom, undefined) !== 'overview' ||
        subject.kind === 'wire' ||
        subject.kind === 'deployment'
      if (seen && legible && zoom >= Math.min(ZOOM_READABLE, places.scale)) return
      const next = legible ? zoom : ZOOM_READABLE
      const middle = centre(rect)
      const duration = travelMs()
      onWay.current = { id, until: performance.now() + duration }
      show(
        { x: width / 2 - middle.x * next, y: height / 2 - middle.y * next, zoom: next },
        duration,
      )
    },
    [places.scale, room, getViewport, show],
  )
  useEffect(() => {
    const rect = awaited.current && rectOf(places, awaited.current)
    if (!awaited.current || !rect) return
    go(awaited.current, rect)
    awaited.current = undefined
  }, [places, go])
  return useCallback(
    (subject: Subject) => {
      const rect = rectOf(places, subject)
      if (rect) go(subject, rect)
      else if (bringOut?.(subject)) awaited.current = subject
    },
    [places, go, bringOut],
  )
}

function rectOf(places: SurfacePlaces, subject: Subject): Rect | undefined {
  return places.rectOf ? places.rectOf(subject) : places.rects().get(subjectId(subject))
}

function travelMs(): number {
  return matchMedia('(prefers-reduced-motion: reduce)').matches ? 0 : TRAVEL_MS
}
