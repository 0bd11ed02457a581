// A student's connection to the class.

import { CODE_LENGTH, randomCode } from '#teaching/live-class/code'
import type { StudentMembership } from '#teaching/live-class/membership'
import { RELAY_PATH } from '#teaching/live-class/messages'
import { type ClusterPage, StudentClient } from '#teaching/live-class/student-client'
import { findMembership, scopeOf, writeMembership } from '../base/modes/class-members'
import { readSetting, writeSetting } from '../base/saved-data'

const newBrowserId = randomCode(CODE_LENGTH)

/** The relay is beside the page, also behind a proxy with a path prefix. */
export function openRelaySocket(): WebSocket {
  return new WebSocket(new URL(RELAY_PATH, location.href).href.replace(/^http/, 'ws'))
}

/** Connects until `signal` aborts. Of a student's tabs, the one that had the focus last is connected. */
export function connectStudent(
  membership: StudentMembership,
  signal: AbortSignal,
  playground?: ClusterPage,
): StudentClient {
  const browser = readSetting('browser') || newBrowserId
  writeSetting('browser', browser)
  const client = new StudentClient({
    openSocket: openRelaySocket,
    membership,
    browser,
    save: writeMembership,
    playground,
  })
  const takeOver = () => client.store.getState().status === 'replaced' && reconnect(client)
  // Once the student has left, or another has come, the reloaded page asks who is there.
  const checkStudent = () => {
    if (readSetting('student') === scopeOf(membership)) return
    client.close()
    location.reload()
  }
  client.connect()
  addEventListener('storage', checkStudent, { signal })
  addEventListener('focus', takeOver, { signal })
  // The browser may keep a page that the user has left, together with its connection.
  addEventListener('pagehide', () => client.close(), { signal })
  addEventListener('pageshow', ({ persisted }) => persisted && reconnect(client), { signal })
  addEventListener('pageshow', ({ persisted }) => persisted && checkStudent(), { signal })
  signal.addEventListener('abort', () => client.close())
  return client
}

/** Connects again, with the changes that another tab has stored. */
export function reconnect(client: StudentClient): void {
  client.connect(findMembership(scopeOf(client.store.getState().membership)))
}
