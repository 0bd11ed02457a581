// Opens pasted manifests in tabs, and the app of a pasted repository's URL.

import { composeAdvice, isComposeText } from '#engine/import-export/app/compose'
import { repairPasted } from '#manifest/parse/pasted'
import { notifyDone } from '../../commands/undo-history'
import type { Page } from '../../session/owners/page'
import { showManifest } from '../../session/view/panel-order'
import { notify } from '../../session/view/ui-state'
import { notifyTabLimit } from '../editor-commands'
import { activeTab, isEdited, tabsStore } from '../tabs/tabs'
import { fileNameOf } from '../text/pasted-name'
import { parseRepositoryUrl } from './github'
import { FILE_BYTES_MAX } from './limits'

/** Returns why a text can't be opened as a manifest. Undefined if it can. */
export function pasteRefusal(text: string): string | undefined {
  if (text.length > FILE_BYTES_MAX) return 'The pasted text is too large. The limit is 2 MB.'
  if (isComposeText(text)) return `The pasted text is a Docker Compose file. ${composeAdvice}`
  const isManifest = /\bapiVersion"?:/.test(text) && /\bkind"?:/.test(text)
  return isManifest ? undefined : "The pasted text isn't a manifest. It needs apiVersion and kind."
}

/** Opens a manifest in a new tab, and applies nothing. The focus stays, so that Ctrl+Z closes the tab. */
export async function openPasted(page: Page, pasted: string): Promise<void> {
  const repository = parseRepositoryUrl(pasted)
  if (repository) return (await import('./open-repository')).openRepository(page.shown, repository)
  const refusal = pasteRefusal(pasted)
  if (refusal) return notify(page, refusal, 'bad')
  const { text, repairs } = repairPasted(pasted)
  const requested = fileNameOf(text) ?? 'pasted.yaml'
  const before = tabsStore(page).getState()
  if (!before.open(requested, text)) return notifyTabLimit(page, requested)
  showManifest(page)
  const { id, name } = activeTab(tabsStore(page).getState())
  if (before.tabs.some((tab) => tab.id === id)) return notify(page, `${name} is already open.`)
  const undo = async () => {
    const { tabs, close, show } = tabsStore(page).getState()
    const tab = tabs.find((one) => one.id === id)
    if (tab && isEdited(tab)) return notify(page, `You have edited ${tab.name}, so it stays open.`)
    if (tabs.some((one) => one.id === before.active)) show(before.active)
    close(id)
    notify(page, `Closed ${name}.`)
  }
  notifyDone(page.shown, {
    isEdit: true,
    text: `${repairs.length > 0 ? 'Cleaned up and opened' : 'Opened'} ${name}. It isn't applied yet.`,
    undo: { undoes: `close ${name}`, undo },
  })
}
