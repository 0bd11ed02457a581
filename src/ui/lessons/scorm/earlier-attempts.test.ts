import { expect, it, onTestFinished, vi } from 'vitest'
import { scopeStorage } from '../../base/saved-data'
import { pageFixture } from '../../session/owners/session-fixture'
import { progressIn, updateLessonProgress } from '../progress'
import { countEarlierAttempts } from './earlier-attempts'

it("counts a student's attempts across the platform's attempts, but not another student's", () => {
  const stored = new Map<string, string>()
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => stored.get(key) ?? null,
    setItem: (key: string, text: string) => stored.set(key, text),
  })
  onTestFinished(() => void vi.unstubAllGlobals())
  const launch = (attemptId: string, studentId: string) => {
    scopeStorage(attemptId)
    const page = pageFixture()
    countEarlierAttempts(page, studentId, 'exam')
    return page
  }
  const attempts = { count: 2, wereSolutionsShown: true }
  updateLessonProgress(launch('a', '1'), 'exam', () => ({ attempts }))
  expect(progressIn(launch('b', '1'), 'exam').attempts).toEqual(attempts)
  expect(progressIn(launch('c', '2'), 'exam').attempts).toBeUndefined()
})
