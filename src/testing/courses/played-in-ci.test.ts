import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { builtInLessons } from '#teaching/lessons/catalog'
import { loadedLessons } from './lesson-texts'
import { isPlayedFully, lessonsOfShard } from './play-built-in'

// `catalog.test.ts` checks that the catalog has every lesson file.
it('CI has a test that plays each lesson', () => {
  const played = fs
    .readdirSync(import.meta.dirname)
    .filter((name) => name.startsWith('shard-'))
    .map((name) => fs.readFileSync(path.join(import.meta.dirname, name), 'utf8'))
    .flatMap((text) => lessonsOfShard(Number(/^testShard\((\d+)\)$/m.exec(text)?.[1])))
  const pathsOf = (lessons: readonly { path: string }[]) => lessons.map((one) => one.path).sort()
  expect(pathsOf(played)).toEqual(pathsOf(builtInLessons))
})

it('CI gives a lesson all its plays after any edit', () => {
  const edited = loadedLessons.map((lesson) => ({ ...lesson, text: `${lesson.text}\n` }))
  expect(edited.every(isPlayedFully)).toBe(true)
  expect(loadedLessons.every(isPlayedFully), 'Record the plays: see releasing.md').toBe(false)
})
