// Writes the students, their results and the teacher's lessons to the record.

import { parseLesson } from '#teaching/lessons/format/parse-lesson'
import { revisionOf } from '#teaching/lessons/format/revision'
import { receiveResults } from '#teaching/live-class/receive-results'
import { aliasOf, type Room } from '#teaching/live-class/room'
import type { TeacherClient } from '#teaching/live-class/teacher-client'
import { requestPersistence } from '../../../lessons/progress'
import type { Page } from '../../../session/owners/page'
import { waitFor } from '../../../session/sources/wait-for'
import { type LessonSource, lessonStore } from '../../../session/teaching/open-lesson'
import { notify } from '../../../session/view/ui-state'
import { parseDestination } from '../destination'
import { teachingStore } from '../teaching'
import type { ClassRecord } from './class-record'
import { presentOn } from './entries'
import { erasureText } from './record-backup'
import { openRecord, verifyAgain } from './verifying'

export async function keepRecord(page: Page, client: TeacherClient): Promise<void> {
  await waitFor([client.store], () => client.store.getState().info !== undefined)
  const record = openRecord(client.store.getState().info!.classId)
  record.store.subscribe(({ error, erased }, before) => {
    const erasure = before.erased.length === 0 && erasureText({ erased })
    if (erasure) notify(page, erasure, 'bad')
    if (error && error !== before.error) notify(page, error, 'bad')
  })
  await record.loaded
  const addBrought = () => {
    const file = parseDestination(teachingStore(page).getState().brought?.text ?? '')
    if (!file || !('lesson' in file)) return
    void addLesson(record, file.lesson)
    void requestPersistence(page)
  }
  // A link without solutions gives an own lesson another id, but the same revision.
  const addOpen = () => {
    const { open } = lessonStore(page).getState()
    const hash = open && revisionOf(open.lesson)
    const result = record
      .all('result')
      .find(({ lesson, revision }) => revision === hash && !record.find('lesson', lesson))
    if (open && result && !record.store.getState().error)
      void addLesson(record, { id: result.lesson, text: open.source.text })
  }
  teachingStore(page).subscribe((now, before) => now.brought !== before.brought && addBrought())
  lessonStore(page).subscribe(
    (now, before) => now.open?.source !== before.open?.source && addOpen(),
  )
  record.store.subscribe(addOpen)
  client.store.subscribe(({ room, status }, before) => {
    if (room !== before.room) addStudents(record, room)
    if (status === 'connected' && status !== before.status) void verifyAgain(record)
  })
  addBrought()
  addStudents(record, client.store.getState().room)
  receiveResults(client, record)
  await verifyAgain(record)
}

/** Stores the teacher's copy of a lesson. It never changes an exam's rules. */
async function addLesson(record: ClassRecord, { id, text }: LessonSource) {
  const parsed = parseLesson(text)
  if (!parsed.ok) return
  const { atMs = Date.now(), allowsOneAttempt } = record.find('lesson', id) ?? {}
  // The copy of an exam in format 1 stays, because its rules are derived from it.
  if (allowsOneAttempt !== undefined) return
  await record.write([{ kind: 'lesson', id, title: parsed.lesson.title, text, atMs }])
  await verifyAgain(record)
}

function addStudents(record: ClassRecord, room: Room): void {
  // Swedish dates have the form of ISO 8601, and `toISOString` would give the date in UTC.
  const today = new Date().toLocaleDateString('sv')
  const students = room.students.map(({ id, isOnline, state: { name } }) => {
    const known = record.find('student', id) ?? { kind: 'student', id, days: [] }
    const student = { ...known, name, alias: aliasOf(room, id) }
    return isOnline ? presentOn(today, student) : student
  })
  const removed = room.removed.flatMap((id) => record.find('student', id) ?? [])
  void record.write([...students, ...removed.map((student) => ({ ...student, isRemoved: true }))])
}
