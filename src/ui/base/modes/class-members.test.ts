// @vitest-environment jsdom
import 'fake-indexeddb/auto'
import fs from 'node:fs'
import path from 'node:path'
import { createStore, setMany } from 'idb-keyval'
import { afterEach, expect, it, vi } from 'vitest'
import { writeSetting } from '../saved-data'
import {
  findMembership,
  membershipFor,
  readMemberships,
  scopeOf,
  writeMembership,
} from './class-members'
import { setTabStudent, takeTabStudent } from './tab-student'

afterEach(() => {
  localStorage.clear()
  history.replaceState(null, '', '/')
  vi.restoreAllMocks()
})

/** Loads the storage modules as that student's playground does. */
async function workOf(scope: string) {
  history.replaceState(null, '', `/?class=${scope}`)
  vi.resetModules()
  const { readSetting } = await import('../saved-data')
  const { allRuns } = await import('../../session/runs/storage')
  const { proofsOf, readProofs } = await import('../../session/runs/proofs')
  await readProofs('healthy-pods-no-site')
  return {
    progress: readSetting('progress'),
    runs: await allRuns(),
    proofs: proofsOf('healthy-pods-no-site'),
  }
}

it('CL14 keeps the seat and the work of a student of 719c7fdf, and starts the next one empty', async () => {
  const file = path.join(
    import.meta.dirname,
    '../../../testing/stored/testdata/719c7fdf/class/student.json',
  )
  const saved = JSON.parse(fs.readFileSync(file, 'utf8'))
  for (const [key, value] of Object.entries<string>(saved.localStorage))
    localStorage.setItem(key, value)
  await setMany(saved.runs, createStore(saved.database, 'runs'))
  const ada = readMemberships()[0]!
  const bo = membershipFor({ code: ada.code, name: 'Bo' })
  writeMembership(bo)
  writeMembership({ ...ada, name: 'Ada L.' })
  expect(readMemberships()).toHaveLength(2)
  expect(findMembership(ada.seat!.classId)).toMatchObject({ name: 'Ada L.', seat: ada.seat })
  expect(await workOf(scopeOf(bo))).toEqual({ runs: [], proofs: [] })
  const work = await workOf(scopeOf(ada))
  expect(work.progress).toMatchObject({
    lessons: { 'healthy-pods-no-site': { steps: { 0: { isDone: true } } } },
  })
  expect(work.runs).not.toEqual([])
  expect(work.proofs).toHaveLength(1)
})

it("CL14 finds a class's student by name, or by the key in a progress file", () => {
  const zoe = membershipFor({ code: 'a', name: 'Zoë' })
  writeMembership(zoe)
  expect(membershipFor({ code: 'a', name: 'ZOE\u0308' })).toEqual(zoe)
  expect(membershipFor({ code: 'a', name: 'Z', key: zoe.key })).toEqual(zoe)
  expect(membershipFor({ code: 'b', name: 'Zoë' }).scope).not.toBe(zoe.scope)
  expect(membershipFor({ ...zoe, key: 'other' }).scope).not.toBe(zoe.scope)
})

it('CL14 asks in each new tab, and on a reload once another student has come', () => {
  const load = (type: string) => {
    vi.spyOn(performance, 'getEntriesByType').mockReturnValue([
      { type } as PerformanceNavigationTiming,
    ])
    return takeTabStudent()
  }
  writeSetting('student', 'ada')
  setTabStudent('ada', true)
  expect(['navigate', 'reload', 'navigate', 'reload'].map(load)).toEqual(['ada', 'ada', '', ''])
  setTabStudent('ada')
  writeSetting('student', 'bo')
  expect(load('reload')).toBe('')
})
