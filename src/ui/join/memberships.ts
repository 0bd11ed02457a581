// The classes that this browser has joined, and its connection to one of them.

import { type Membership, parseMembership } from '../../class/membership'
import { RELAY_PATH } from '../../class/messages'
import { type Playground, StudentClient } from '../../class/student-client'
import { isPlainObject } from '../../std/plain-object'
import { classParameter } from '../base/class-mode'
import { readSetting, writeSetting } from '../base/saved-data'

/** The relay is beside the page, also behind a proxy with a path prefix. */
export function openRelaySocket(): WebSocket {
  return new WebSocket(new URL(RELAY_PATH, location.href).href.replace(/^http/, 'ws'))
}

export const playgroundUrl = (classId: string): string => `./?${classParameter}=${classId}`

function readMemberships(): readonly Membership[] {
  const stored = readSetting('memberships')
  return Object.values(isPlainObject(stored) ? stored : {}).flatMap(
    (value) => parseMembership(value) ?? [],
  )
}

export const findMembership = (matches: (one: Membership) => boolean): Membership | undefined =>
  readMemberships().find(matches)

/** Stores a membership, or removes it if `membership` is undefined. */
export function writeMembership(code: string, membership: Membership | undefined): void {
  const stored = readSetting('memberships')
  writeSetting('memberships', { ...(isPlainObject(stored) && stored), [code]: membership })
}

/** Connects until `signal` aborts. Of a student's tabs, the one that had the focus last is connected. */
export function connectStudent(
  membership: Membership,
  signal: AbortSignal,
  playground?: Playground,
): StudentClient {
  const save = (changed: Membership) => writeMembership(changed.code, changed)
  const client = new StudentClient({ openSocket: openRelaySocket, membership, save, playground })
  const takeOver = () => client.store.getState().status === 'replaced' && reconnect(client)
  client.connect()
  addEventListener('focus', takeOver, { signal })
  // The browser may keep a page that the user has left, together with its connection.
  addEventListener('pagehide', () => client.close(), { signal })
  addEventListener('pageshow', ({ persisted }) => persisted && reconnect(client), { signal })
  signal.addEventListener('abort', () => client.close())
  return client
}

/** Connects again, with the changes that another tab has stored. */
export function reconnect(client: StudentClient): void {
  const { key } = client.store.getState().membership
  client.connect(findMembership((stored) => stored.key === key))
}
