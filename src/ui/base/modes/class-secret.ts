// The secret that makes a tab the teacher's page of `kubarium class`.
import { teacherFragmentPrefix } from '#teaching/live-class/teacher-link'
import { storageKey } from '../saved-data'
import { sessionItems } from '../session-items'
import { trimLink } from '../sharing/trim-link'
import { studentScope } from './class-mode'

/** The secret from the link, for a browser that blocks `sessionStorage`. */
let linkedSecret: string | undefined
/** The secret that was read last, for the seconds until an erased one is stored again. */
let storedSecret: string | undefined

/** Moves the secret from the address bar to the tab's storage. False if the URL has none. */
export function takeTeacherSecret(): boolean {
  const { hash, pathname, search } = location
  if (!hash.startsWith(teacherFragmentPrefix)) return false
  history.replaceState(history.state, '', pathname + search)
  linkedSecret = trimLink(hash).slice(teacherFragmentPrefix.length)
  try {
    sessionItems.setItem(storageKey('teacher'), linkedSecret)
  } catch {
    // After a reload, the teacher has to open the link again.
  }
  return true
}

/** Undefined unless this tab has opened a teacher's link. */
export function teacherSecret(): string | undefined {
  if (studentScope) return undefined
  try {
    storedSecret = sessionItems.getItem(storageKey('teacher')) ?? storedSecret
  } catch {
    // Storage is blocked, so only a link gives the secret.
  }
  return linkedSecret ?? storedSecret
}
