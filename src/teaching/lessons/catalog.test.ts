import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { loadedLessons } from '../../testing/courses/lesson-texts'
import { parseValidLesson } from '../../testing/stored/student'
import { builtInLessons, type Course, courses, findLesson, stories } from './catalog'
import type { Lesson } from './format/lesson'
import { movesOf } from './format/moves'
import { parseLesson } from './format/parse-lesson'
import { plainText } from './format/plain-text'
import { withoutSolutions } from './format/without-solutions'
import { recordedAnswer } from './predictions/solution'

/** Each built-in lesson by id. It is parsed on first use, so an invalid one fails only its own tests. */
const lessonCache = new Map<string, Lesson>()

function lessonOf(id: string): Lesson {
  const { text } = loadedLessons.find((lesson) => lesson.id === id)!
  if (!lessonCache.has(id)) lessonCache.set(id, parseValidLesson(text))
  return lessonCache.get(id)!
}

it('has every file of the courses, each with its own id', () => {
  const files = fs
    .readdirSync(path.join(import.meta.dirname, 'courses'), { recursive: true, encoding: 'utf8' })
    .filter((file) => path.extname(file) !== '')
    .map((file) => `src/teaching/lessons/courses/${file.replaceAll('\\', '/')}`)
  expect(builtInLessons.map((lesson) => lesson.path).sort()).toEqual(files.sort())
  const ids = builtInLessons.map(({ id }) => id)
  expect(ids).toEqual([...new Set(ids)])
})

it.each(loadedLessons)('$path is valid, also without its solutions', (entry) => {
  const lesson = lessonOf(entry.id)
  const { title, isChallenge, exam, steps } = lesson
  expect(title).toBe(entry.title)
  expect(steps.length).toBe(entry.stepCount)
  expect(isChallenge).toBe(entry.courseId === 'fix-it')
  expect(exam !== undefined).toBe(entry.courseId === 'exams')
  const links = Array.from(entry.text.matchAll(/\(#lesson=([\w-]+)/g), ([, id]) => id!)
  expect(links.filter((id) => !findLesson(id))).toEqual([])
  if (steps.some(({ prediction }) => prediction)) {
    expect(recordedAnswer(lesson, 0), 'an entry in predictions/answers.json').toBeDefined()
  }
  expect(parseLesson(withoutSolutions(entry.text)).ok).toBe(true)
})

const ofKind = (...kinds: Course['kind'][]) =>
  courses.flatMap(({ kind, lessons }) => (kinds.includes(kind) ? lessons : []))

it.each(ofKind('lesson'))('$id has a picture for each step', ({ id }) => {
  const { steps } = lessonOf(id)
  expect(steps.filter(({ show }) => !show).map(({ title }) => title)).toEqual([])
})

it.each([
  ['cluster', 'orchestrator'],
  ['desired-state', 'declarative'],
  ['services', 'endpoints controller'],
  ['etcd', 'cluster store'],
  ['leaders', 'active-passive'],
  ['clouds', 'service controller'],
])('%s, in the first course, defines the textbook term "%s"', (id, term) => {
  expect(loadedLessons.find((lesson) => lesson.id === id)).toMatchObject({
    courseId: courses[0]!.id,
    text: expect.stringContaining(`**${term}**`),
  })
})

const laterLessons = ofKind('lesson').filter(({ courseId }) => courseId !== courses[0]!.id)

it.each(laterLessons)('$id ends with a step without a Run button', ({ id }) => {
  const { title, instructions } = lessonOf(id).steps.at(-1)!
  expect(title).toMatch(/^Your turn/)
  expect(movesOf(instructions).map(({ type }) => type)).not.toContain('script')
})

it.each(ofKind('challenge', 'exam'))('$id has variants, solutions and shortcuts', ({ id }) => {
  const { variant, exam, steps } = lessonOf(id)
  expect(variant).toBeDefined()
  for (const { title, solutions, mistakes } of steps) {
    expect(solutions.length, title).toBeGreaterThan(1)
    expect(mistakes.length, title).toBeGreaterThan(exam ? 0 : 1)
  }
})

it.each(stories)('$id has three to six steps, each with one sentence and a picture', ({ id }) => {
  const { steps } = lessonOf(id)
  expect([3, 4, 5, 6]).toContain(steps.length)
  for (const { intro, show, prediction } of steps) {
    const paragraphs = intro.map((block) => block.type === 'paragraph' && plainText(block.children))
    expect(paragraphs).toEqual([expect.not.stringContaining('. ')])
    expect(show).toBeDefined()
    expect(prediction).toBeUndefined()
  }
})

it('has the stories and lessons that "How Kubernetes works" links to', () => {
  const page = fs.readFileSync(
    new URL('../../../how-kubernetes-works.html', import.meta.url),
    'utf8',
  )
  const ids = [...page.matchAll(/#lesson=([^"]+)/g)].map(([, id]) => id!)
  expect(ids.filter((id) => !findLesson(id))).toEqual([])
  expect(ids.filter((id) => id.startsWith('story-'))).toEqual(stories.map(({ id }) => id))
})
