import fs from 'node:fs'
import path from 'node:path'
import { expect, test } from '@playwright/test'
import type { Moment } from '#engine/lab/runs/moment'
import type { ToEngine } from '#hosts/worker/protocol'
import type { RecordedStory } from '#teaching/lessons/recorded-story'

const assets = path.resolve(import.meta.dirname, '../../dist/assets')
const storyFiles = path.resolve(import.meta.dirname, '../../src/teaching/lessons/courses/stories')

/** Runs in the page. Replays a moment's past in a new worker, and returns what it reaches as JSON. */
function replay([script, json]: readonly [string, string]): Promise<string> {
  const { spec, past }: Moment = JSON.parse(json)
  const worker = new Worker(`assets/${script}`, { type: 'module' })
  const post = (message: ToEngine) => worker.postMessage(message)
  post({ type: 'start', spec, speed: 0, past })
  post({ type: 'call', id: 1, method: 'moment', args: [] })
  return new Promise<string>((resolve, reject) => {
    worker.onmessage = ({ data }) => {
      if (data.type === 'result') resolve(JSON.stringify(data.value))
      if (data.type === 'failed') reject(new Error(data.message))
    }
  }).finally(() => worker.terminate())
}

/** `settled` depends on how often it was polled, and a replay adds a speed input to the past. */
const comparable = ({ past, state, ...rest }: Moment) => ({
  ...rest,
  time: past.time,
  state: { ...state, settled: 0 },
})

test("the browser's engine reaches each story's recorded moment", async ({ page }) => {
  const files = fs.readdirSync(assets)
  const script = files.find((file) => file.startsWith('engine.worker-'))!
  const recordings = files.filter((file) => file.startsWith('recorded-story-'))
  expect(recordings).toHaveLength(fs.readdirSync(storyFiles).length)
  await page.goto('/kubarium.svg')
  for (const file of recordings) {
    const { firstMoment }: RecordedStory = JSON.parse(
      fs.readFileSync(path.join(assets, file), 'utf8'),
    )
    const json = await page.evaluate(replay, [script, JSON.stringify(firstMoment)] as const)
    const reached: Moment = JSON.parse(json)
    const { kinds = [] } = firstMoment
    const objects = reached.objects.filter(({ kind = '' }) => kinds.includes(kind))
    expect(comparable({ ...reached, kinds, objects, captions: [] }), file).toEqual(
      comparable(firstMoment),
    )
  }
})

test('a story gives up its engine out of view, and continues when it returns @nightly', async ({
  page,
}) => {
  await page.route('/article.html', (route) =>
    route.fulfill({
      contentType: 'text/html',
      body: `<iframe width="800" height="450" src="player.html#lesson=story-leader"></iframe>
        <div style="height: 3000px"></div>`,
    }),
  )
  await page.goto('/article.html')
  const story = page.frameLocator('iframe')
  const text = story.getByTestId('player-text')
  const time = async () => Number(await story.getByTestId('clock').getAttribute('data-time'))
  await expect(text).toContainText('configmap/first created')
  await expect(story.getByTestId('embedded')).toHaveAttribute('data-phase', 'done')
  const shownAt = await time()

  await page.evaluate(() => scrollTo(0, 3000))
  await expect.poll(() => page.workers()).toHaveLength(0)
  const leftAt = await time()
  expect(leftAt).toBeGreaterThanOrEqual(shownAt)

  await page.evaluate(() => scrollTo(0, 0))
  await expect(text).toContainText('configmap/first created')
  await expect.poll(time).toBeGreaterThan(leftAt)
  await story.getByRole('button', { name: 'Next' }).click()
  await expect(story.getByRole('button', { name: /^Power on master-/ })).toBeVisible()
  expect(page.workers()).toHaveLength(1)
})
