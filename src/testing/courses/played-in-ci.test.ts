import { execFileSync } from 'node:child_process'
import path from 'node:path'
import { expect, it } from 'vitest'
import { builtInLessons } from '../../lessons/catalog'
import { examples } from '../../ui/editor/examples'
import { loadedLessons } from './lesson-texts'
import { isPlayedFully } from './play-built-in'

// `catalog.test.ts` checks that the catalog has every lesson file.
it('CI has a test that plays each lesson and each example', () => {
  const files = ['src/testing/courses/shard-', 'src/testing/gallery/gallery.test.ts']
  const output = execFileSync(
    process.execPath,
    ['node_modules/vitest/vitest.mjs', 'list', ...files, '--json'],
    {
      cwd: path.resolve(import.meta.dirname, '../../..'),
      encoding: 'utf8',
      env: { ...process.env, CI: 'true' },
    },
  )
  const titles = (JSON.parse(output) as { name: string }[]).map(({ name }) => name)
  const expected = [
    ...builtInLessons.map((lesson) => `${lesson.path} passes the bot with seed 1`),
    ...examples.map(({ id, title }) => `the editor's examples > ${id}: ${title}`),
  ]
  expect(expected.filter((title) => !titles.includes(title))).toEqual([])
})

it('CI gives a lesson all its plays after any edit', () => {
  const edited = loadedLessons.map((lesson) => ({ ...lesson, text: `${lesson.text}\n` }))
  expect(edited.every(isPlayedFully)).toBe(true)
  expect(loadedLessons.every(isPlayedFully), 'Record the plays: see releasing.md').toBe(false)
})
