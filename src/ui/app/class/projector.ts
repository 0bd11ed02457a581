// What the window with the connection does for the private screen.
import { isFinal } from '#teaching/live-class/link'
import type { Student } from '#teaching/live-class/state'
import { privateScreenQuery, teacherFragmentPrefix } from '#teaching/live-class/teacher-link'
import { teacherSecret } from '../../base/modes/class-secret'
import type { Page } from '../../session/owners/page'
import { homeStore } from '../../session/owners/stores'
import { openPrivateChannel, type RowAction } from './private-channel'
import { openStudentCluster } from './student-cluster'
import { teacherOf } from './teacher'
import { teachingStore } from './teaching'

export const privateScreenStore = homeStore(() => ({ isOpen: false }))

export function openPrivateScreen(): void {
  const url = `./${privateScreenQuery}${teacherFragmentPrefix}${teacherSecret()}`
  window.open(url, '_blank', 'noopener,width=1100,height=750')
}

/** Returns an error for the teacher. Undefined on success. */
export async function actOnStudent(
  page: Page,
  { action, student }: { readonly action: RowAction; readonly student: Student },
  signal = page.ended,
): Promise<string | undefined> {
  const client = teacherOf(page)
  if (action === 'openCluster') return openStudentCluster(page, student, signal)
  if (action === 'endHelp') client.endHelp(student.id)
  else client.setPolicy({ removed: [...client.store.getState().room.removed, student.id] })
  return undefined
}

export function servePrivateScreen(page: Page): void {
  const { store } = teacherOf(page)
  const hasClass = () => !isFinal(store.getState().status)
  const sendView = () => send({ type: 'view', view: hasClass() ? store.getState() : undefined })
  const send = openPrivateChannel(async (message) => {
    if (message.type === 'closed') privateScreenStore(page).setState({ isOpen: false })
    if (!hasClass()) return
    if (message.type === 'action') send({ type: 'done', error: await actOnStudent(page, message) })
    if (message.type !== 'opened') return
    privateScreenStore(page).setState({ isOpen: true })
    teachingStore(page).setState({ showsNames: false })
    sendView()
  }, page.ended)
  store.subscribe(sendView)
  sendView()
  const leave = () => hasClass() && send({ type: 'view', view: undefined })
  addEventListener('pagehide', leave, { signal: page.ended })
}
