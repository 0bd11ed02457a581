// The secret that makes a tab the teacher's page of `kubarium class`.
import { teacherFragmentPrefix } from '../../../class/teacher-link'
import { storageKey } from '../saved-data'
import { trimLink } from '../sharing/trim-link'
import { studentScope } from './class-mode'

/** The secret from the link, for a browser that blocks `sessionStorage`. */
let linkedSecret: string | undefined

/** Moves the secret from the address bar to the tab's storage. False if the URL has none. */
export function takeTeacherSecret(): boolean {
  const { hash, pathname, search } = location
  if (!hash.startsWith(teacherFragmentPrefix)) return false
  history.replaceState(history.state, '', pathname + search)
  linkedSecret = trimLink(hash).slice(teacherFragmentPrefix.length)
  try {
    sessionStorage.setItem(storageKey('teacher'), linkedSecret)
  } catch {
    // After a reload, the teacher has to open the link again.
  }
  return true
}

/** Undefined unless this tab has opened a teacher's link. */
export function teacherSecret(): string | undefined {
  if (studentScope) return undefined
  try {
    return linkedSecret ?? sessionStorage.getItem(storageKey('teacher')) ?? undefined
  } catch {
    return undefined
  }
}
