// The entries of a class's record. These are its released formats:
// - The object store `record` has an `Entry` under `student//ID`, `lesson//ID`, `rules//ID` and
//   `result/STUDENT/ID`. `text/STUDENT/ID` has a result file, unless the browser has erased it.
// - A record file is `{ kubarium: 'record', format, classId, students, lessons, rules, results }`.
//   A result there is `{ id, student, atMs, text }`, without its check. Version 1.2 rejects a file
//   in which a student has `returnCount`.
// - Format 1 has no `rules`. They are derived from an exam's `allowsOneAttempt` and its text, with
//   round 0, in which no attempt is practice.
// - The backup's state is in the object store `backups` of the database `kubarium-backups`, under
//   the class's id: see `record-backup.ts`.
// - A student's unsent result is `{ id, text, atMs }` under `outbox/ID`, beside the stored runs.

import { boolean, count, fields, listOf, oneOf, optional, time } from '#engine/lab/commands/checks'
import { isPlainObject } from '#engine/std/plain-object'
import { type ClassRules, validateRules } from '#teaching/lessons/exam/class-rules'
import type { Score } from '#teaching/lessons/exam/score'
import {
  parseResult,
  RESULT_BYTES_MAX,
  type SittingReport,
} from '#teaching/lessons/results/result-file'
import { stepsClaimedBy } from '#teaching/lessons/results/run-steps'
import { parseJson } from '#teaching/live-class/messages'
import { identifier, shape, text } from '#teaching/live-class/state'
import { THIS_BUILD } from '../../../session/runs/this-build'

export interface StudentEntry {
  readonly kind: 'student'
  readonly id: string
  readonly name: string
  readonly alias: string
  /** The teacher's local dates on which the student was connected, such as `2027-01-31`. */
  readonly days: readonly string[]
  readonly isRemoved?: boolean | undefined
  /** How often the student has come back after a removal. Undefined if never. */
  readonly returnCount?: number | undefined
}

/** The student after connecting on that day, which ends a removal. */
export const presentOn = (day: string, student: StudentEntry): StudentEntry => ({
  ...student,
  days: [...new Set([...student.days, day])],
  ...(student.isRemoved && { isRemoved: undefined, returnCount: (student.returnCount ?? 0) + 1 }),
})

/** Grows with each removal and each return. */
const removalStageOf = ({ returnCount = 0, isRemoved }: StudentEntry): number =>
  2 * returnCount + (isRemoved ? 1 : 0)

/** The student with the days of both entries, and the later of their removals or returns. */
export function mergeStudent(own: StudentEntry, other: StudentEntry): StudentEntry {
  const { isRemoved, returnCount } = removalStageOf(other) > removalStageOf(own) ? other : own
  return { ...own, days: [...new Set([...own.days, ...other.days])], isRemoved, returnCount }
}

/** The teacher's copy of a lesson. */
export interface LessonCopy {
  readonly kind: 'lesson'
  readonly id: string
  readonly title: string
  readonly text: string
  readonly atMs: number
  /** An exam's only rule in format 1. Only `migratedRules` reads it. */
  readonly allowsOneAttempt?: boolean | undefined
}

/** The rules of the exam with that id. They are apart from its copy, which every Bring replaces. */
export interface RulesEntry {
  readonly kind: 'rules'
  readonly id: string
  readonly rules: ClassRules
}

/** A result file, as the teacher's page received it. */
export interface Received {
  readonly id: string
  readonly student: string
  readonly atMs: number
  readonly text: string
}

/** What a replay found. An exam's score has points, and a lesson's has steps. */
export interface ResultCheck {
  /** Undefined if the result isn't verified. The first note then has the reason. */
  readonly score?: Score | undefined
  readonly steps?: readonly number[] | undefined
  /** Whether the result isn't verified because another version of Kubarium recorded it. */
  readonly needsOtherVersion?: boolean
  readonly notes: readonly string[]
  readonly fingerprints?: readonly string[]
}

/** All fields from `lesson` to `sitting` are self-reported. */
export interface ResultEntry extends Omit<Received, 'text'> {
  readonly kind: 'result'
  readonly length: number
  readonly lesson: string
  readonly title: string
  readonly revision: string | undefined
  /** The steps that are done. Undefined if the result has no run, because the work has only begun. */
  readonly steps: readonly number[] | undefined
  readonly sitting: SittingReport | undefined
  /** Undefined until this browser has replayed the result. */
  readonly check?: ResultCheck | undefined
}

export type RecordEntry = StudentEntry | LessonCopy | RulesEntry | ResultEntry

/** A damaged result gets an entry too, and its check reports the damage. */
export function resultEntryOf({ text, ...received }: Received): ResultEntry {
  const parsed = parseResult(text, THIS_BUILD.engine)
  const {
    lessonId = '',
    lesson = 'Unreadable results',
    revision,
    sitting,
    runs,
  } = parsed.ok ? parsed.result : {}
  const steps = runs?.length === 0 ? undefined : [...new Set(runs?.flatMap(stepsClaimedBy))]
  const claims = { lesson: lessonId, title: lesson, revision, steps, sitting }
  return { kind: 'result', ...received, length: text.length, ...claims }
}

/** Whether `later` is verified, and proves every step of the same student's `earlier` result. */
export function supersedes(later: ResultEntry, earlier: ResultEntry): boolean {
  const proven = later.check?.steps
  if (!proven || earlier.student !== later.student || earlier.lesson !== later.lesson) return false
  // A file has no checks, so the claimed steps must be proven too.
  const steps = earlier.steps && [...earlier.steps, ...(earlier.check?.steps ?? [])]
  return earlier.atMs < later.atMs && steps?.every((step) => proven.includes(step)) === true
}

/** Whether one of `results` supersedes a file's result, which the record then doesn't need. */
export function isSuperseded(received: Received, results: readonly ResultEntry[]): boolean {
  const later = results.filter(({ student, check }) => student === received.student && check?.steps)
  const entry = later.length > 0 && resultEntryOf(received)
  return entry && later.some((result) => supersedes(result, entry))
}

/** It has no checks, so a file can't make a result look verified. */
export interface RecordFile {
  readonly classId: string
  readonly students: readonly StudentEntry[]
  readonly lessons: readonly LessonCopy[]
  readonly rules: readonly RulesEntry[]
  readonly results: readonly Received[]
}

const FORMAT = 2
const content = text(RESULT_BYTES_MAX)
const student = { id: identifier, name: identifier, alias: identifier, days: listOf(identifier) }
const removal = { isRemoved: optional(boolean), returnCount: optional(count) }
const lesson = { id: identifier, title: content, text: content, atMs: time }
const validateFile = fields({
  kubarium: identifier,
  format: count,
  classId: identifier,
  students: listOf(fields({ kind: oneOf('student'), ...student, ...removal })),
  lessons: listOf(
    fields({ kind: oneOf('lesson'), ...lesson, allowsOneAttempt: optional(boolean) }),
  ),
  rules: listOf(fields({ kind: oneOf('rules'), id: identifier, rules: validateRules })),
  results: listOf(
    shape<Received>({ id: identifier, student: identifier, atMs: time, text: content }),
  ),
})

export const serializeRecord = (file: RecordFile): string =>
  JSON.stringify({ kubarium: 'record', format: FORMAT, ...file })

/** Returns the file, or else an error for the teacher. Unlike `parseRecord`, it derives no rules. */
export function parseStoredRecord(json: string): RecordFile | string {
  const value = parseJson(json)
  if (!isPlainObject(value) || value.kubarium !== 'record') {
    return "The file isn't a whole record. Choose a file from Save record."
  }
  if (value.format !== 1 && value.format !== FORMAT)
    return 'A later version of Kubarium saved this record. Open it there.'
  const file = value.format === 1 ? { ...value, rules: [] } : value
  const error = validateFile(file)
  return error ? `The record ${error}. Save it again.` : (file as unknown as RecordFile)
}
