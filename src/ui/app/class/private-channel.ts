// The channel between the teacher's window that has the connection, and the private screens.
import type { Student } from '#teaching/live-class/state'
import type { TeacherView } from '#teaching/live-class/teacher-client'
import { teacherSecret } from '../../base/modes/class-secret'

/** How long a newly opened teacher's link waits for a window that already has the class. */
const REPLY_TIMEOUT_MS = 1500

export type RowAction = 'openCluster' | 'endHelp' | 'remove'

type Message =
  /** The view is undefined once that window has closed. */
  | { readonly type: 'view'; readonly view: TeacherView | undefined }
  | { readonly type: 'opened' | 'closed' }
  | { readonly type: 'action'; readonly action: RowAction; readonly student: Student }
  | { readonly type: 'done'; readonly error: string | undefined }

/** Returns the function that sends. The channel's name has the secret, so no other window gets it. */
export function openPrivateChannel(receive: (message: Message) => void, signal?: AbortSignal) {
  const channel = new BroadcastChannel(`kubarium.teacher.${teacherSecret()}`)
  channel.onmessage = ({ data }) => receive(data)
  signal?.addEventListener('abort', () => channel.close())
  return (message: Message) => void (signal?.aborted || channel.postMessage(message))
}

/** Whether another window of this browser has the class. */
export function isTaughtElsewhere(): Promise<boolean> {
  const signal = AbortSignal.timeout(REPLY_TIMEOUT_MS)
  return new Promise<boolean>((resolve) => {
    signal.onabort = () => resolve(false)
    openPrivateChannel(
      (reply) => reply.type === 'view' && resolve(!!reply.view),
      signal,
    )({ type: 'opened' })
  }).catch(() => false)
}
