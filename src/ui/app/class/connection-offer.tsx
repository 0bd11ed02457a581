import { isFinal, type LinkStatus } from '#teaching/live-class/link'
import { Button } from '../../base/controls/button'
import { MessageRow } from '../../narrator/message-row'
import { usePage } from '../../session/owners/contexts'
import { type NarratorMessage, Offer } from '../../session/view/offer'
import { exitClass, teacherOf, useTeacher } from './teacher'

const PROBLEMS: { readonly [status in LinkStatus]?: string } = {
  offline: "Can't reach the class. Check that its command is still running. Reconnecting…",
  version: 'Kubarium was updated. Reload the page to continue the class.',
  credentials: "This link belongs to another class. Open the teacher's link from the terminal.",
  replaced: 'The class is open in another tab.',
  malformed: "The class didn't accept a message. Reconnecting…",
}

/** Says why the teacher isn't connected: in the narrator, or in the class's dialog, which covers it. */
export function ConnectionOffer({ isInDialog = false }) {
  const page = usePage()
  const status = useTeacher((view) => view.status)
  const problem = PROBLEMS[status]
  if (!problem) return null
  const exit = { label: 'Exit class', run: () => exitClass(page) }
  const actions: { readonly [status in LinkStatus]?: NarratorMessage['action'] } = {
    version: { label: 'Reload', run: () => location.reload() },
    replaced: { label: 'Use this tab', run: () => teacherOf(page).connect() },
    credentials: exit,
    offline: exit,
  }
  const action = actions[status]
  const content = <Button onClick={exit.run}>{exit.label}</Button>
  const rows = isFinal(status) && action !== exit ? { count: 1, content } : undefined
  const message: NarratorMessage = {
    id: 'class-status',
    rank: 'task',
    tone: 'warn',
    text: problem,
    action,
    rows,
  }
  if (!isInDialog) return <Offer {...message} />
  return (
    <ul aria-live="polite" className="rounded-lg bg-amber-soft">
      <MessageRow message={message} />
    </ul>
  )
}
