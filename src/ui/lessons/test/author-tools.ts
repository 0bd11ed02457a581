// What the editor can do with a tab that holds a lesson.
import { startEngine } from '#hosts/worker/client'
import { testLesson } from '#teaching/lessons/bot/test-lesson'
import { parseLesson } from '#teaching/lessons/format/parse-lesson'
import type { LessonAuthorTools } from '../../session/owners/features'
import type { Page } from '../../session/owners/page'
import { openLesson } from '../opening'
import { ownLesson } from '../sources'

export const authorTools = (page: Page): LessonAuthorTools => ({
  test: (text, signal, onProgress) =>
    testLesson(text, {
      // Each play has a worker of its own, so the user's cluster isn't touched.
      startCluster: (spec) => startEngine(spec, { speed: 0 }),
      signal,
      onEvent: (event) => event.type === 'play' && onProgress(event.done, event.total),
    }),
  open(text) {
    const parsed = parseLesson(text)
    if (!parsed.ok) return parsed.problems
    void openLesson(page, ownLesson(text), 0)
    return []
  },
})
