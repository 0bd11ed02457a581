import type { WaitingClient } from '../../../hosts/engine/waiting-client'

/** Sets `aria-busy` on each button whose input waits for the engine, until the engine has it. */
export function markWaitingButtons(engine: WaitingClient): void {
  const marked = new Set<Element>()
  /** An action may load its code first, so a button counts as pressed until the next click or key. */
  let pressed: Element | null = null
  const onEvent = ({ type, target }: Event) => {
    pressed = type === 'click' && target instanceof Element ? target.closest('button') : null
  }
  const types = ['click', 'keydown']
  for (const type of types) addEventListener(type, onEvent, true)
  engine.onInput = () => {
    if (!pressed) return
    pressed.setAttribute('aria-busy', 'true')
    marked.add(pressed)
  }
  const finish = () => {
    engine.onInput = undefined
    for (const type of types) removeEventListener(type, onEvent, true)
    for (const button of marked) button.removeAttribute('aria-busy')
  }
  engine.whenLive.then(finish, finish)
}
