import { bindKeys, shortcutHandler } from '../commands/keys'
import { paletteStore } from '../palette/palette-state'
import type { Page } from '../session/owners/page'
import type { Session } from '../session/owners/session'
import { pageActions } from './actions'
import { trackEscape } from './escape'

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
  const escapes = trackEscape(session)
  const unbind = bindKeys(page, {
    ...Object.fromEntries(bound),
    '$mod+KeyK': (event) => togglePalette(page, event),
    Escape: shortcutHandler(page, escapes.closeLast),
  })
  // Monaco would take the key as the start of a chord.
  const beforeMonaco = (event: KeyboardEvent) => {
    if (!(event.target instanceof Element && event.target.closest('.monaco-editor'))) return
    event.stopPropagation()
    togglePalette(page, event)
  }
  const unbindEarly = bindKeys(page, { '$mod+KeyK': beforeMonaco }, { capture: true })
  return () => {
    escapes.stop()
    unbindEarly()
    unbind()
  }
}

/** Toggles the command palette wherever the focus is, even while the user types. */
function togglePalette(page: Page, event: KeyboardEvent): void {
  event.preventDefault()
  paletteStore(page).getState().toggle()
}
