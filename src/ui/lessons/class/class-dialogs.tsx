import { DialogFrame } from '../../base/dialog-frame'
import { usePage } from '../../session/owners/contexts'
import { openDialog, useUi } from '../../session/view/ui-state'
import { useLesson } from '../open-lesson'
import { closeDialog, useClassError } from './class-dialog'
import { LinkDialog } from './link-dialog'
import { ResultsDialog } from './results-dialog'
import { SaveResultDialog } from './save-result-dialog'

export default function ClassDialogs() {
  const dialog = useUi((state) => state.dialog)
  const open = useLesson((state) => state.open)
  if (dialog === 'results') return <ResultsDialog />
  if (dialog === 'lesson-error') return <ErrorDialog />
  if (!open) return null
  return dialog === 'lesson-link' ? <LinkDialog open={open} /> : <SaveResultDialog open={open} />
}

function ErrorDialog() {
  const page = usePage()
  const { title, message } = useClassError()
  return (
    <DialogFrame title={title} onClose={() => closeDialog(page)}>
      <div className="grid justify-items-start gap-4 text-sm" data-testid="class-error">
        <p className="wrap-anywhere">{message}</p>
        <button type="button" className="btn" onClick={() => openDialog(page, 'learn')}>
          Show all lessons
        </button>
      </div>
    </DialogFrame>
  )
}
