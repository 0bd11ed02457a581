import { type BrowserContext, expect, type Page, test } from '@playwright/test'
import { randomStream } from '#engine/sim/random'
import { Playground, small } from '../support/page'
import { firstRound, rounds } from '../support/rounds'
import { installSecondClient, storedRuns } from '../support/second-client'

/** The number of times that one test kills and reopens its tab. */
const KILLS_PER_TEST = 5
/** A same-origin URL that doesn't run the app but can read the site's storage. */
const INERT_PAGE = '/kubarium.svg'
/** About the interval at which a held key repeats. */
const KEY_INTERVAL_MS = 30

const pause = (milliseconds: number) => new Promise((resolve) => setTimeout(resolve, milliseconds))

/** Repeats an action until it throws, which it does once the tab has closed or crashed. */
async function repeatUntilClosed(act: (n: number) => Promise<unknown>): Promise<void> {
  try {
    for (let n = 0; ; n++) await act(n)
  } catch {
    // The tab has closed or crashed.
  }
}

/**
 * Presses a key, and waits on a timer of the page. Chromium postpones timers and IndexedDB events
 * from a key press until the next frame, so a press in every frame would stop all saving.
 */
async function pressAndWait(page: Page, key: string): Promise<void> {
  await page.keyboard.press(key)
  await page.evaluate(pause, KEY_INTERVAL_MS)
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
    await new Playground(page).open('/', small)
    await new Playground(page).write('')
    keys = 0
    const writing = repeatUntilClosed(async (n) => {
      await page.evaluate((note) => window.writeNote(note), `note-${round}-${n}`)
      await pause(random.below(200))
    })
    const typing = repeatUntilClosed((n) => pressAndWait(page, String(n % 10)))
    // Wait until a ConfigMap and a key press must have been saved. Killing the tab
    // earlier would test nothing.
    if (round === 0) await expect.poll(() => Math.min(notes.length, keys)).toBeGreaterThan(0)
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
  test(`a tab that is closed or crashes loses only its last moments (seed ${seed})`, async ({
    context,
  }) => {
    await killTabRepeatedly(context, kills, seed)
  })
}
