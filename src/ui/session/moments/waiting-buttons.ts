import type { WaitingClient } from '#hosts/worker/waiting-client'

/** Returns a function that sets `aria-busy` on the button that was just pressed, until the engine is live. */
export function trackPressedButton(engine: WaitingClient): () => void {
  const marked = new Set<Element>()
  /** An action may load its code first, so a button counts as pressed until the next click or key. */
  let pressed: Element | null = null
  const onEvent = ({ type, target }: Event) => {
    pressed = type === 'click' && target instanceof Element ? target.closest('button') : null
  }
  const types = ['click', 'keydown']
  for (const type of types) addEventListener(type, onEvent, true)
  const finish = () => {
    for (const type of types) removeEventListener(type, onEvent, true)
    for (const button of marked) button.removeAttribute('aria-busy')
  }
  engine.whenLive.then(finish, finish)
  return () => {
    if (!pressed) return
    pressed.setAttribute('aria-busy', 'true')
    marked.add(pressed)
  }
}
