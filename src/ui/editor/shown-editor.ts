import { pageStore } from '../base/stores'
import { showManifest } from '../session/panel-order'
import { useTabs } from './tabs/tabs'
import type { TextEditor } from './text/text-editor'

/** The text editor and the id of the tab that it shows. Undefined while it isn't loaded. */
export const useShownEditor = pageStore<{
  readonly shown?: { readonly editor: TextEditor; readonly tab: string } | undefined
}>(() => ({}))

/** Opens the editor at a tab, and waits for its text. Undefined if the user shows another tab first. */
export function editorAt(tab: string): Promise<TextEditor | undefined> {
  showManifest()
  useTabs.getState().show(tab)
  return new Promise((resolve) => {
    const check = () => {
      const { shown } = useShownEditor.getState()
      if (shown?.tab !== useTabs.getState().active) return
      unsubscribe()
      resolve(shown.tab === tab ? shown.editor : undefined)
    }
    const unsubscribe = useShownEditor.subscribe(check)
    check()
  })
}
