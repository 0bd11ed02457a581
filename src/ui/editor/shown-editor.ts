import type { Page } from '../session/owners/page'
import { pageStore } from '../session/owners/stores'
import { waitFor } from '../session/sources/wait-for'
import { showManifest } from '../session/view/panel-order'
import { tabsStore } from './tabs/tabs'
import type { TextEditor } from './text/text-editor'

/** The text editor and the id of the tab that it shows. Undefined while the panel is closed. */
export const shownEditorStore = pageStore<{
  readonly shown?: { readonly editor: TextEditor; readonly tab: string } | undefined
}>(() => ({}))

/** The editor, which changes when Monaco takes over. */
export const useShownEditor = (): TextEditor | undefined =>
  shownEditorStore.use((state) => state.shown?.editor)

/** Opens the editor at a tab, and waits for its text. Undefined if the user shows another tab first. */
export async function editorAt(page: Page, tab: string): Promise<TextEditor | undefined> {
  showManifest(page)
  tabsStore(page).getState().show(tab)
  const store = shownEditorStore(page)
  const shown = await waitFor([store], () => {
    const { shown } = store.getState()
    return shown?.tab === tabsStore(page).getState().active && shown
  })
  return shown?.tab === tab ? shown.editor : undefined
}
