import { useReactFlow } from '@xyflow/react'
import { type RefObject, useEffect } from 'react'
import { isShortcutAllowed } from '../../base/input/shortcut-handler'
import type { Rect } from '../../base/rect'
import { usePage } from '../../session/owners/contexts'
import type { PaintedStage } from './painted-stage'
import { focusTarget, rovingStore } from './roving-focus'
import {
  type ArrowDirection,
  type FrameSize,
  neighbor,
  type SurfaceGeometry,
} from './surface-geometry'
import { type SurfaceView, shiftInto } from './viewport'

const DIRECTIONS: { readonly [key: string]: ArrowDirection } = {
  ArrowLeft: 'left',
  ArrowRight: 'right',
  ArrowUp: 'up',
  ArrowDown: 'down',
}

interface ArrowKeysOptions {
  /** The element that contains everything on the stage. */
  readonly frame: RefObject<HTMLElement | null>
  readonly painted?: RefObject<PaintedStage | null>
  readonly geometry: SurfaceGeometry
  readonly frameSize: FrameSize
  readonly show: SurfaceView['show']
}

/**
 * The number of frames to wait for an item that was just panned into view to be mounted, so that it
 * can be focused.
 */
const FOCUS_RETRIES = 60

/**
 * Moves focus between stage items with the arrow keys. If focus is outside the stage, and not in a
 * text field or a widget that uses arrow keys, the first press moves it to the stage.
 */
export function useArrowKeys({
  frame,
  painted,
  geometry,
  frameSize,
  show,
}: ArrowKeysOptions): void {
  const page = usePage()
  const { getViewport } = useReactFlow()
  useEffect(() => {
    let attempt = 0
    const panIntoView = (rect: Rect) => {
      const { x, y, zoom } = getViewport()
      const [left, top] = [rect.x * zoom + x, rect.y * zoom + y]
      const dx = shiftInto([left, left + rect.width * zoom], [0, frameSize.width])
      const dy = shiftInto([top, top + rect.height * zoom], [0, frameSize.height])
      if (dx !== 0 || dy !== 0) show({ x: x + dx, y: y + dy, zoom })
    }
    const focus = (id: string, retries: number) => {
      const item = frame.current?.querySelector<HTMLElement>(`[data-subject="${CSS.escape(id)}"]`)
      if (item) item.focus({ preventScroll: true })
      else if (retries > 0) attempt = requestAnimationFrame(() => focus(id, retries - 1))
    }
    const onKeyDown = (event: KeyboardEvent) => {
      const direction = DIRECTIONS[event.key]
      const { target } = event
      if (!direction || !isShortcutAllowed(event) || event.ctrlKey || event.metaKey || event.altKey)
        return
      const isOnStage = target instanceof Element && frame.current?.contains(target)
      if (!isOnStage && handlesArrowKey(target, direction)) return
      event.preventDefault()
      const overview = painted?.current?.isShown ? painted.current : undefined
      const rects = overview?.rects() ?? geometry.rects()
      const has = (id: string) => rects.has(id)
      const from = [idOf(target), focusTarget(rovingStore(page.run).getState(), has)].find(has)
      const next =
        isOnStage && from !== undefined
          ? neighbor(rects, from, direction)
          : (from ?? rects.keys().next().value)
      if (next === undefined) return
      cancelAnimationFrame(attempt)
      panIntoView(rects.get(next)!)
      if (overview) overview.focus(next)
      else focus(next, FOCUS_RETRIES)
    }
    addEventListener('keydown', onKeyDown)
    return () => {
      removeEventListener('keydown', onKeyDown)
      cancelAnimationFrame(attempt)
    }
  }, [frame, painted, geometry, frameSize, show, getViewport])
}

function idOf(target: EventTarget | null): string {
  const item = target instanceof Element ? target.closest('[data-subject]') : null
  return item?.getAttribute('data-subject') ?? ''
}

const ARROW_KEY_WIDGETS =
  '[role="tablist"], [role="slider"], [role="separator"], [role="listbox"], [role="radiogroup"], [role="grid"], [role="treegrid"], [role="tree"]'

/** Returns whether the target already uses the arrow key, to navigate within a widget or to scroll. */
function handlesArrowKey(target: EventTarget | null, direction: ArrowDirection): boolean {
  if (!(target instanceof Element)) return false
  if (target.closest(ARROW_KEY_WIDGETS)) return true
  // If no element has focus, the browser scrolls the area that was clicked last, so check that
  // area.
  const clicked = target === document.body ? getSelection()?.anchorNode?.parentElement : target
  const isVertical = direction === 'up' || direction === 'down'
  for (let at = clicked; at && at !== document.body; at = at.parentElement) {
    const { overflowX, overflowY } = getComputedStyle(at)
    const scrolls = isVertical
      ? at.scrollHeight > at.clientHeight && /auto|scroll/.test(overflowY)
      : at.scrollWidth > at.clientWidth && /auto|scroll/.test(overflowX)
    if (scrolls) return true
  }
  return false
}
