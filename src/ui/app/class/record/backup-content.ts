// Computes the next content of a record's file: the union of the file and the record (SW3).
import { jsonEqual } from '#engine/std/json-equal'
import {
  isSuperseded,
  mergeStudent,
  parseStoredRecord,
  type Received,
  type RecordFile,
  type ResultEntry,
  type RulesEntry,
  serializeRecord,
} from './entries'

export interface BackupRequest {
  readonly file: Blob
  /** The record's content. */
  readonly own: RecordFile
  readonly intact: readonly ResultEntry[]
  /** Only these rules may leave the file, because the teacher chose the record's over them. */
  readonly seenRules: readonly RulesEntry[]
}

export interface NextContent {
  readonly content: Blob
  readonly seenRules: readonly RulesEntry[]
  /** Whether adding the file would change the record. */
  readonly isAhead: boolean
}

type Keyed = Pick<Received, 'id'> & Partial<Pick<Received, 'student'>>

const keyOf = ({ student = '', id }: Keyed) => `${student}/${id}`

/** The entries of `list` whose keys aren't in `other`. */
function without<T extends Keyed>(list: readonly T[], other: readonly Keyed[]): T[] {
  const keys = new Set(other.map(keyOf))
  return list.filter((entry) => !keys.has(keyOf(entry)))
}

/** If both lists have an entry with the same key, keeps the one in `first`. */
function union<T extends Keyed>(first: readonly T[], second: readonly T[]): T[] {
  return [...first, ...without(second, first)]
}

/** Undefined if the file isn't a record of the same class. */
export async function nextContent(request: BackupRequest): Promise<NextContent | undefined> {
  const { file, own, intact, seenRules } = request
  const old = parseStoredRecord(await file.text())
  if (typeof old === 'string' || old.classId !== own.classId) return undefined
  const merged = own.students.map((student) =>
    mergeStudent(student, old.students.find(({ id }) => id === student.id) ?? student),
  )
  const students = union(merged, old.students)
  const knownRules = [...own.rules, ...seenRules]
  const unseen = old.rules.filter((entry) => !knownRules.some((known) => jsonEqual(known, entry)))
  const rules = union(unseen, union(own.rules, old.rules))
  const lessons = union(old.lessons, own.lessons)
  const results = union(old.results, own.results)
  const isAhead =
    !jsonEqual(students, own.students) ||
    unseen.length > 0 ||
    lessons.length > own.lessons.length ||
    without(old.results, intact).some((result) => !isSuperseded(result, intact))
  const text = serializeRecord({ classId: own.classId, students, lessons, rules, results })
  return { content: new Blob([text]), seenRules: without(rules, unseen), isAhead }
}
