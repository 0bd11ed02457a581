import 'fake-indexeddb/auto'
import { clear, createStore, set } from 'idb-keyval'
import { expect, it, vi } from 'vitest'
import sample from '../../testdata/record-2.json?raw'
import { nextContent } from './backup-content'
import { ClassRecord } from './class-record'
import { type RecordFile, serializeRecord } from './entries'
import { parseRecord } from './parse-record'
import { contentHashOf, fileNameOf, RecordBackup, type RecordFileHandle } from './record-backup'

vi.stubGlobal('navigator', {})
vi.mock('./backup-client', async () => ({
  nextContentInWorker: (await import('./backup-content')).nextContent,
}))

const student = { kind: 'student', id: 'a', name: 'A', alias: 'Student 1', days: [] } as const

const empty: RecordFile = { classId: 'full', students: [], lessons: [], rules: [], results: [] }
const content = new Blob([serializeRecord(empty)])
const { results, rules, lessons } = parseRecord(sample) as RecordFile
const withoutRun = results.at(-1)!.text
const withRun = JSON.stringify({
  ...JSON.parse(withoutRun),
  runs: JSON.parse(results[0]!.text).runs,
})

async function recordOf(classId: string): Promise<ClassRecord> {
  const record = new ClassRecord(classId)
  await record.loaded
  await record.write([student])
  return record
}

it('reads what 0f4721bb stored, and detects a later change', async () => {
  const saved = { atMs: 1798922400000, revision: 312980005 }
  await set('stored', { saved }, createStore('kubarium-backups', 'backups'))
  const record = await recordOf('stored')
  const backup = new RecordBackup(record)
  await backup.sync()
  expect(backup.store.getState().saved).toEqual({ ...saved, revision: contentHashOf(record) })
  await record.write([{ ...student, days: ['2027-01-02'] }])
  expect(contentHashOf(record)).not.toBe(saved.revision)
})

it('keeps writing the file that ddbf0ade0 kept current', async () => {
  const record = await recordOf('earlier')
  const file = new Blob([serializeRecord({ ...empty, classId: 'earlier' })])
  const write = vi.fn()
  const handle: RecordFileHandle = Object.create({
    queryPermission: async () => 'granted',
    getFile: async () => file,
    createWritable: async () => ({ write, close() {} }),
  })
  const saved = { atMs: 1798922400000, revision: 1, isDownload: true }
  const written = { sizeBytes: file.size }
  await set('earlier', { saved, written }, createStore('kubarium-backups', 'backups'))
  const backup = new RecordBackup(record)
  await backup.sync()
  expect(backup.store.getState().saved).toEqual(saved)
  // The test's database can't store a handle.
  await backup.sync({ handle })
  expect(parseRecord(await write.mock.lastCall![0].text())).toMatchObject({ students: [student] })
  expect(backup.store.getState().problem).toBeUndefined()
})

it('reports a failed write, and claims no save', async () => {
  const backup = new RecordBackup(await recordOf('full'))
  await backup.sync()
  const createWritable = vi.fn().mockRejectedValue(new Error('The disk is full'))
  const handle: RecordFileHandle = Object.create({
    queryPermission: async () => 'granted',
    getFile: async () => content,
    createWritable,
  })
  await backup.choose(handle, empty)
  expect(createWritable).toHaveBeenCalled()
  expect(backup.store.getState()).toEqual({ handle, seenRules: [], problem: 'failed' })
})

it("doesn't overwrite a file that changed between its merge and the first write", async () => {
  const backup = new RecordBackup(await recordOf('changed'))
  await backup.sync()
  const handle: RecordFileHandle = Object.create({
    queryPermission: async () => 'granted',
    getFile: async () => new Blob([content, 'more']),
  })
  await backup.choose(handle, empty)
  expect(backup.store.getState().problem).toBe('changed')
})

it('names the files of two classes differently', async () => {
  expect(fileNameOf(await recordOf('one'))).toMatch(/^kubarium-record-one-\d{4}-\d\d-\d\d$/)
  expect(fileNameOf(await recordOf('two'))).toContain('-two-')
})

/** The file that would replace `old`, and whether it has more than the record. */
async function unionOf(record: ClassRecord, old: Partial<RecordFile>) {
  const file = new Blob([serializeRecord({ ...empty, classId: record.classId, ...old })])
  const own = await record.toFile()
  const next = await nextContent({ file, own, intact: record.intactResults(), seenRules: [] })
  return { ...(parseRecord(await next!.content.text()) as RecordFile), isAhead: next!.isAhead }
}

it.each<[string, Partial<RecordFile>]>([
  ['day', { students: [{ ...student, days: ['2027-01-02'] }] }],
  ['removal', { students: [{ ...student, isRemoved: true }] }],
  ['return', { students: [{ ...student, returnCount: 1 }] }],
  ['student', { students: [student, { ...student, id: 'b' }] }],
  ['lesson', { lessons }],
  ['rule', { rules }],
  ['result', { results }],
])('SW3 keeps a %s that only the file has, and offers it until it is added', async (name, old) => {
  const record = await recordOf(`only-${name}`)
  expect(await unionOf(record, old)).toMatchObject({ ...old, isAhead: true })
  await record.merge({ ...empty, ...old })
  expect(await unionOf(record, old)).toMatchObject({ ...old, isAhead: false })
})

it('SW3 keeps a superseded result in the file, and neither offers nor adds it again', async () => {
  const record = await recordOf('superseded')
  for (const atMs of [1, 2])
    await record.write([], [{ id: `${atMs}`, student: 'a', atMs, text: withRun }])
  const old = await record.toFile()
  const [first, second] = record.all('result')
  await record.write([{ ...second!, check: { notes: [] } }], [], [first!])
  expect(await unionOf(record, old)).toMatchObject({ results: old.results, isAhead: true })
  await record.write([{ ...second!, check: { notes: [], steps: [0] } }])
  expect(await unionOf(record, old)).toMatchObject({ results: old.results, isAhead: false })
  await record.merge(old)
  expect(record.all('result').map(({ id }) => id)).toEqual(['2'])
})

it("SW2 doesn't count a result without a run as erased work", async () => {
  const record = await recordOf('begun')
  await record.add('a', 'begun', withoutRun)
  await record.add('a', 'done', withRun)
  await clear(createStore('kubarium-record-begun', 'record'))
  await record.refresh()
  expect(record.store.getState().erased).toEqual(['result/a/done'])
  await record.add('a', 'done', withRun)
  expect(record.store.getState().erased).toEqual([])
})
