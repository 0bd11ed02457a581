import type { Example } from '#teaching/lessons/examples/example'
import type { Page } from '../session/owners/page'
import { showManifest } from '../session/view/panel-order'
import { notify, openDialog } from '../session/view/ui-state'
import { type EditorAction, editorRequestsStore } from './requests'
import type { ClosedTab } from './tabs/closed-tabs'
import { findTab, TABS_MAX, tabsStore } from './tabs/tabs'

/** Opens the editor panel and queues an action, which runs as soon as the editor can start it. */
export function requestEditorAction(page: Page, action: EditorAction): void {
  showManifest(page)
  editorRequestsStore(page).getState().enqueue(action)
}

/** Shows the editor and focuses its text, unless that would replace a queued action such as Apply. */
export function focusEditor(page: Page): void {
  requestEditorAction(page, editorRequestsStore(page).getState().request ?? 'focus')
}

/** Opens a manifest in a new tab and focuses it. Returns false if the tab limit is reached. */
export function openInEditor(page: Page, name: string, yaml: string, hint?: string): boolean {
  showManifest(page)
  const opened = tabsStore(page).getState().open(name, yaml, hint)
  if (opened) focusEditor(page)
  else notifyTabLimit(page, name)
  return opened
}

export function notifyTabLimit(page: Page, name: string): void {
  notify(page, `${TABS_MAX} tabs are open. Close one of them, then open ${name}.`, 'bad')
}

/** Opens an empty tab and focuses it. */
export function openNewTab(page: Page): void {
  if (tabsStore(page).getState().open('untitled.yaml', '')) requestEditorAction(page, 'focus')
  else notifyTabLimit(page, 'a new one')
}

const NEW_CONTROLLER = `export const watches = { for: 'deployments' }

export async function reconcile({ namespace, name }, k8s) {
  const deployment = await k8s.get('deployments', name, { namespace })
  if (!deployment) return
  console.log(name, 'replicas:', deployment.spec.replicas)
}
`

export function openNewController(page: Page): void {
  openInEditor(page, 'untitled.js', NEW_CONTROLLER)
}

export function reopenTab(page: Page, closed: ClosedTab): void {
  focusEditor(page)
  if (!tabsStore(page).getState().reopen(closed)) notifyTabLimit(page, closed.tab.name)
}

export function openClosedTabs(page: Page): void {
  openDialog(page, 'closed-tabs')
}

export function openExampleTab(page: Page, { id, yaml, script, watch }: Example): boolean {
  const isOpen = openInEditor(page, `${id}.yaml`, yaml, watch)
  if (!isOpen || !script) return isOpen
  // Under a new name, the script would start a second controller for the same objects.
  const existing = findTab(page, `${id}.js`)
  if (existing && existing.text !== script) {
    tabsStore(page).getState().rename(existing.id, `my-${id}.js`)
    notify(page, `The example needs the name ${id}.js, so your tab was renamed.`)
  }
  return openInEditor(page, `${id}.js`, script, watch)
}

export function openUrlDialog(page: Page): void {
  openDialog(page, 'open-url')
}

export function openGallery(page: Page): void {
  openDialog(page, 'examples')
}
