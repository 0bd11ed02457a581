import { expect, test } from 'vitest'
import { stories } from './catalog'
import { parseLesson } from './format/parse-lesson'

test.each(stories)('the parsed $id can be stored as JSON', async ({ loadText }) => {
  const parsed = parseLesson(await loadText())
  expect(JSON.parse(JSON.stringify(parsed))).toEqual({ ...parsed, ok: true })
})
