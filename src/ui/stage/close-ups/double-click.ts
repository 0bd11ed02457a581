// Detects a double click or a double tap on a card. `dblclick` isn't enough: the first click opens
// the inspector, which moves or covers the card, so the second click may hit any element.
import { useEffect } from 'react'
import { distance } from '../../base/rect'
import { closeUpActions } from '../../commands/close-up-actions'
import { useSession } from '../../session/owners/contexts'
import type { Page } from '../../session/owners/page'
import { perPage } from '../../session/owners/stores'
import type { Subject } from '../../session/subject'
import { select } from '../../session/view/ui-state'

/** Browsers count a mouse's clicks in `detail`, but not all of them count taps. */
const DOUBLE_TAP_MS = 400
const DOUBLE_TAP_PIXELS = 24

/** The card that the latest click selected. Undefined if it selected none. */
const lastClickOf = perPage<{ card?: Subject | undefined }>(() => ({}))

/** Selects a card from its click handler, so that a second click opens its close-up. */
export function selectByClick(page: Page, card: Subject | undefined): void {
  lastClickOf(page).card = card
  select(page, card)
}

export function useDoubleClick(): void {
  const session = useSession()
  useEffect(() => {
    const lastClick = lastClickOf(session.page)
    let lastTouch: PointerEvent | undefined
    let isDoubleTap = false
    const onPointerDown = (event: PointerEvent) => {
      isDoubleTap =
        lastTouch !== undefined &&
        event.timeStamp - lastTouch.timeStamp < DOUBLE_TAP_MS &&
        distance(event, lastTouch) < DOUBLE_TAP_PIXELS
      lastTouch = event.pointerType === 'touch' ? event : undefined
    }
    /** Stops a second click from reaching the element under the pointer, and returns the card's close-up action. */
    const intercept = (event: MouseEvent) => {
      if (!lastClick.card || !(event.detail === 2 || isDoubleTap)) return undefined
      const [action] = closeUpActions(session, lastClick.card)
      if (!action) return undefined
      event.preventDefault()
      event.stopPropagation()
      return action
    }
    const onClick = (event: MouseEvent) => {
      intercept(event)?.run()
      lastClick.card = undefined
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
