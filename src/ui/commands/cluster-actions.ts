import { inGroup, type PageAction } from './action'
import { openConnectionTest } from './connection-test'
import { emptyForm } from './describe-image'
import { useActionDialog } from './dialog-state'
import { latestUndoable, undoLatest } from './undo-history'

/** The page actions that apply to the whole cluster. */
export function clusterActions(): readonly PageAction[] {
  const { setDialog } = useActionDialog.getState()
  const latest = latestUndoable()
  return inGroup('Cluster', [
    {
      id: 'undo',
      label: latest ? `Undo: ${latest.undoes}` : 'Undo',
      help: 'Undo your last action',
      keys: 'Ctrl/Cmd + Z',
      binding: '$mod+KeyZ',
      disabled: latest ? undefined : 'Nothing to undo',
      run: undoLatest,
    },
    {
      id: 'reset',
      label: 'Reset cluster…',
      keys: 'r',
      binding: 'r',
      run: () => setDialog({ kind: 'reset' }),
    },
    {
      id: 'test-connection',
      label: 'Test a connection…',
      keys: 'c',
      binding: 'c',
      run: () => openConnectionTest(),
    },
    { id: 'add-worker', label: 'Add worker…', run: () => setDialog({ kind: 'add-worker' }) },
    {
      id: 'describe-image',
      label: 'Describe an image…',
      run: () => setDialog({ kind: 'describe-image', form: emptyForm }),
    },
  ])
}
