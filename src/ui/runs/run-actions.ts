import { inGroup, type PageAction } from '../commands/action'
import { goBackBefore, goBackStep } from '../commands/go-back'
import { undoHistoryStore } from '../commands/undo-history'
import type { Session } from '../session/owners/session'
import { notify, openDialog } from '../session/view/ui-state'
import { saveRun } from './save-run'

/** The page actions that apply to the whole run: go back, compare, save, share and open. */
export function runActions(session: Session): readonly PageAction[] {
  const { page } = session
  const isRewind = page.run.isRewind
  const { past, actions } = undoHistoryStore(session).getState()
  const disabledReason =
    actions.length > 0 ? 'You can undo your last action' : 'Nothing to go back to'
  return inGroup('Cluster', [
    {
      id: 'go-back',
      label: 'Go back 30 s',
      keys: 'b',
      binding: 'b',
      run: () => goBackStep(session),
    },
    {
      id: 'go-back-before',
      label: 'Go back to before your last action',
      help: "Go back to before an action that you can't undo",
      keys: 'Shift + B',
      binding: 'Shift+B',
      disabled: past ? undefined : disabledReason,
      run: () => (past ? goBackBefore(session, past.before) : notify(page, disabledReason)),
    },
    {
      id: 'compare',
      label: 'Compare with the present',
      disabled: isRewind ? undefined : 'Go back first',
      run: () => openDialog(page, 'compare'),
    },
    { id: 'save-run', label: 'Save this run…', run: () => saveRun(session) },
    { id: 'share', label: 'Copy link to this cluster…', run: () => openDialog(page, 'share') },
    { id: 'runs', label: 'Open a run…', run: () => openDialog(page, 'runs') },
  ])
}
