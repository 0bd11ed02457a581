import { ActionMenu } from '../commands/action-menu'
import { ActionDialogs } from '../commands/dialogs/dialogs'
import { NounTips } from '../marks/noun-tips'
import { RunsDialog } from '../runs/runs-dialog'
import { supports } from '../session/capabilities'
import { usePage, useRun, useSession } from '../session/owners/contexts'
import type { RunStart } from '../session/runs/run-start'
import { restartRun, switchRun } from '../session/runs/switch-run'
import { dialogStore, uiStore } from '../session/view/ui-state'
import { SetUpDialog } from '../setup/set-up-dialog'
import { applySharedPage } from './apply-shared-page'
import { KeysDialog } from './keys-dialog'
import { SettingsDialog } from './settings-dialog'
import { ShareDialog } from './share/share-dialog'
import { SharedDialog } from './share/shared-dialog'

/** The tooltips, the context menu and the common dialogs. They all need React Aria, which is large. */
export default function DialogLayer() {
  const menu = uiStore.use((state) => state.menu)
  const dialog = dialogStore.use((state) => state.dialog)
  const session = useSession()
  return (
    <>
      {supports(session, 'runs') && <RunDialogs />}
      <NounTips />
      {menu && <ActionMenu key={`${menu.subject?.key} ${menu.x} ${menu.y}`} menu={menu} />}
      <ActionDialogs onReset={() => restartRun(session.page.run, session.spec)} />
      {dialog === 'keys' && <KeysDialog />}
      {dialog === 'settings' && <SettingsDialog />}
    </>
  )
}

function RunDialogs() {
  const page = usePage()
  const run = useRun((run) => run)
  const dialog = dialogStore.use((state) => state.dialog)
  const onSwitchRun = (next: RunStart) => switchRun(run, applySharedPage(page, next))
  return (
    <>
      {dialog === 'set-up' && <SetUpDialog onNewCluster={(spec) => restartRun(run, spec)} />}
      {dialog === 'runs' && <RunsDialog current={run.start.id} onSwitchRun={onSwitchRun} />}
      {dialog === 'share' && <ShareDialog />}
      <SharedDialog onSwitchRun={onSwitchRun} />
    </>
  )
}
