// The records that released versions saved. Their results are replayed as those of another engine.
import 'fake-indexeddb/auto'
import fs from 'node:fs'
import path from 'node:path'
import { expect, it, vi } from 'vitest'
import { startEngine } from '#hosts/command/lesson-check'
import type { Lesson } from '#teaching/lessons/format/lesson'
import { parseProgress } from '../../../lessons/progress-format'
import { waitFor } from '../../../session/sources/wait-for'
import progress from '../../testdata/progress-rules.json?raw'
import format2 from '../../testdata/record-2.json?raw'
import { ClassRecord } from './class-record'
import { type RecordFile, serializeRecord } from './entries'
import { isPending } from './grade'
import { gradesCsv } from './grades'
import { parseRecord } from './parse-record'
import { gradeChanges, mergeFile } from './rule-changes'
import { openRecord, verifyAgain } from './verifying'

vi.mock('../../../lessons/homework/page-verifier', () => ({
  pageVerifier: (lesson: Lesson) => ({ lesson, engineVersion: 'a later one', startEngine }),
}))

const directory = path.join(
  import.meta.dirname,
  '../../../../testing/stored/testdata/fb58020e/class',
)
const read = (name: string) => fs.readFileSync(path.join(directory, name), 'utf8')
const oneAttempt = parseRecord(read('record.json')) as RecordFile
const bestAttempt = parseRecord(read('record-best-attempt.json')) as RecordFile
const exam = oneAttempt.rules[0]!.id

/** The CSV without the sentences on rules and versions, which the saved files lack. */
const csvAsSaved = (record: ClassRecord) => withoutNotes(gradesCsv(record))
const withoutNotes = (csv: string) =>
  csv.replace(/ ?Rules: [^"]*| (Recorded by|Checked against) .*?\.(?=[ "])/g, '')

async function load(classId: string): Promise<ClassRecord> {
  const record = new ClassRecord(classId)
  await record.loaded
  return record
}

async function verify(classId: string, file: RecordFile): Promise<ClassRecord> {
  const record = openRecord(classId)
  await record.loaded
  expect(await mergeFile(record, file)).toEqual([])
  await waitFor([record.store], () => !record.all('result').some(isPending))
  return record
}

it('CL23 CL25 keeps the scores of both records of fb58020e', async () => {
  const verified = await verify('saved', oneAttempt)
  expect(csvAsSaved(verified)).toBe(read('record.csv'))
  expect(gradesCsv(verified)).toContain('Rules: One attempt. Solutions shown.')

  // The entries as format 1 stored them. Nothing replays this record, so its checks have to stay.
  const entries = [...oneAttempt.students, ...oneAttempt.lessons, ...verified.all('result')]
  await (await load('upgraded')).write([], oneAttempt.results)
  await (await load('upgraded')).write(entries)
  const record = await load('upgraded')
  await verifyAgain(record)
  expect(await mergeFile(record, bestAttempt)).toEqual(bestAttempt.rules)
  expect(csvAsSaved(record)).toBe(read('record.csv'))
  expect(gradeChanges(record, bestAttempt.rules[0]!)).toMatchObject([
    { before: { score: { points: 2 } }, after: { score: { points: 10 } } },
  ])
  await record.write(bestAttempt.rules)
  expect(csvAsSaved(await load('upgraded'))).toBe(read('record-best-attempt.csv'))
})

it('keeps the scores of the record of 2caa2b19', async () => {
  const saved = (name: string) => read(`../../2caa2b19/class/${name}`)
  const verified = await verify('released', parseRecord(saved('record.json')) as RecordFile)
  expect(withoutNotes(gradesCsv(verified))).toBe(withoutNotes(saved('record.csv')))
  expect(gradesCsv(verified)).toContain('Rules: One attempt. Solutions left out.')
})

it('verifies a rejected result again once a file adds its lesson', async () => {
  const own = (text: string) => text.replaceAll(exam, 'own:1')
  const file = parseRecord(own(serializeRecord(bestAttempt))) as RecordFile
  const results = file.results.filter(({ text }) => text.includes('"points": 2')).slice(0, 1)
  const record = await verify('late-lesson', { ...file, lessons: [], results })
  expect(gradesCsv(record)).toContain('Open this lesson once')
  await verify('late-lesson', { ...file, results })
  expect(record.all('result')).toMatchObject([{ check: { score: { points: 2 } } }])
})

it("opens a record of format 2, and its student's progress", async () => {
  const record = await load('format-2')
  await mergeFile(record, parseRecord(format2) as RecordFile)
  expect(gradesCsv(record)).toContain(
    'Practice, not counted. Attempt 2: 2 points (self-reported). Rules: Best attempt.',
  )
  expect(parseProgress(JSON.parse(progress))?.lessons[exam]).toMatchObject({
    rules: record.rulesOf(exam),
    roundAttempts: { count: 1, wereSolutionsShown: true },
  })
})

it("CL23 doesn't apply a file's unconfirmed rules after a reload", async () => {
  const record = await load('unset')
  await record.write([], oneAttempt.results)
  expect(await mergeFile(record, oneAttempt)).toEqual(oneAttempt.rules)
  expect((await load('unset')).rulesOf(exam)).toBeUndefined()
})

it("CL25 neither trusts nor refutes points that another engine's run no longer earns", async () => {
  const result = oneAttempt.results.find(({ text }) => text.includes('"points": 2'))!
  const results = [{ ...result, text: result.text.replace('"points": 2', '"points": 6') }]
  const record = await verify('corrected', { ...oneAttempt, results })
  expect(gradesCsv(record)).toContain(`,,,"Can't be verified here","Attempt 1: 6 points (self-`)

  const check = { score: { points: 10, pointsMax: 10 }, notes: [] }
  const forged = { ...JSON.parse(read('record.json')), results: [{ ...result, check }] }
  expect(parseRecord(JSON.stringify(forged))).toContain('unknown field "check"')
})
