import { TipLayer } from '../base/tip-layer'
import { ActionMenu } from '../commands/action-menu'
import { ActionDialogs } from '../commands/dialogs/dialogs'
import { RunsDialog } from '../runs/runs-dialog'
import type { RunStart } from '../session/runs/tab-run'
import { useSession } from '../session/session'
import { useUi } from '../session/ui-state'
import { SetUpDialog } from '../setup/set-up-dialog'
import { applySharedPage } from './apply-shared-page'
import { KeysDialog } from './keys-dialog'
import type { RunControls } from './run-overlays'
import { SettingsDialog } from './settings-dialog'
import { ShareDialog } from './share/share-dialog'
import { SharedDialog } from './share/shared-dialog'

interface Props {
  /** Undefined if the session has no runs. */
  readonly runs: RunControls | undefined
}

/** The tooltips, the context menu and the common dialogs. They all need React Aria, which is large. */
export default function DialogLayer({ runs }: Props) {
  const menu = useUi((state) => state.menu)
  const dialog = useUi((state) => state.dialog)
  const session = useSession()
  return (
    <>
      {runs && <RunDialogs {...runs} />}
      <TipLayer />
      {menu && <ActionMenu key={`${menu.subject?.key} ${menu.x} ${menu.y}`} menu={menu} />}
      <ActionDialogs onReset={() => runs?.restart(session.spec)} />
      {dialog === 'keys' && <KeysDialog />}
      {dialog === 'settings' && <SettingsDialog />}
    </>
  )
}

function RunDialogs({ id, restart, switchRun }: RunControls) {
  const dialog = useUi((state) => state.dialog)
  const onSwitchRun = (next: RunStart) => switchRun(applySharedPage(next))
  return (
    <>
      {dialog === 'set-up' && <SetUpDialog onNewCluster={restart} />}
      {dialog === 'runs' && <RunsDialog current={id} onSwitchRun={onSwitchRun} />}
      {dialog === 'share' && <ShareDialog />}
      <SharedDialog onSwitchRun={onSwitchRun} />
    </>
  )
}
