// A progress file on its way from the light page, which takes its seat, to the playground.
import { createStore, del, get, set } from 'idb-keyval'
import { isPlainObject } from '#engine/std/plain-object'
import { parseMembership, type StudentMembership } from '#teaching/live-class/membership'
import { parseJson } from '#teaching/live-class/messages'
import { membershipFor, scopeOf } from './class-members'

export const PROGRESS_BYTES_MAX = 128 * 1024 * 1024

const store = () => createStore('kubarium-carried', 'files')

/** Stores a file until the student's playground loads. */
export const holdProgress = (student: StudentMembership, text: string) =>
  set(scopeOf(student), text, store())

/** Returns the file's student, or an error for the user. `code` is `''` if the link has none. */
export async function carryProgress(file: File, code: string): Promise<StudentMembership | string> {
  if (file.size > PROGRESS_BYTES_MAX) return 'The file is too large to contain progress.'
  const text = await file.text()
  const json = parseJson(text)
  if (!isPlainObject(json) || json.kubarium !== 'progress')
    return "The file doesn't contain progress. Choose kubarium-progress.json."
  const student = parseMembership(json.student)
  if (!student || (code && student.code !== code)) {
    return 'The file has no seat in this class. Join with your name, then open the file in Learn.'
  }
  const membership = membershipFor(student)
  await holdProgress(membership, text)
  return membership
}

/** Passes the student's file to `open`, if there is one, and then deletes it. */
export async function deliverProgress(
  student: StudentMembership,
  open: (file: File) => Promise<void>,
) {
  const text = await get<string>(scopeOf(student), store())
  if (text === undefined) return
  await open(new File([text], 'your progress file'))
  await del(scopeOf(student), store())
}
