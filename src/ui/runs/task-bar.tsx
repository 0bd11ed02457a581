import { Target } from 'lucide-react'
import { Button } from '../base/controls/button'
import { CloseButton } from '../base/controls/close-button'
import { usePage } from '../session/owners/contexts'
import { taskStore } from '../session/runs/task'

/** Shows the task or note of the link or file that the run came from, until the user hides it. */
export function TaskBar() {
  const page = usePage()
  const { note, action } = taskStore.use()
  if (note === '') return null
  return (
    <section
      aria-label="Task"
      data-testid="task"
      className="flex shrink-0 items-center gap-2.5 border-b border-line bg-accent-soft px-3 py-1.5 text-accent"
    >
      <Target size={16} aria-hidden className="shrink-0" />
      <p className="enlarged max-h-24 flex-1 overflow-auto font-medium whitespace-pre-line">
        {note}
      </p>
      {action && <Button onClick={action.run}>{action.label}</Button>}
      <CloseButton label="Hide task" onClick={() => taskStore(page.run).setState({ note: '' })} />
    </section>
  )
}
