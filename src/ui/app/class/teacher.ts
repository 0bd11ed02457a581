// Connects the teacher's page to the relay.
import { useStore } from 'zustand'
import { parseJson } from '#teaching/live-class/messages'
import type { Room } from '#teaching/live-class/room'
import { TeacherClient, type TeacherView } from '#teaching/live-class/teacher-client'
import { teacherSecret } from '../../base/modes/class-secret'
import { storageKey } from '../../base/saved-data'
import { sessionItems } from '../../base/session-items'
import { openRelaySocket } from '../../join/memberships'
import { usePage } from '../../session/owners/contexts'
import type { Page } from '../../session/owners/page'
import { perHome } from '../../session/owners/stores'
import { openWorkOf } from '../../session/runs/open-work'
import { exampleStore } from '../../session/teaching/open-example'
import { keepRecord } from './record/keep-record'
import { teachingStore } from './teaching'

const roomKey = (classId: string): string => storageKey('room') + classId

/** Undefined if the room isn't stored, or the browser blocks storage. */
function loadRoom(classId: string): unknown {
  try {
    return parseJson(localStorage.getItem(roomKey(classId)) ?? '')
  } catch {
    return undefined
  }
}

function saveRoom(classId: string, room: Room): void {
  try {
    localStorage.setItem(roomKey(classId), JSON.stringify(room))
  } catch {
    // The room in memory is newer than a stored one. The page reports failing storage itself.
    forgetRoom(classId)
  }
}

function forgetRoom(classId: string): void {
  try {
    localStorage.removeItem(roomKey(classId))
  } catch {
    // Storage is blocked, so it has no room.
  }
}

/** Offers the latest destination to the class. An example is on offer only while the teacher is in it. */
function syncDestination(page: Page, client: TeacherClient): void {
  const sync = () => {
    const { brought, broughtExample } = teachingStore(page).getState()
    const { destination, text = '' } = broughtExample ?? brought ?? {}
    if (destination !== client.store.getState().board.destination) client.bring(destination, text)
  }
  teachingStore(page).subscribe(sync)
  exampleStore(page).subscribe(({ shown, opening }, before) => {
    // After a reload, the same example opens again.
    const hasLeft = before.shown ? shown?.page !== before.shown.page : !shown && !opening
    if (hasLeft) teachingStore(page).setState({ broughtExample: undefined })
  })
  sync()
}

export const teacherOf = perHome((page) => {
  const secret = teacherSecret() ?? ''
  const client = new TeacherClient({ openSocket: openRelaySocket, secret, loadRoom, saveRoom })
  const { asked, own } = teachingStore(page).getState()
  client.setBoard({ poll: (own ?? asked)?.poll })
  syncDestination(page, client)
  client.connect()
  void keepRecord(page, client)
  openWorkOf(page).add((isErased) => {
    const { info, room } = client.store.getState()
    if (isErased && info) saveRoom(info.classId, room)
    return true
  })
  page.onClose(() => client.close())
  return client
})

export function useTeacher<T>(select: (view: TeacherView) => T): T {
  return useStore(teacherOf(usePage()).store, select)
}

/** Ends the meeting, and makes the tab an ordinary one. The room and the record stay stored. */
export function exitClass(page: Page): void {
  teacherOf(page).exit()
  try {
    for (const name of ['teacher', 'teaching'] as const) sessionItems.removeItem(storageKey(name))
  } finally {
    location.reload()
  }
}
