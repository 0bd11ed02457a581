import { useStore } from 'zustand'
import { isFinal, type LinkStatus } from '#teaching/live-class/link'
import type { StudentClient } from '#teaching/live-class/student-client'
import { Button } from '../base/controls/button'
import { reconnect } from './memberships'

const PROBLEMS: { readonly [status in LinkStatus]?: string } = {
  offline: "Can't reach the class. Reconnecting…",
  version: 'Kubarium was updated. Reload the page to rejoin the class.',
  credentials: "This class isn't running. Ask your teacher for today's link.",
  guessing: 'Too many wrong codes came from your network. Retrying…',
  closed: 'The class is closed to newcomers. Ask your teacher to open it.',
  removed: 'Your teacher removed you from the class.',
  full: 'The class is full. Retrying…',
  replaced: 'The class is open in another tab.',
  malformed: "The class didn't accept a message. Reconnecting…",
  flood: 'This page sent too many messages. Reconnecting…',
}

/** Why the student isn't connected, and what to do. Undefined while all is well. */
export function useClassProblem(client: StudentClient) {
  const status = useStore(client.store, (view) => view.status)
  const text = PROBLEMS[status]
  if (!text) return undefined
  if (status === 'version')
    return { text, action: { label: 'Reload', run: () => location.reload() } }
  const label = status === 'replaced' ? 'Use this tab' : 'Retry'
  return { text, action: isFinal(status) ? { label, run: () => reconnect(client) } : undefined }
}

export function ClassStatus({ client }: { readonly client: StudentClient }) {
  const { text, action } = useClassProblem(client) ?? {}
  if (!text) return null
  return (
    <p role="status" className="class-note tone-amber" data-testid="class-status">
      {text}
      {action && <Button onClick={action.run}>{action.label}</Button>}
    </p>
  )
}
