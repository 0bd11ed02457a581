import { expect, it } from 'vitest'
import { hasReview } from '#teaching/lessons/exam/review'
import { parseLesson } from '#teaching/lessons/format/parse-lesson'
import { revisionOf } from '#teaching/lessons/format/revision'
import { encodeLessonHash } from './lesson-link'
import { resolveLessonLink } from './resolve-link'

async function lessonAt(hash: string) {
  const link = await resolveLessonLink(hash)
  if (typeof link === 'string') expect.fail(link)
  const parsed = parseLesson(link.source.text)
  if (!parsed.ok) expect.fail(JSON.stringify(parsed.problems))
  return parsed.lesson
}

it("withholds an exam's solutions and explanations, and keeps its revision", async () => {
  const link = { lesson: { id: 'exam-cka' }, hidesSolutions: false, hidesReview: true }
  expect(await encodeLessonHash(link)).toBe('#lesson=exam-cka&review=off')
  const withheld = await lessonAt('#lesson=exam-cka&review=off')
  const explained = await lessonAt('#lesson=exam-cka&solutions=off')
  expect([withheld, explained].map(hasReview)).toEqual([false, true])
  expect(revisionOf(withheld)).toBe(revisionOf(explained))
})

it("keeps a lesson's explanations", async () => {
  expect(await lessonAt('#lesson=quorum&review=off')).toEqual(
    await lessonAt('#lesson=quorum&solutions=off'),
  )
})
