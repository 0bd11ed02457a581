// What other rules would do to an exam's grades, and which rules need the teacher's confirmation.

import { groupBy } from '#engine/std/group-by'
import { jsonEqual } from '#engine/std/json-equal'
import { type ClassRules, openRules } from '#teaching/lessons/exam/class-rules'
import type { ClassRecord } from './class-record'
import type { RecordFile, RulesEntry } from './entries'
import { type Grade, gradeOf } from './grade'
import { verifyAgain } from './verifying'

interface GradeChange {
  readonly student: string
  readonly before: Grade
  readonly after: Grade
}

/** Includes the grades that may differ only once their results are verified. */
export function gradeChanges(record: ClassRecord, { id, rules }: RulesEntry): GradeChange[] {
  const results = record.all('result').filter(({ lesson }) => lesson === id)
  return [...groupBy(results, ({ student }) => student)].flatMap(([student, own]) => {
    const [before, after] = [gradeOf(own, record.rulesOf(id)), gradeOf(own, rules)]
    return jsonEqual(before, after) ? [] : { student, before, after }
  })
}

/** An exam's first rules need no confirmation, unless they change a grade. */
export function needsConfirmation(record: ClassRecord, entry: RulesEntry): boolean {
  const own = record.rulesOf(entry.id)
  return own ? !jsonEqual(own, entry.rules) : gradeChanges(record, entry).length > 0
}

/** The rules that Bring starts from. `first` applies only if the exam has none yet. */
export const rulesToBring = (
  record: ClassRecord,
  id: string,
  first: Partial<ClassRules>,
): ClassRules => record.rulesOf(id) ?? { ...openRules, round: 1, ...first }

/** Adds a file, and returns those of its rules that await confirmation. Undefined if storage fails. */
export async function mergeFile(
  record: ClassRecord,
  file: RecordFile,
): Promise<readonly RulesEntry[] | undefined> {
  const unconfirmed = file.rules.filter((entry) => needsConfirmation(record, entry))
  const rules = file.rules.filter((entry) => !unconfirmed.includes(entry))
  const addsLesson = file.lessons.some(({ id }) => !record.find('lesson', id))
  if (!(await record.merge({ ...file, rules }))) return undefined
  // The results that arrived before their lesson's text were rejected.
  if (addsLesson) await verifyAgain(record)
  return unconfirmed
}
