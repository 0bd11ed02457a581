import { Suspense, useCallback, useEffect, useState } from 'react'
import { lazyComponent } from '../base/lazy-component'
import { useActionDialog } from '../commands/dialog-state'
import {
  registerCallEditor,
  registerEditHandler,
  registerEditorTexts,
  registerLessonTabs,
  registerTextOpener,
} from '../commands/editor-registry'
import { registerAuthorTools } from '../commands/lesson-authoring'
import { guardWithHint } from '../commands/typing-hint'
import { useOpening } from '../editor/app/opening'
import { bindApplyShortcut } from '../editor/apply-shortcut'
import { fileTexts, showAwaited } from '../editor/awaited/awaited'
import { saveChartTabs, useCharts, watchCharts } from '../editor/chart/charts'
import { exampleActions } from '../editor/editor-actions'
import { openInEditor } from '../editor/editor-commands'
import { DropZone } from '../editor/files/drop-zone'
import type { NamedFile } from '../editor/files/open-files'
import { useOpenLinks } from '../editor/files/use-open-links'
import {
  closeStarter,
  provideFile,
  restoreStarter,
  showFile,
  withdrawFile,
} from '../editor/tabs/lesson-files'
import { usePalette } from '../palette/palette-state'
import { ActivityAnnouncer } from '../presenter/activity-announcer'
import { isRunLink } from '../runs/link'
import { supported, supports } from '../session/capabilities'
import { useDownloadPrompts } from '../session/downloads/prompts'
import { useIsEngineLoaded } from '../session/engine-loaded'
import { useLessonTab } from '../session/lesson-tab'
import { useSession } from '../session/session'
import { useUi } from '../session/ui-state'
import { useView } from '../session/view-settings'
import { openDroppedDump } from '../transfer/copy/dropped-dump'
import { TransferDialogs } from '../transfer/transfer-dialogs'
import { closeWelcome, postponeWelcome } from '../welcome/welcome-state'
import { allActions } from './actions'
import { type RunControls, RunOverlays } from './run-overlays'
import { openClassFiles } from './share/lesson-inputs'
import { bindShortcuts } from './shortcuts'

registerTextOpener(openInEditor)
registerEditorTexts({ ...fileTexts, saveChartTabs })
registerAuthorTools(async () => (await import('../lessons/test/author-tools')).authorTools)
registerCallEditor(async () => (await import('../editor/calls/call-editor')).callEditor)
registerEditHandler(showAwaited)
registerLessonTabs({ provideFile, withdrawFile, showFile, closeStarter, restoreStarter })

const DialogLayer = lazyComponent(() => import('./dialog-layer'))
const Palette = lazyComponent(() => import('../palette/palette'))
const OpenUrlDialog = lazyComponent(() => import('../editor/files/open-url-dialog'))
const OpeningDialog = lazyComponent(() => import('../editor/app/opening-dialog'))
const DownloadDialog = lazyComponent(() => import('../commands/dialogs/download-dialog'))

function typingHint(): string {
  const isExam = useLessonTab.getState().examView === 'screen'
  if (isExam) return 'To type a command, click in the terminal.'
  const shortcuts = useView.getState().singleKeys ? ' To use shortcuts, press Esc.' : ''
  return `To type a manifest, click in the editor.${shortcuts}`
}

interface Props {
  /** Undefined if the session has no runs. */
  readonly runs: RunControls | undefined
}

/** The menus, dialogs and other layers above the page. Loaded after the first paint. */
export default function Overlays({ runs }: Props) {
  const needsDialogs = useNeedsDialogs()
  const dialog = useUi((state) => state.dialog)
  const palette = usePalette((state) => state.open)
  const downloadPrompt = useDownloadPrompts((state) => state.prompts[0])
  const opening = useOpening((state) => state.opening)
  const session = useSession()
  const isExam = useLessonTab((state) => state.examView === 'screen')
  // Keyboard shortcuts are bound here, so that their actions' code loads after the first paint.
  useEffect(() => (isExam ? undefined : bindShortcuts(session)), [session, isExam])
  useEffect(() => guardWithHint(typingHint), [])
  useEffect(() => (isExam ? undefined : bindApplyShortcut()), [isExam])
  useEffect(() => (supports(session, 'terminal') ? watchCharts(session) : undefined), [session])
  useOpenLinks(postponeWelcome)
  useEffect(
    () =>
      useCharts.subscribe(({ latest }, old) => latest && latest !== old.latest && closeWelcome()),
    [],
  )
  const actions = useCallback(() => allActions(session), [session])
  const moreActions = useCallback(
    async () => supported(session, await exampleActions(session)),
    [session],
  )
  const openOtherFiles = useCallback(
    async (files: readonly NamedFile[], openInEditor: () => void) =>
      (supports(session, 'lessons') && (await openClassFiles(files))) ||
      (supports(session, 'runs') && openDroppedDump(files, openInEditor)),
    [session],
  )
  return (
    <>
      {runs && <RunOverlays {...runs} />}
      {!isExam && <ActivityAnnouncer />}
      <DropZone openOthers={openOtherFiles} />
      <Suspense>{needsDialogs && <DialogLayer runs={runs} />}</Suspense>
      {palette && (
        <Suspense>
          <Palette actions={actions} moreActions={moreActions} />
        </Suspense>
      )}
      <TransferDialogs onCopy={postponeWelcome} />
      <Suspense>{dialog === 'open-url' && <OpenUrlDialog />}</Suspense>
      <Suspense>{opening && !downloadPrompt && <OpeningDialog {...opening} />}</Suspense>
      <Suspense>
        {downloadPrompt && <DownloadDialog key={downloadPrompt.id} prompt={downloadPrompt} />}
      </Suspense>
    </>
  )
}

/** Whether the engine has loaded, or a menu, a dialog or a shared link was opened before that. */
function useNeedsDialogs(): boolean {
  const isEngineLoaded = useIsEngineLoaded()
  const isOpen = useUi(({ menu, dialog }) => Boolean(menu ?? dialog))
  const hasActionDialog = useActionDialog(({ dialog }) => Boolean(dialog))
  const [hadRunLink] = useState(() => isRunLink(location.hash))
  return isEngineLoaded || isOpen || hasActionDialog || hadRunLink
}
