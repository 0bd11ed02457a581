// Tests built-in lessons with the bot. `npm run lesson -- test FILE` does so with three seeds.

import { createHash } from 'node:crypto'
import { expect, it } from 'vitest'
import type { Cluster } from '#engine/cluster/cluster'
import { formatProblem } from '#hosts/command/lesson-files'
import type { Engine } from '#hosts/worker/engine'
import type { BotEvent } from '#teaching/lessons/bot/plays'
import { revisionOf } from '#teaching/lessons/format/revision'
import { choiceLetter } from '#teaching/lessons/predictions/solution'
import answers from '../../teaching/lessons/predictions/answers.json'
import { isLanding } from '../../tools/test-run/landing'
import { narratorLine } from '../gallery/narrator-line'
import { parseValidLesson } from '../stored/student'
import { challengeCauses } from './challenge-causes'
import { type LoadedLesson, loadedLessons } from './lesson-texts'
import { playLesson } from './play-lesson'
import playedTexts from './played-texts.json'
import { writeEntry } from './record-revision'
import { watchHiddenVisits, watchResults } from './watch-results'

/** The number of `shard-N.test.ts` files. Vitest runs files in parallel, but not their tests. */
const shardCount = 4
/** How long a step may keep a learner waiting under Auto, on the bot's fake wall clock. */
const waitSecondsMax = 30

/** `narrated/` has the narrator's two places after each of this course's steps. `-u` rewrites it. */
const firstCourse = 'basics'

const hashOfText = (text: string): string =>
  createHash('sha256').update(text).digest('hex').slice(0, 12)

interface LessonCase extends Pick<LoadedLesson, 'path' | 'text'> {
  readonly playsOnlyFirstSolutions?: boolean
}

export function testLessons(lessons: readonly LessonCase[], seed: number): void {
  for (const lesson of lessons) {
    const title = `${lesson.path} passes the bot with seed ${seed}`
    it(title, () => expectToPass(lesson, seed))
  }
}

async function expectToPass(lesson: LessonCase, seed: number): Promise<void> {
  const { path, text, playsOnlyFirstSolutions = false } = lesson
  const letterByLine = new Map<number, string>()
  const longWaits: string[] = []
  const transcript: string[] = []
  let playing: Cluster | undefined
  let playCount = 0
  const onEvent = (event: BotEvent) => {
    if (event.type === 'play') playCount++
    if (event.type !== 'stepDone') return
    const { prediction, line, title } = event.step
    if ((event.waitSeconds ?? 0) > waitSecondsMax)
      longWaits.push(`${title}: ${event.waitSeconds} s`)
    const right = prediction?.choices.indexOf(event.rightChoices[0]!)
    if (playCount === 1) transcript.push(`${title}: ${narratorLine(playing!)}\n`)
    letterByLine.set(line, right === undefined ? '-' : choiceLetter(right))
  }
  const [, challenge] = /fix-it\/(\d+)-/.exec(path) ?? []
  let causes: readonly (string | undefined)[] | undefined
  const unexplained = new Set<string>()
  const [parsed, hiddenFailures] = [parseValidLesson(text), new Set<string>()]
  const lastChecks = new WeakMap<Cluster, () => void>()
  const onClose = ({ cluster }: Engine) => lastChecks.get(cluster)?.()
  const onStepBegin = ({ cluster }: Engine) => {
    playing = cluster
    if (!lastChecks.has(cluster)) {
      lastChecks.set(cluster, watchResults(cluster, unexplained))
      watchHiddenVisits(cluster, parsed, hiddenFailures)
    }
    if (challenge) causes ??= cluster.diagnose().entries.map(({ cause }) => cause?.type)
  }
  const options = { onEvent, seeds: [seed], playsOnlyFirstSolutions }
  const problems = await playLesson(text, options, { onStepBegin, onClose })
  if (challenge) expect(causes).toContain(challengeCauses[Number(challenge) - 1])
  const lines = problems.map((problem) => formatProblem(path, problem))
  expect(lines, `To reproduce: npx vitest run src/testing/courses -t ${path}`).toEqual([])
  expect(
    [...unexplained],
    'DG15: every write ends in an effect, a cause or neither, and says so',
  ).toEqual([])
  expect([...hiddenFailures], 'No visit fails before a step shows Visitors').toEqual([])
  expect(playCount).toBeGreaterThan(0)
  const id = loadedLessons.find((loaded) => loaded.path === path)?.id
  if (id && seed === 1 && path.includes(`/${firstCourse}/`))
    await expect(transcript.join('')).toMatchFileSnapshot(`narrated/${id}.txt`)
  // The player paces a story by its own speeds.
  if (id && !path.includes('/stories/')) expect(longWaits).toEqual([])
  if (id && !playsOnlyFirstSolutions && process.env.KUBARIUM_RECORD === '1') {
    writeEntry('src/testing/courses/played-texts.json', path, hashOfText(text))
  }
  const letters = [...letterByLine.values()].join('')
  if (id === undefined || !/\w/.test(letters)) return
  const entry = [revisionOf(parsed), letters]
  expect(answers, 'Update src/teaching/lessons/predictions/answers.json').toMatchObject({
    [id]: entry,
  })
}

/** Whether a landing gives a lesson all its plays, because it was edited since they last passed. */
export const isPlayedFully = ({ path, text }: LessonCase): boolean =>
  (playedTexts as Record<string, string>)[path] !== hashOfText(text)

/** Returns every fourth lesson of the catalog. Shards are numbered from 1. */
export function lessonsOfShard(shard: number): readonly LessonCase[] {
  const cases = loadedLessons.map((lesson) => ({
    ...lesson,
    playsOnlyFirstSolutions: isLanding && !isPlayedFully(lesson),
  }))
  return cases.filter((_, index) => index % shardCount === shard - 1)
}

export const testShard = (shard: number): void => testLessons(lessonsOfShard(shard), 1)
