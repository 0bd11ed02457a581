// Detects a double click or a double tap on a card. `dblclick` isn't enough: the first click opens
// the inspector, which moves or covers the card, so the second click may hit any element.
import { useEffect } from 'react'
import { distance } from '../../base/rect'
import { closeUpActions } from '../../commands/close-up-actions'
import { useSession } from '../../session/session'
import { type Subject, useUi } from '../../session/ui-state'

/** Browsers count a mouse's clicks in `detail`, but not all of them count taps. */
const DOUBLE_TAP_MS = 400
const DOUBLE_TAP_PIXELS = 24

/** The card that the latest click selected. Undefined if it selected none. */
let clickedCard: Subject | undefined

/** Selects a card from its click handler, so that a second click opens its close-up. */
export function selectByClick(card: Subject | undefined): void {
  clickedCard = card
  useUi.getState().select(card)
}

export function useDoubleClick(): void {
  const session = useSession()
  useEffect(() => {
    let lastTouch: PointerEvent | undefined
    let isDoubleTap = false
    const onPointerDown = (event: PointerEvent) => {
      isDoubleTap =
        lastTouch !== undefined &&
        event.timeStamp - lastTouch.timeStamp < DOUBLE_TAP_MS &&
        distance(event, lastTouch) < DOUBLE_TAP_PIXELS
      lastTouch = event.pointerType === 'touch' ? event : undefined
    }
    /** Keeps the second click from the element under the pointer, and returns the card's action. */
    const intercept = (event: MouseEvent) => {
      if (!clickedCard || !(event.detail === 2 || isDoubleTap)) return undefined
      const [action] = closeUpActions(session, clickedCard)
      if (!action) return undefined
      event.preventDefault()
      event.stopPropagation()
      return action
    }
    const onClick = (event: MouseEvent) => {
      intercept(event)?.run()
      clickedCard = undefined
    }
    addEventListener('pointerdown', onPointerDown, true)
    addEventListener('mousedown', intercept, true)
    addEventListener('click', onClick, true)
    return () => {
      removeEventListener('pointerdown', onPointerDown, true)
      removeEventListener('mousedown', intercept, true)
      removeEventListener('click', onClick, true)
    }
  }, [session])
}
