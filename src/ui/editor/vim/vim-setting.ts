import type { editor } from 'monaco-editor/editor'
import type { Page } from '../../session/owners/page'
import { viewStore } from '../../session/view/view-settings'

/** Gives an editor Vim's keys whenever that setting is on. Their code loads on first use. */
export function followVimSetting(
  page: Page,
  monacoEditor: editor.IStandaloneCodeEditor,
  statusBar: HTMLElement,
): void {
  let isDisposed = false
  let detach: (() => void) | undefined
  const isWanted = () => viewStore(page).getState().vimKeys && !isDisposed
  async function update(): Promise<void> {
    if (!isWanted()) {
      detach?.()
      detach = undefined
      return
    }
    const module = await import('./vim-keys')
    if (isWanted()) detach ??= module.attachVimKeys(page, monacoEditor, statusBar)
  }
  const unsubscribe = viewStore(page).subscribe(({ vimKeys }, before) => {
    if (vimKeys !== before.vimKeys) void update()
  })
  monacoEditor.onDidDispose(() => {
    isDisposed = true
    unsubscribe()
    void update()
  })
  void update()
}
