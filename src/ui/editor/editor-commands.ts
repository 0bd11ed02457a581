import { usePresenter } from '../base/presenter-mode'
import { useUi } from '../session/ui-state'
import { useView } from '../session/view-settings'
import type { Example } from './examples/example'
import { type EditorAction, useEditorRequests } from './requests'
import { TABS_MAX, useTabs } from './tabs/tabs'

/** Opens the editor panel and leaves presenter mode, which shows only the stage. */
function showPanel(): void {
  useView.getState().set({ editorOpen: true })
  const presenter = usePresenter.getState()
  if (presenter.on) presenter.toggle()
}

/** Opens the editor panel and queues an action, which runs as soon as the editor has loaded. */
export function requestEditorAction(action: EditorAction): void {
  showPanel()
  useEditorRequests.getState().enqueue(action)
}

/** Opens a manifest in a new tab and activates it. Returns false if the tab limit is reached. */
export function openInEditor(name: string, yaml: string, hint?: string): boolean {
  showPanel()
  const opened = useTabs.getState().open(name, yaml, hint)
  if (!opened) {
    const text = `${TABS_MAX} tabs are open. Close one of them, then open ${name}.`
    useUi.getState().notify(text, 'bad')
  }
  return opened
}

export function openExampleTab({ id, yaml, watch }: Example): boolean {
  return openInEditor(`${id}.yaml`, yaml, watch)
}

export function openGallery(): void {
  showPanel()
  useEditorRequests.getState().setGallery(true)
}
