// Tests built-in lessons with the bot. `npm run lesson -- test FILE` does so with three seeds.
import { expect, it } from 'vitest'
import { startBotCluster } from '../../hosts/server/bot-cluster'
import { formatProblem } from '../../hosts/server/lesson-files'
import type { BotEvent } from '../../lessons/bot/plays'
import { testLesson } from '../../lessons/bot/test-lesson'
import { revisionOf } from '../../lessons/format/revision'
import answers from '../../lessons/predictions/answers.json'
import { choiceLetter } from '../../lessons/predictions/solution'
import { ciSample } from '../fixtures/ci-sample'
import { parseValidLesson } from '../stored/student'
import { type LoadedLesson, loadedLessons } from './lesson-texts'

/** The number of `shard-N.test.ts` files. Vitest runs files in parallel, but not their tests. */
const shardCount = 4
const lessonTimeoutMs = 300_000

export function testLessons(
  lessons: readonly Pick<LoadedLesson, 'path' | 'text'>[],
  seed: number,
): void {
  it.each(lessons)(
    `$path passes the bot with seed ${seed}`,
    async ({ path, text }) => {
      const letterByLine = new Map<number, string>()
      const onEvent = (event: BotEvent) => {
        if (event.type !== 'stepDone') return
        const { prediction, line } = event.step
        const right = prediction?.choices.indexOf(event.rightChoices[0]!)
        letterByLine.set(line, right === undefined ? '-' : choiceLetter(right))
      }
      const options = { onEvent, startCluster: startBotCluster, seeds: [seed], isQuick: true }
      const problems = await testLesson(text, options)
      expect(problems.map((problem) => formatProblem(path, problem))).toEqual([])
      const id = loadedLessons.find((lesson) => lesson.path === path)?.id
      const letters = [...letterByLine.values()].join('')
      if (id === undefined || !/\w/.test(letters)) return
      const entry = [revisionOf(parseValidLesson(text)), letters]
      expect(answers, 'Update src/lessons/predictions/answers.json').toMatchObject({ [id]: entry })
    },
    lessonTimeoutMs,
  )
}

/** Tests every fourth lesson of the catalog. Shards are numbered from 1. */
export function testShard(shard: number): void {
  testLessons(
    ciSample(loadedLessons).filter((_, index) => index % shardCount === shard - 1),
    1,
  )
}
