import { Button } from '../../base/controls/button'
import { DialogFrame } from '../../base/controls/dialog-frame'
import { usePage } from '../../session/owners/contexts'
import { lessonStore } from '../../session/teaching/open-lesson'
import { dialogStore, openDialog } from '../../session/view/ui-state'
import { closeDialog, lessonErrorStore } from './homework-dialog'
import { LinkDialog } from './link-dialog'
import { ResultsDialog } from './results-dialog'
import { SaveResultDialog } from './save-result-dialog'

export default function HomeworkDialogs() {
  const dialog = dialogStore.use((state) => state.dialog)
  const open = lessonStore.use((state) => state.open)
  if (dialog === 'results') return <ResultsDialog />
  if (dialog === 'lesson-error') return <ErrorDialog />
  if (!open) return null
  return dialog === 'lesson-link' ? <LinkDialog open={open} /> : <SaveResultDialog open={open} />
}

function ErrorDialog() {
  const page = usePage()
  const { title, message } = lessonErrorStore.use()
  return (
    <DialogFrame title={title} onClose={() => closeDialog(page)}>
      <div className="grid justify-items-start gap-4 text-sm" data-testid="lesson-error">
        <p className="wrap-anywhere">{message}</p>
        <Button onClick={() => openDialog(page, 'learn')}>Show all lessons</Button>
      </div>
    </DialogFrame>
  )
}
