import { useReactFlow } from '@xyflow/react'
import { type RefObject, useEffect } from 'react'
import { type SurfaceView, shiftInto } from './viewport'

/**
 * Pans the stage so that a newly focused item is visible. Also undoes the browser's own
 * scroll-into-view, which would scroll containers that must stay in place.
 */
export function useBringIntoView(
  frame: RefObject<HTMLElement | null>,
  show: SurfaceView['show'],
): void {
  const { getViewport } = useReactFlow()
  useEffect(() => {
    const element = frame.current
    if (!element) return
    const onFocus = ({ target }: FocusEvent) => {
      if (!(target instanceof Element) || !target.closest('[data-subject]')) return
      for (let at = target.parentElement; at && at !== element; at = at.parentElement) {
        at.scrollTo(0, 0)
      }
      const stage = element.getBoundingClientRect()
      const box = target.getBoundingClientRect()
      const dx = shiftInto([box.left, box.right], [stage.left, stage.right])
      const dy = shiftInto([box.top, box.bottom], [stage.top, stage.bottom])
      if (dx === 0 && dy === 0) return
      const { x, y, zoom } = getViewport()
      show({ x: x + dx, y: y + dy, zoom })
    }
    element.addEventListener('focusin', onFocus)
    return () => element.removeEventListener('focusin', onFocus)
  }, [frame, show, getViewport])
}
