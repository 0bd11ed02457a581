// Each example's one play: its goals, the narrator's words, its export and the pictures of its lines.
// examples.txt has the narrator's two places after each step, and right-choices.json has the answer of each
// prediction, for the test against guessing. `-u` rewrites both.
import fs from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { exportManifests } from '#engine/import-export/export/export-manifests'
import type { ClusterSpec } from '#engine/lab/spec/spec'
import { FakeWallClock } from '#hosts/command/fake-wall-clock'
import { Engine } from '#hosts/worker/engine'
import type { BotEvent } from '#teaching/lessons/bot/plays'
import { testLesson } from '#teaching/lessons/bot/test-lesson'
import { examples } from '#teaching/lessons/examples/catalog'
import { choiceLetter } from '#teaching/lessons/predictions/solution'
import { isLanding, sampleOf } from '../../tools/test-run/landing'
import { openExampleTab } from '../../ui/editor/editor-commands'
import { checkStatements } from '../checkers/statements/check-statements'
import { faultyPictures } from '../page/line-pictures'
import { renderPage } from '../page/page'
import { ExportTarget } from './exported'
import { narratorLine } from './narrator-line'

/** How long a step may keep a class waiting under Auto, on the bot's fake wall clock. */
const waitSecondsMax = 30

const transcript: string[] = []
const rightLetters: Record<string, string> = {}
const target = new ExportTarget()

const playable = examples.filter(({ loadText }) => loadText)

it.each(sampleOf(playable, 3))('DG11: $id plays', async (example) => {
  const engines: Engine[] = []
  const falsehoods: string[] = []
  const startCluster = (spec: ClusterSpec) => {
    const lab = new Engine({ spec, speed: 0, onFailure: expect.fail })
    engines.push(lab)
    void lab.driver
      .loadExtras()
      .then(() => checkStatements(lab.cluster, (one) => falsehoods.push(one)))
    return { lab, clock: new FakeWallClock(lab.driver), close: () => {} }
  }
  const waits: number[] = []
  const onEvent = (event: BotEvent) => {
    if (event.type !== 'stepDone') return
    const { step, rightChoices, waitSeconds = 0 } = event
    waits.push(waitSeconds)
    transcript.push(`${example.id} · ${step.title}: ${narratorLine(engines.at(-1)!.cluster)}`)
    if (!step.prediction) return
    const letter = choiceLetter(step.prediction.choices.indexOf(rightChoices[0]!))
    rightLetters[example.id] = (rightLetters[example.id] ?? '') + letter
  }
  const text = await example.loadText!()
  expect(await testLesson(text, { startCluster, seeds: [1], onEvent })).toEqual([])
  expect.soft(falsehoods[0]).toBeUndefined()
  expect(Math.max(...waits)).toBeLessThanOrEqual(waitSecondsMax)

  const engine = engines.pop()!
  for (const earlier of engines) earlier.close()
  const exported = exportManifests(engine.cluster.actions.userObjects().objects)
  expect(await target.dryRun(exported)).toEqual([])

  const page = await renderPage({ engine })
  openExampleTab(page.owner, example)
  await page.wait()
  expect(await faultyPictures(page)).toEqual([])
})

it.runIf(isLanding)("has the transcript's lines for the examples that a landing plays", () => {
  const recorded = fs.readFileSync(path.join(import.meta.dirname, 'examples.txt'), 'utf8')
  expect(transcript.filter((line) => !recorded.includes(`${line}\n`))).toEqual([])
})

it('has this transcript @nightly', () =>
  expect(`${transcript.join('\n')}\n`).toMatchFileSnapshot('examples.txt'))

it('has these right choices @nightly', () =>
  expect(`${JSON.stringify(rightLetters, null, 2)}\n`).toMatchFileSnapshot('right-choices.json'))
