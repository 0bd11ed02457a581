import { expect, it } from 'vitest'
import { loadedLessons } from '../../testing/courses/lesson-texts'
import { recordRevision } from '../../testing/courses/record-revision'
import { parseValidLesson, sampleLessonText } from '../../testing/stored/student'
import { revisionOf } from './format/revision'
import { withoutSolutions } from './format/without-solutions'
import index from './released/index.json'
import { revisionsOf } from './revisions'

const hashOf = (text: string) => revisionOf(parseValidLesson(text))
const advice = 'see "Changing a built-in lesson" in docs/develop/releasing.md'

const recordTimeoutMs = 300_000

if (process.env.KUBARIUM_RECORD === '1') {
  it.each(loadedLessons)('records $id', recordRevision, recordTimeoutMs)
} else {
  it('keeps every released lesson', () => {
    expect(loadedLessons.map(({ id }) => id).sort(), advice).toEqual(Object.keys(index).sort())
  })

  it.each(loadedLessons)('has the text of each released revision of $id', async ({ id, text }) => {
    const revisions = revisionsOf(id)
    expect(revisions.at(-1)?.hash, advice).toBe(hashOf(text))
    for (const earlier of revisions.slice(0, -1)) {
      const lesson = parseValidLesson(await earlier.loadText())
      expect(revisionOf(lesson), advice).toBe(earlier.hash)
      expect(lesson.steps.length).toBe(earlier.stepCount)
    }
  })
}

it('hashes Starts and checks, but no wording or solution', () => {
  const hash = hashOf(sampleLessonText)
  expect(hashOf(withoutSolutions(sampleLessonText))).toBe(hash)
  expect(hashOf(sampleLessonText.replace('Scale up', 'Grow').replaceAll('\n', '\r\n'))).toBe(hash)
  expect(hashOf(sampleLessonText.replace('Replicas == 2', 'Replicas == 3'))).not.toBe(hash)
  expect(hashOf(sampleLessonText.replace('configmap old', 'configmap new'))).not.toBe(hash)
})
