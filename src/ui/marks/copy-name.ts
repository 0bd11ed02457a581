import { copyText } from '../base/sharing/clipboard'
import type { Page } from '../session/owners/page'
import { notify } from '../session/view/ui-state'

/** Copies an object's whole name, which kubectl needs. The quotes keep it whole in the notice. */
export async function copyName(page: Page, name: string): Promise<void> {
  notify(page, (await copyText(name)) ? `Copied “${name}”.` : `The whole name is “${name}”.`)
}
