import { Suspense, useCallback, useEffect, useState } from 'react'
import { lazyComponent } from '../base/loading/lazy-component'
import { actionDialogStore } from '../commands/dialog-state'
import { typingGuardOf } from '../commands/keys'
import { openingStore } from '../editor/app/opening'
import { bindApplyShortcut } from '../editor/apply-shortcut'
import { watchCharts } from '../editor/chart/charts'
import { exampleActions } from '../editor/editor-actions'
import { DropZone } from '../editor/files/drop-zone'
import { useOpenLinks } from '../editor/files/use-open-links'
import { TransferDialogs } from '../import-export/transfer-dialogs'
import { ActivityAnnouncer } from '../narrator/activity-announcer'
import { paletteStore } from '../palette/palette-state'
import { isRunLink } from '../runs/link'
import { supported, supports } from '../session/capabilities'
import { downloadPromptsStore } from '../session/downloads/prompts'
import { useAreLayersDue } from '../session/engine/engine-loaded'
import { loadScheduleOf } from '../session/engine/load-schedule'
import { usePage, useSession } from '../session/owners/contexts'
import { lessonTabStore } from '../session/teaching/lesson-tab'
import { dialogStore, uiStore } from '../session/view/ui-state'
import { addMenuStore } from '../session/work/add-menu'
import { allActions } from './actions'
import { captureInput } from './input/capture-input'
import { startInputDelivery } from './input/deliver-input'
import { RunOverlays } from './run-overlays'
import { bindShortcuts } from './shortcuts'

const DialogLayer = lazyComponent(() => import('./dialog-layer'))
const Palette = lazyComponent(() => import('../palette/palette'))
const Gallery = lazyComponent(() => import('../editor/examples/gallery'))
const OpenUrlDialog = lazyComponent(() => import('../editor/files/open-url-dialog'))
const ClosedTabsDialog = lazyComponent(() => import('../editor/tabs/closed-tabs-dialog'))
const AddMenu = lazyComponent(() => import('../editor/add/add-menu'))
const OpeningDialog = lazyComponent(() => import('../editor/app/opening-dialog'))
const WhatIfDialog = lazyComponent(() => import('../what-if/what-if-dialog'))
const DownloadDialog = lazyComponent(() => import('../commands/dialogs/download-dialog'))

/** The menus, dialogs and other layers above the page. Loaded after the first paint. */
export default function Overlays() {
  const page = usePage()
  const needsDialogs = useNeedsDialogs()
  const dialog = dialogStore.use((state) => state.dialog)
  const palette = paletteStore.use((state) => state.open)
  const downloadPrompt = downloadPromptsStore.use((state) => state.prompts[0])
  const opening = openingStore.use((state) => state.opening)
  const addRequest = addMenuStore.use((state) => state.request)
  const session = useSession()
  const isExam = lessonTabStore.use((state) => state.examView === 'screen')
  // Keyboard shortcuts are bound here, so that their actions' code loads after the first paint.
  useEffect(() => (isExam ? undefined : bindShortcuts(session)), [session, isExam])
  useEffect(() => void typingGuardOf(page), [])
  useEffect(() => (isExam ? undefined : bindApplyShortcut(page)), [isExam])
  const unbindEarlyKeys = captureInput(page)
  useEffect(unbindEarlyKeys, [unbindEarlyKeys])
  useEffect(() => void startInputDelivery(page), [])
  useEffect(() => (supports(session, 'terminal') ? watchCharts(session) : undefined), [session])
  useOpenLinks()
  const actions = useCallback(() => allActions(session), [session])
  const moreActions = useCallback(async () => {
    const additions = import('../editor/add/palette-actions').then((m) =>
      m.additionActions(session),
    )
    return supported(session, [...(await exampleActions(session)), ...(await additions)])
  }, [session])
  return (
    <>
      {supports(session, 'runs') && <RunOverlays />}
      {!isExam && <ActivityAnnouncer />}
      <DropZone />
      <Suspense>{needsDialogs && <DialogLayer />}</Suspense>
      {palette && (
        <Suspense>
          <Palette actions={actions} moreActions={moreActions} />
        </Suspense>
      )}
      <TransferDialogs />
      <Suspense>{dialog === 'examples' && <Gallery />}</Suspense>
      <Suspense>{dialog === 'open-url' && <OpenUrlDialog />}</Suspense>
      <Suspense>{addRequest && <AddMenu request={addRequest} />}</Suspense>
      <Suspense>{dialog === 'closed-tabs' && <ClosedTabsDialog />}</Suspense>
      <Suspense>{dialog === 'what-if' && <WhatIfDialog />}</Suspense>
      <Suspense>{opening && !downloadPrompt && <OpeningDialog {...opening} />}</Suspense>
      <Suspense>
        {downloadPrompt && <DownloadDialog key={downloadPrompt.id} prompt={downloadPrompt} />}
      </Suspense>
    </>
  )
}

/** Whether the layers are due, or a menu, a dialog or a shared link was opened before that. */
function useNeedsDialogs(): boolean {
  const page = usePage()
  const isDue = useAreLayersDue()
  const hasMenu = uiStore.use(({ menu }) => Boolean(menu))
  const isOpen = dialogStore.use(({ dialog }) => Boolean(dialog)) || hasMenu
  const hasActionDialog = actionDialogStore.use(({ dialog }) => Boolean(dialog))
  const [hadRunLink] = useState(() => isRunLink(location.hash))
  const isInUse = isOpen || hasActionDialog
  useEffect(() => {
    if (isInUse) loadScheduleOf(page).hurry('layers')
  }, [isInUse])
  return isDue || isInUse || hadRunLink
}
