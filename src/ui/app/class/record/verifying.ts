// Replays a record's results in the background, one at a time and newest first.
import { findLesson } from '#teaching/lessons/catalog'
import { parseLesson } from '#teaching/lessons/format/parse-lesson'
import { parseResult } from '#teaching/lessons/results/result-file'
import { checkFile, resultRows } from '#teaching/lessons/results/result-rows'
import { pageVerifier } from '../../../lessons/homework/page-verifier'
import { THIS_BUILD } from '../../../session/runs/this-build'
import { ClassRecord } from './class-record'
import { type ResultCheck, type ResultEntry, supersedes } from './entries'
import { isPending, isRejected } from './grade'

/** idb-keyval silently reopens an erased database, so the record has to check. */
const REFRESH_INTERVAL_MS = 5000

const records = new Map<string, ClassRecord>()

/** Returns this window's copy of a record, which verifies its results from then on. */
export function openRecord(classId: string): ClassRecord {
  if (records.has(classId)) return records.get(classId)!
  const record = new ClassRecord(classId)
  let isVerifying = false
  records.set(classId, record)
  setInterval(() => record.refresh(), REFRESH_INTERVAL_MS)
  record.store.subscribe(async ({ entries, erased }, before) => {
    const isSame = entries === before.entries && erased === before.erased
    if (isVerifying || isSame || !nextIn(record)) return
    isVerifying = true
    const verify = async () => {
      while (await verifyNext(record));
      isVerifying = false
    }
    // Over plain HTTP there are no locks, so two windows may do the same work.
    await (navigator.locks?.request(`kubarium-record-${classId}`, verify) ?? verify())
  })
  return record
}

/** A replay also fails if the lesson is missing, or if the engine can't be downloaded. */
export function verifyAgain(record: ClassRecord): Promise<boolean> {
  const rejected = record.intactResults().filter(isRejected)
  return record.write(rejected.map(({ check: _, ...result }) => result))
}

const nextIn = (record: ClassRecord): ResultEntry | undefined =>
  record
    .intactResults()
    .filter(isPending)
    .sort((a, b) => b.atMs - a.atMs)[0]

/** Also removes the earlier results that add no step. False if none is pending, or storage fails. */
async function verifyNext(record: ClassRecord): Promise<boolean> {
  const result = nextIn(record)
  if (!result) return false
  const copy = record.find('lesson', result.lesson)
  const check = await replay(record, result).catch(
    (error): ResultCheck => ({ notes: [`The replay failed: ${error}`] }),
  )
  // Another window may have removed or verified the result meanwhile.
  const current = record.find('result', result.id, result.student)
  if (!current || current.check?.score) return true
  const covered = record.all('result').filter((old) => supersedes({ ...result, check }, old))
  if (!(await record.write([{ ...result, check }], [], covered))) return false
  // The teacher's copy may have arrived meanwhile.
  return copy === record.find('lesson', result.lesson) || verifyAgain(record)
}

function checkUnreadable(text: string): ResultCheck {
  const parsed = parseResult(text, THIS_BUILD.engine)
  if (!parsed.ok && parsed.writtenBy) return { notes: [parsed.error], needsOtherVersion: true }
  return { notes: ['The result is damaged. Ask for a result file.'] }
}

async function replay(record: ClassRecord, result: ResultEntry): Promise<ResultCheck> {
  const text =
    (await findLesson(result.lesson)?.loadText()) ?? record.find('lesson', result.lesson)?.text
  const parsed = parseLesson(text ?? '')
  const [received] = await record.read([result])
  if (!received) return { notes: ['The browser has erased this result.'] }
  if (!result.lesson) return checkUnreadable(received.text)
  if (!parsed.ok) return { notes: ['Open this lesson once, because your copy has its checks.'] }
  const verifier = pageVerifier(parsed.lesson, new AbortController().signal)
  const checked = await checkFile('', received.text, verifier)
  // The id has chosen the lesson. A student's page lacks the title of an own lesson that isn't open.
  const claims = checked.claims && { ...checked.claims, lesson: parsed.lesson.title }
  const {
    reason = '',
    status,
    scores,
    notes,
    runs,
  } = resultRows(parsed.lesson, [{ ...checked, claims }])[0]!
  if (!scores)
    return { notes: [reason, ...notes], needsOtherVersion: status === "can't be verified here" }
  const { exam, steps, stepsDone } = scores
  return {
    score: { points: exam?.points ?? stepsDone, pointsMax: exam?.pointsMax ?? steps.length },
    steps: exam ? undefined : steps.flatMap((outcome, step) => (outcome === 'done' ? step : [])),
    notes,
    fingerprints: runs.flatMap(({ fingerprint }) => fingerprint ?? []),
  }
}
