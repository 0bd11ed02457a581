import { type BrowserContext, expect, type Page, test } from '@playwright/test'
import type { Pod } from '../src/api/generated/core-v1'
import { randomStream } from '../src/sim/random'
import { Playground, web } from './page'
import { firstRound, rounds } from './rounds'
import { expectStoredUntil, installSecondClient, storedRuns } from './second-client'

/** The number of times that one test kills and reopens its tab. */
const KILLS_PER_TEST = 5
/** A same-origin URL that doesn't run the app but can read the site's storage. */
const INERT_PAGE = '/kubarium.svg'

const pause = (milliseconds: number) => new Promise((resolve) => setTimeout(resolve, milliseconds))

test('a reload in the middle of a rollout restores the same moment', async ({ context, page }) => {
  await installSecondClient(context, undefined, { masters: 1, workers: 3 })
  const playground = new Playground(page)
  await page.goto('/')
  await playground.expectNodesReady(4)
  await playground.apply(web(6, 'nginx:1.27'))
  await playground.expectReady('web-', 6)
  await playground.act(playground.machine('worker-2'), 'Power off')
  await playground.apply(web(6, 'nginx:1.28'))
  await expect.poll(() => playground.pods().count()).toBeGreaterThan(6)
  await playground.pause()
  // The stage may still be catching up, so the expected pods come from the API.
  const before = { pods: await listPods(page), time: await playground.time() }
  await expectStoredUntil(page, before.time)

  await page.reload()
  await expect(playground.machine('worker-2')).toHaveAttribute('data-physical', 'off')
  const shownPods = () =>
    playground
      .pods()
      .evaluateAll((all) =>
        all.map(({ dataset }) => [dataset.name, dataset.node, dataset.ready].join(' ')).sort(),
      )
  await expect.poll(shownPods).toEqual(before.pods.toSorted())
  expect(await playground.time()).toBe(before.time)
  await playground.speed('60×')
  await expect(playground.machine('worker-2')).toHaveAttribute('data-ready', 'Unknown')
})

/** Returns the name, node and readiness of each pod in the API server's watch cache. */
async function listPods(page: Page): Promise<readonly string[]> {
  const path = '/api/v1/namespaces/default/pods'
  const request = { method: 'GET', path, query: { resourceVersion: '0' } }
  const reply = await page.evaluate(
    (request) => window.callEngine({ type: 'send', request }),
    request,
  )
  const { items } = (reply as { response: { body: { items: Pod[] } } }).response.body
  return items.map(({ metadata, spec, status }) => {
    const ready = status?.conditions?.find(({ type }) => type === 'Ready')
    const isReady = ready?.status === 'True' && !metadata.deletionTimestamp
    return [metadata.name, spec.nodeName, isReady].join(' ')
  })
}

/** Repeats an action until it throws, which it does once the tab has closed or crashed. */
async function repeatUntilClosed(act: (n: number) => Promise<unknown>): Promise<void> {
  try {
    for (let n = 0; ; n++) await act(n)
  } catch {
    // The tab has closed or crashed.
  }
}

/** Crashes the tab's renderer process, so that no unload handlers run. */
async function crash(context: BrowserContext, page: Page): Promise<void> {
  const devtools = await context.newCDPSession(page)
  const crashed = page.waitForEvent('crash')
  devtools.send('Page.crash').catch(() => {})
  await crashed
}

async function killTabRepeatedly(
  context: BrowserContext,
  kills: number,
  seed: number,
): Promise<void> {
  const notes: string[] = []
  let [keys, allKeys] = [0, 0]
  await installSecondClient(context, (noteOrKeyCount) => {
    if (typeof noteOrKeyCount === 'string') notes.push(noteOrKeyCount)
    else keys = noteOrKeyCount
  })
  const random = randomStream(seed, 'deaths')
  let id: string | undefined
  for (let round = 0; round < kills; round++) {
    const page = await context.newPage()
    // Restores sessionStorage, as the browser does when it reloads a crashed tab.
    await page.goto(INERT_PAGE)
    if (id) await page.evaluate((run) => sessionStorage.setItem('kubarium.run', run), id)
    await page.goto('/')
    await new Playground(page).expectNodesReady(2)
    await new Playground(page).write('')
    keys = 0
    const writing = repeatUntilClosed(async (n) => {
      await page.evaluate((note) => window.writeNote(note), `note-${round}-${n}`)
      await pause(random.below(200))
    })
    const typing = repeatUntilClosed((n) => page.keyboard.press(String(n % 10)))
    // Wait until one test ConfigMap is old enough that it must have been saved. Killing the tab
    // earlier would test nothing.
    if (round === 0) await expect.poll(() => notes.length).toBeGreaterThan(0)
    await pause(random.below(2000) + (round % 2 === 0 ? 2000 : 0))
    if (random.chance(500)) await crash(context, page)
    await page.close()
    await Promise.all([writing, typing])

    const inertPage = await context.newPage()
    await inertPage.goto(INERT_PAGE)
    const [latest] = [...(await storedRuns(inertPage))].sort((a, b) => b.savedAtMs - a.savedAtMs)
    expect(latest?.isComplete).toBe(true)
    expect(latest?.notes).toEqual(expect.arrayContaining(notes))
    const localStorageJson = await inertPage.evaluate(() =>
      JSON.stringify(Object.values(localStorage)),
    )
    expect(localStorageJson).toContain(Array.from({ length: keys }, (_, n) => n % 10).join(''))
    await inertPage.close()
    id = latest?.id
    allKeys += keys
  }
  expect(allKeys).toBeGreaterThan(0)
}

for (let done = 0; done < rounds; done += KILLS_PER_TEST) {
  const seed = firstRound + done
  const kills = Math.min(KILLS_PER_TEST, rounds - done)
  test(`a tab that is closed or crashes loses nothing older than a second (seed ${seed})`, async ({
    context,
  }) => {
    await killTabRepeatedly(context, kills, seed)
  })
}
