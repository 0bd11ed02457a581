import { openOverlays } from '../../base/controls/open-overlays'
import { requestEditorAction } from '../../editor/editor-commands'
import type { OpenOthers } from '../../editor/files/open-chosen'
import { editorRequestsStore } from '../../editor/requests'
import { openDroppedDump } from '../../import-export/copy/dropped-dump'
import { supports } from '../../session/capabilities'
import type { Page } from '../../session/owners/page'
import { perPage } from '../../session/owners/stores'
import { notify } from '../../session/view/ui-state'
import { inputQueueStore, type QueuedInput } from '../../session/work/input-queue'
import { openClassFiles } from '../share/lesson-inputs'

/** Delivers a page's queued inputs and all later ones, each after the previous one has finished. */
export const startInputDelivery = perPage((page) => {
  const queue = inputQueueStore(page)
  let previous = Promise.resolve()
  const drain = () => {
    const inputs = queue.getState()
    if (inputs.length === 0) return
    queue.setState([], true)
    // The previous input may be waiting in a dialog, which a dropped file answers or replaces.
    if (openOverlays.getState() > 0) previous = Promise.resolve()
    for (const input of inputs) {
      previous = previous
        .then(() => deliver(page, input))
        .catch((error) => notify(page, `Couldn't open what you pasted or dropped. ${error}`, 'bad'))
    }
  }
  drain()
  return queue.subscribe(drain)
})

async function deliver(page: Page, input: QueuedInput): Promise<void> {
  if (input === 'apply') return requestEditorAction(page, 'apply')
  await waitForQueuedApply(page)
  if ('text' in input)
    return (await import('../../editor/files/open-pasted')).openPasted(page, input.text)
  const openOthers: OpenOthers = async (files, openInEditor) =>
    (supports(page.shown, 'lessons') && (await openClassFiles(page, files))) ||
    (supports(page.shown, 'runs') && openDroppedDump(page, files, openInEditor))
  return (await import('../../editor/files/open-chosen')).openDrop(page.shown, input, openOthers)
}

/** An Apply that waits for the engine uses the active tab, so no other tab may open before it starts. */
async function waitForQueuedApply(page: Page): Promise<void> {
  const requests = editorRequestsStore(page)
  if (requests.getState().request !== 'apply') return
  await new Promise((resolve) => {
    const stop = requests.subscribe(({ request }) => request !== 'apply' && resolve(stop()))
  })
}
