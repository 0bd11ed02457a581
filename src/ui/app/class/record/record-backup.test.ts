import 'fake-indexeddb/auto'
import { createStore, set } from 'idb-keyval'
import { expect, it, vi } from 'vitest'
import { ClassRecord } from './class-record'
import { contentHashOf, RecordBackup, type RecordFileHandle } from './record-backup'

vi.stubGlobal('navigator', {})

const student = { kind: 'student', id: 'a', name: 'A', alias: 'Student 1', days: [] } as const

const content = new Blob(['{}'])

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
  expect(backup.store.getState()).toEqual({ handle, written: { sizeBytes: 2 }, problem: 'failed' })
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
