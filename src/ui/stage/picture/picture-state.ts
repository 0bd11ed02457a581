import { type ReactFlowInstance, useReactFlow } from '@xyflow/react'
import { type RefObject, useEffect } from 'react'
import { usePage } from '../../session/owners/contexts'
import { pageStore } from '../../session/owners/stores'
import type { SurfaceGeometry } from '../surface/surface-geometry'

/** Picture pixels per screen pixel. */
export const PICTURE_RATIO = 2

export interface PictureSubject extends Pick<SurfaceGeometry, 'width' | 'height' | 'scale'> {
  readonly element: HTMLElement
  readonly flow: ReactFlowInstance
}

interface PictureState {
  /** Undefined while no stage is mounted. */
  readonly subject?: PictureSubject
}

export const pictureStore = pageStore<PictureState>(() => ({}))

/** Registers a surface as the one that Save as picture captures. */
export function usePictureSubject(
  surface: RefObject<HTMLElement | null>,
  { width, height, scale }: SurfaceGeometry,
): void {
  const page = usePage()
  const flow = useReactFlow()
  useEffect(() => {
    if (!surface.current) return
    pictureStore(page).setState({
      subject: { element: surface.current, flow, width, height, scale },
    })
    return () => pictureStore(page).setState({ subject: undefined })
  }, [surface, flow, width, height, scale])
}

/** Returns the canvas pixels per screen pixel at which the stage paints. */
export function canvasRatio(canvas: Element): number {
  return canvas.closest('[data-capturing]') ? PICTURE_RATIO : Math.min(2, devicePixelRatio || 1)
}
