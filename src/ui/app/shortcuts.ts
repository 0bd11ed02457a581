import { cancelFastForward } from '../clock/fast-forward'
import { fastForwardStore } from '../commands/clock'
import { closeConnectionTest } from '../commands/connection-test'
import { bindKeys, shortcutHandler } from '../commands/keys'
import { paletteStore } from '../palette/palette-state'
import type { Page } from '../session/owners/page'
import type { Session } from '../session/owners/session'
import { directionStore, openCloseUp } from '../session/view/direction-state'
import { presenterStore } from '../session/view/presenter-mode'
import { select, uiStore } from '../session/view/ui-state'
import { connectionTestStore } from '../session/work/connection-test'
import { pageActions } from './actions'

/** The groups whose actions only change what the page shows, so their keys take effect at once. */
const VIEW_GROUPS = ['View', 'Stage']

/** Binds every page action to its keyboard shortcut. Returns the function that unbinds them. */
export function bindShortcuts(session: Session): () => void {
  const { page } = session
  const run = (id: string) => () => {
    const action = pageActions(session).find((pageAction) => pageAction.id === id)
    // Run the shortcut's action even if it is disabled, since it may show why it is unavailable.
    action?.run()
  }
  const bound = pageActions(session).flatMap(({ id, group, binding = [] }) => {
    const handler = shortcutHandler(page, run(id), { isDelayed: !VIEW_GROUPS.includes(group) })
    return [binding].flat().map((key) => [key, handler] as const)
  })
  return bindKeys(page, {
    ...Object.fromEntries(bound),
    '$mod+KeyK': (event) => togglePalette(page, event),
    Escape: shortcutHandler(page, () => handleEscape(session)),
  })
}

/** Toggles the command palette wherever the focus is, even while the user types. */
function togglePalette(page: Page, event: KeyboardEvent): void {
  event.preventDefault()
  paletteStore(page).getState().toggle()
}

/**
 * Each Esc ends one thing, in this order: a fast-forward, the inspector, the connection test,
 * the close-up, presenter mode.
 */
function handleEscape(session: Session): void {
  const { page } = session
  if (fastForwardStore(session).getState().active) cancelFastForward(session)
  else if (uiStore(page.run).getState().selection !== undefined) select(page, undefined)
  else if (connectionTestStore(session).getState().isOpen) closeConnectionTest(session)
  else if (directionStore(page).getState().shown.open) openCloseUp(page, undefined)
  else if (presenterStore(page).getState().on) presenterStore(page).getState().toggle()
}
