import { expect, it } from 'vitest'
import { decodeLessonHash, encodeLessonHash } from './lesson-link'

it('numbers steps from 1', async () => {
  const link = { lesson: { id: 'quorum' }, step: 1, hidesSolutions: true }
  expect(await encodeLessonHash(link)).toBe('#lesson=quorum&step=2&solutions=off')
  expect(await decodeLessonHash('#lesson=quorum&step=2&solutions=off')).toEqual({ ok: true, link })
})

it('limits the attempts at an exam, and rejects a limit that it would ignore', async () => {
  const link = { lesson: { id: 'exam-cka' }, hidesSolutions: false, allowsOneAttempt: true }
  expect(await encodeLessonHash(link)).toBe('#lesson=exam-cka&attempts=1')
  expect(await decodeLessonHash('#lesson=exam-cka&attempts=1')).toEqual({ ok: true, link })
  expect(await decodeLessonHash('#lesson=exam-cka&attempts=2')).toMatchObject({ ok: false })
})

it.each(['0', '-1', '1.5', 'two', '', '1e99'])('rejects the step %j', async (step) => {
  expect(await decodeLessonHash(`#lesson=quorum&step=${step}`)).toMatchObject({ ok: false })
})

it("packs a teacher's own lesson, and reports a truncated link", async () => {
  const link = { lesson: { text: '# Größe & 大きさ\n' }, step: undefined, hidesSolutions: false }
  const hash = await encodeLessonHash(link)
  expect(await decodeLessonHash(hash)).toEqual({ ok: true, link })
  const error = "It's incomplete. Ask for it again."
  expect(await decodeLessonHash(hash.slice(0, -4))).toEqual({ ok: false, error })
})
