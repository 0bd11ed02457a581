import './swap-session.css'
import { flushSync } from 'react-dom'
import { usePanelOrder } from '../session/panel-order'

/**
 * Runs `update`, which remounts the page with another session. A view transition keeps the picture of the
 * old stage until the new one has mounted, and the keyboard focus moves to the same control.
 */
export async function swapSession(update: () => void): Promise<void> {
  const render = () => {
    const restoreFocus = saveFocus()
    const panels = usePanelOrder.getState()
    flushSync(() => {
      update()
      // Restoring the selection or the terminal has raised its panel, perhaps above Follow.
      usePanelOrder.setState(panels)
    })
    restoreFocus()
  }
  // The caller may be an effect, in which React can't flush.
  if (!document.startViewTransition) return Promise.resolve().then(render)
  const transition = document.startViewTransition(render)
  // The browser skips the animation in a hidden tab, or when the next swap begins.
  transition.ready.catch(() => {})
  await transition.updateCallbackDone
}

/** Returns a function that focuses the remounted copy of the control that has the focus now. */
function saveFocus(): () => void {
  const focused = document.activeElement
  const testId = focused instanceof HTMLElement && focused.dataset.testid
  if (!testId) return () => {}
  const controls = () => [...document.querySelectorAll<HTMLElement>(`[data-testid="${testId}"]`)]
  const index = controls().indexOf(focused)
  return () => controls()[index]?.focus()
}
