import 'fake-indexeddb/auto'
import { createStore, set } from 'idb-keyval'
import { expect, it, vi } from 'vitest'
import sample from '../../testdata/record-2.json?raw'
import { nextContent } from './backup-content'
import { ClassRecord } from './class-record'
import { parseRecord, type RecordFile, serializeRecord } from './entries'
import { contentHashOf, fileNameOf, RecordBackup, type RecordFileHandle } from './record-backup'

vi.stubGlobal('navigator', {})

const student = { kind: 'student', id: 'a', name: 'A', alias: 'Student 1', days: [] } as const

const fileOf = (classId: string) =>
  new Blob([serializeRecord({ classId, students: [], lessons: [], rules: [], results: [] })])
const content = fileOf('full')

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

it('reports a failed write, and claims no save', async () => {
  const backup = new RecordBackup(await recordOf('full'))
  await backup.sync()
  const createWritable = vi.fn().mockRejectedValue(new Error('The disk is full'))
  const handle: RecordFileHandle = Object.create({
    queryPermission: async () => 'granted',
    getFile: async () => content,
    createWritable,
  })
  await backup.choose(handle, content)
  expect(createWritable).toHaveBeenCalled()
  expect(backup.store.getState()).toEqual({
    handle,
    written: { sizeBytes: content.size },
    problem: 'failed',
  })
})

it("doesn't overwrite a file that changed between its merge and the first write", async () => {
  const backup = new RecordBackup(await recordOf('changed'))
  await backup.sync()
  const handle: RecordFileHandle = Object.create({
    queryPermission: async () => 'granted',
    getFile: async () => new Blob([content, 'more']),
  })
  await backup.choose(handle, content)
  expect(backup.store.getState().problem).toBe('changed')
})

it('names the files of two classes differently', async () => {
  expect(fileNameOf(await recordOf('one'))).toMatch(/^kubarium-record-one-\d{4}-\d\d-\d\d$/)
  expect(fileNameOf(await recordOf('two'))).toContain('-two-')
})

it('SW3 drops a superseded result from the file only for a new one', async () => {
  const record = await recordOf('superseded')
  const { text } = (parseRecord(sample) as RecordFile).results.at(-1)!
  const withRun = JSON.stringify({
    ...JSON.parse(text),
    runs: JSON.parse(JSON.parse(sample).results[0].text).runs,
  })
  const add = (atMs: number) =>
    record.write([], [{ id: `${atMs}`, student: 'a', atMs, text: withRun }])
  await add(1)
  await add(2)
  const old = await record.toFile()
  const nextIds = async () => (await nextContent(record, old))?.results.map(({ id }) => id)
  const [first, second] = record.all('result')
  await record.write([{ ...second!, check: { notes: [] } }], [], [first!])
  expect(await nextIds()).toBeUndefined()
  await record.write([{ ...second!, check: { notes: [], steps: [0] } }])
  expect(await nextIds()).toEqual(['1', '2'])
  await add(3)
  expect(await nextIds()).toEqual(['2', '3'])
})
