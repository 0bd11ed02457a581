import { type BrowserContext, expect, type Locator, type Page, test } from '@playwright/test'
import { type Random, randomStream } from '#engine/sim/random'
import { collectConsole, withTimeout } from '../support/diagnostics'
import { minimal, Playground } from '../support/page'
import { firstRound, rounds } from '../support/rounds'
import { installSecondClient, type SavedRun, storedRuns } from '../support/second-client'

const ACTIONS_PER_TAB = 6
/** The timeout of one action in a tab, long enough even for a busy computer. */
const ACTION_TIMEOUT_MS = 100_000

const pause = (milliseconds: number) => new Promise((resolve) => setTimeout(resolve, milliseconds))

/**
 * An init script that reports each write of a run's record to IndexedDB, with an ID of the page
 * load that wrote it.
 */
function reportWrites(): void {
  if (location.protocol === 'about:') return
  const writer = crypto.randomUUID()
  const put = IDBObjectStore.prototype.put
  IDBObjectStore.prototype.put = function (value, key) {
    if (!String(key).includes('/')) window.wrote(String(key), writer)
    return put.call(this, value, key)
  }
}

declare global {
  interface Window {
    wrote(run: string, writer: string): void
  }
}

const actions = ['close', 'reload', 'copy', 'takeOver', 'takeOver', 'wait'] as const
type TabAction = (typeof actions)[number] | 'open' | 'write'

/**
 * Dispatches a click and returns whether the button still existed. A real click would wait for
 * animation frames, which a background tab may not get.
 */
function tryClick(button: Locator): Promise<boolean> {
  return button.dispatchEvent('click', {}, { timeout: 2000 }).then(
    () => true,
    () => false,
  )
}

/** One of the two browser tabs. Its actions include closing and reopening it. */
class Tab {
  readonly #context: BrowserContext
  readonly #name: string
  readonly #random: Random
  #page: Page | undefined
  #notes = 0

  constructor(context: BrowserContext, name: string, random: Random) {
    this.#context = context
    this.#name = name
    this.#random = random
  }

  /** Picks a random action that is possible in the tab's current state. */
  choose(): TabAction {
    return this.#page ? (actions[this.#random.below(9)] ?? 'write') : 'open'
  }

  async act(action: TabAction): Promise<void> {
    if (action === 'open') this.#page = await this.#context.newPage()
    const page = this.#page!
    switch (action) {
      case 'open':
        return new Playground(page).open('/', minimal)
      case 'close':
        this.#page = undefined
        return page.close()
      case 'reload':
        await page.reload()
        return this.#ready()
      case 'copy':
        return this.#copy(page)
      case 'takeOver':
        return this.#takeOver(page)
      case 'wait':
        await pause(this.#random.below(1500))
        return
      case 'write':
        this.#notes += 1
        await page.evaluate((note) => window.writeNote(note), `${this.#name}-${this.#notes}`)
    }
  }

  #ready(): Promise<void> {
    return new Playground(this.#page!).expectNodesReady(3)
  }

  /** Imitates "Duplicate tab": the copy starts with the original tab's sessionStorage. */
  async #copy(page: Page): Promise<void> {
    const opening = page.waitForEvent('popup')
    await page.evaluate(() => void window.open('/'))
    this.#page = await opening
    await this.#ready()
    await page.close()
  }

  /** Opens the most recent stored run that isn't open in any tab, through the Runs dialog. */
  async #takeOver(page: Page): Promise<void> {
    await page.getByTestId('page-menu-toggle').dispatchEvent('click')
    await page.getByRole('menuitem', { name: 'Runs…' }).dispatchEvent('click')
    const dialog = page.getByTestId('runs')
    await expect(dialog.getByTestId('kept-run')).not.toHaveCount(0)
    const earlier = dialog.getByRole('button', { name: /^Open the run/ })
    if ((await earlier.count()) > 0 && (await tryClick(earlier.first()))) {
      // The other tab may have opened the stored run first, in which case the Runs dialog shows an
      // error.
      const isRefused = () => dialog.getByRole('alert').isVisible()
      await expect.poll(async () => !(await dialog.isVisible()) || isRefused()).toBe(true)
    }
    if (await dialog.isVisible()) await tryClick(page.getByRole('button', { name: 'Close' }))
    await expect(dialog).toHaveCount(0)
    await this.#ready()
  }
}

/**
 * Records what both browser tabs write during one round of the test, and checks the stored runs
 * against those writes.
 */
class RoundChecker {
  /** The names of the test ConfigMaps that must be in a stored run by now. */
  readonly oldNotes = new Set<string>()
  /** For each run ID, the page loads that have written the run, in order. */
  readonly #writers = new Map<string, string[]>()

  recordWrite(run: string, writer: string): void {
    const writers = this.#writers.get(run) ?? []
    if (writers.at(-1) !== writer) this.#writers.set(run, [...writers, writer])
  }

  /**
   * Checks the stored runs after both tabs are closed: no run is missing inputs, no test ConfigMap
   * in `oldNotes` is lost, and no two page loads wrote alternately to the same run.
   */
  verify(runs: readonly SavedRun[], history: string): void {
    const incomplete = runs.filter(({ isComplete }) => !isComplete)
    expect(incomplete, history).toEqual([])
    const notes = runs.flatMap((run) => run.notes)
    const lost = [...this.oldNotes].filter((note) => !notes.includes(note))
    expect(lost, history).toEqual([])
    for (const [run, names] of this.#writers) {
      expect(new Set(names).size, `${run} was written by two tabs in turns: ${history}`).toBe(
        names.length,
      )
    }
  }
}

async function runRandomActions(tab: Tab, name: string, actionLog: string[]): Promise<void> {
  for (let n = 0; n < ACTIONS_PER_TAB; n++) {
    const action = tab.choose()
    actionLog.push(`${name}: ${action}`)
    await withTimeout(ACTION_TIMEOUT_MS, `"${action}" in tab ${name}`, tab.act(action))
  }
}

for (let round = firstRound; round < firstRound + rounds; round++) {
  test(`two tabs lose nothing, and never write the same run (round ${round})`, async ({
    browser,
  }) => {
    test.setTimeout(2 * ACTIONS_PER_TAB * ACTION_TIMEOUT_MS)
    const context = await browser.newContext({ reducedMotion: 'reduce' })
    const checker = new RoundChecker()
    await installSecondClient(context, (noteOrKeyCount) => {
      if (typeof noteOrKeyCount === 'string') checker.oldNotes.add(noteOrKeyCount)
    })
    await context.exposeBinding('wrote', (_, run, writer) => checker.recordWrite(run, writer))
    await context.addInitScript(reportWrites)
    const consoleLog = collectConsole(context)
    const actionLog: string[] = []
    const tabs = ['a', 'b'].map((name) => {
      return runRandomActions(
        new Tab(context, name, randomStream(round, `tab ${name}`)),
        name,
        actionLog,
      )
    })
    await Promise.all(tabs).catch((error) => {
      throw new Error([...actionLog, ...consoleLog].join('\n'), { cause: error })
    })
    for (const page of context.pages()) await page.close()
    const inertPage = await context.newPage()
    await inertPage.goto('/kubarium.svg')
    checker.verify(await storedRuns(inertPage), actionLog.join(', '))
    await context.close()
  })
}
