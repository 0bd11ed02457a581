import { isFinal, type LinkStatus } from '../../../class/link'
import { Button } from '../../base/button'
import { usePage } from '../../session/owners/contexts'
import { exitClass, teacherOf, useTeacher } from './teacher'

const PROBLEMS: { readonly [status in LinkStatus]?: string } = {
  offline: "Can't reach the class. Check that kubarium class is running. Reconnecting…",
  version: 'Kubarium was updated. Reload the page to continue the class.',
  credentials: "This link belongs to another class. Open the teacher's link from the terminal.",
  replaced: 'The class is open in another tab.',
  malformed: "The class didn't accept a message. Reconnecting…",
}

/** Says why the teacher isn't connected. Renders nothing while all is well. */
export function ConnectionBar() {
  const page = usePage()
  const status = useTeacher((view) => view.status)
  const problem = PROBLEMS[status]
  if (!problem) return null
  return (
    <p role="status" className="class-note enlarged tone-amber" data-testid="class-status">
      <span className="flex-1">{problem}</span>
      {status === 'version' && <Button onClick={() => location.reload()}>Reload</Button>}
      {status === 'replaced' && (
        <Button onClick={() => teacherOf(page).connect()}>Use this tab</Button>
      )}
      {(isFinal(status) || status === 'offline') && (
        <Button onClick={() => exitClass(page)}>Exit class</Button>
      )}
    </p>
  )
}
