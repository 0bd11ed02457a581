// Decides what may replace a record's file (SW3).
import { jsonEqual } from '../../../../std/json-equal'
import type { ClassRecord } from './class-record'
import { type Received, type RecordFile, resultEntryOf, supersedes } from './entries'

const keyOf = ({ student, id }: Omit<Received, 'text'>) => `${student}/${id}`

/** The next content of a file that has `old` now. Undefined if that has anything the record lacks. */
export async function nextContent(
  record: ClassRecord,
  old: RecordFile,
): Promise<RecordFile | undefined> {
  const next = await record.toFile()
  const keys = new Set(next.results.map(keyOf))
  const included = record.all('result').filter((result) => keys.has(keyOf(result)))
  const dropped = old.results.filter((result) => !keys.has(keyOf(result)))
  const isReplaced = (result: Received) => {
    const entry = resultEntryOf(result)
    return included.some((later) => supersedes(later, entry))
  }
  const hasEntries = [...old.students, ...old.lessons].every(({ kind, id }) =>
    record.find(kind, id),
  )
  if (!hasEntries || !dropped.every(isReplaced)) return undefined
  // A superseded result leaves only to make room for a new one, so the count never falls.
  const kept = dropped.slice(0, Math.max(0, old.results.length - next.results.length))
  const declined = old.rules.filter(({ id }) => !record.rulesOf(id))
  return { ...next, rules: [...next.rules, ...declined], results: [...kept, ...next.results] }
}

export const hasOtherRules = (record: ClassRecord, file: RecordFile): boolean =>
  file.rules.some(({ id, rules }) => !jsonEqual(rules, record.rulesOf(id)))
