import { beforeEach, expect, it, vi } from 'vitest'
import { pageFixture } from '../session/owners/session-fixture'
import * as progress from './progress'
import { noStepProgress, parseProgress } from './progress-format'

const KEY = 'kubarium.lessons'
const stored = new Map<string, string>()

/** The progress as a new browser tab has it. */
function openTab() {
  const page = pageFixture()
  return {
    page,
    recordStep: progress.recordStep.bind(null, page),
    progressIn: progress.progressIn.bind(null, page),
  }
}

beforeEach(() => {
  stored.clear()
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => stored.get(key) ?? null,
    setItem: (key: string, text: string) => stored.set(key, text),
  })
})

it("keeps another tab's progress", async () => {
  const [one, two] = [openTab(), openTab()]
  one.recordStep('pods', 0, { isDone: true })
  two.recordStep('pods', 1, { hintsUsed: 2 })
  expect(openTab().progressIn('pods').steps).toEqual({
    0: { ...noStepProgress, isDone: true },
    1: { ...noStepProgress, hintsUsed: 2 },
  })
})

it('keeps the first prediction and the most hints through a retry', async () => {
  const { recordStep, progressIn } = openTab()
  recordStep('pods', 0, { prediction: 0, hintsUsed: 2, isDone: true })
  recordStep('pods', 0, { prediction: 1, hintsUsed: 1 })
  expect(progressIn('pods').steps[0]).toMatchObject({ prediction: 0, hintsUsed: 2, isDone: true })
})

it('leaves a newer format alone, and keeps the progress in memory', async () => {
  stored.set(KEY, '{"format":99}')
  const { recordStep, progressIn } = openTab()
  recordStep('pods', 0, { isDone: true })
  recordStep('pods', 1, { isDone: true })
  expect(stored.get(KEY)).toBe('{"format":99}')
  expect(Object.keys(progressIn('pods').steps)).toEqual(['0', '1'])
})

it('replaces text that is no JSON', async () => {
  stored.set(KEY, '{"form')
  openTab().recordStep('pods', 0, { isDone: true })
  expect(openTab().progressIn('pods').steps[0]?.isDone).toBe(true)
})

it.each([true, false])('requests persistent storage once (granted: %s)', async (isGranted) => {
  const persist = vi.fn(async () => isGranted)
  vi.stubGlobal('navigator', { storage: { persist } })
  const { recordStep, page } = openTab()
  recordStep('pods', 0, { prediction: 1 })
  expect(persist, 'for a mere write').not.toHaveBeenCalled()
  await Promise.all([progress.requestPersistence(page), progress.requestPersistence(page)])
  expect(progress.persistentStorageStore(page).getState().isRefused).toBe(!isGranted)
  expect(persist).toHaveBeenCalledOnce()
})

it('drops damaged parts', () => {
  const steps = { 0: { isDone: 'yes', prediction: -1, hintsUsed: 1.5 }, first: { isDone: true } }
  const lessons = { pods: { steps, runs: { 0: 7, 2: 'id' }, latestStep: '3' }, etcd: null }
  expect(parseProgress({ format: 1, lessons })?.lessons).toEqual({
    pods: { steps: { 0: noStepProgress }, runs: { 2: { id: 'id' } }, latestStep: 0 },
    etcd: { steps: {}, runs: {}, latestStep: 0 },
  })
})
