// A long press is a touch screen's right click and hover. Safari on an iPad sends no `contextmenu`
// for it, so the page detects it in every browser.
import { distance } from '../rect'

const LONG_PRESS_MS = 450
/** How far a finger may move before the press counts as a drag. */
const MOVEMENT_MAX_PX = 10
/** These have a long press of their own, to select and paste text or to open a link. */
const EXCLUDED_SELECTOR = 'input, textarea, select, a[href], .monaco-editor, .xterm'

/**
 * Sends `contextmenu` to an element that the user touches and holds. If no handler opens a menu,
 * calls `showTip`, which returns whether it showed one. After either, lifting the finger is no click.
 */
export function onLongPress(showTip: (target: Element) => boolean, signal: AbortSignal): void {
  /** The touch that may still become a long press. */
  let pending: PointerEvent | undefined
  let isHandled = false
  let timer: ReturnType<typeof setTimeout> | undefined
  const cancel = () => {
    clearTimeout(timer)
    pending = undefined
  }
  const fire = () => {
    const { target, clientX, clientY, pointerId, pointerType } = pending!
    cancel()
    if (!(target instanceof Element)) return
    const init = { bubbles: true, cancelable: true, clientX, clientY, pointerId, pointerType }
    isHandled = !target.dispatchEvent(new MouseEvent('contextmenu', init)) || showTip(target)
    // Ends the press of a table's row, and the drag of the timeline.
    if (isHandled) target.dispatchEvent(new PointerEvent('pointercancel', init))
  }
  const on = <T extends keyof WindowEventMap>(
    type: T,
    listener: (event: WindowEventMap[T]) => void,
  ) => addEventListener(type, listener, { capture: true, passive: false, signal })
  on('pointerdown', (event) => {
    cancel()
    isHandled = false
    const isExcluded = event.target instanceof Element && event.target.closest(EXCLUDED_SELECTOR)
    if (!/touch|pen/.test(event.pointerType) || !event.isPrimary || isExcluded) return
    pending = event
    timer = setTimeout(fire, LONG_PRESS_MS)
  })
  on('pointermove', (event) => pending && distance(event, pending) > MOVEMENT_MAX_PX && cancel())
  on('pointerup', cancel)
  on('pointercancel', cancel)
  // Android and Windows send their own `contextmenu`, which may come before or after the timer.
  on('contextmenu', (event) => {
    if (pending) fire()
    if (!isHandled) return
    event.preventDefault()
    event.stopPropagation()
  })
  on('touchend', (event) => isHandled && event.cancelable && event.preventDefault())
  on('keydown', () => {
    isHandled = false
  })
  signal.addEventListener('abort', cancel)
}
