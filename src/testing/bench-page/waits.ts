// The waits that a class would notice: Back, and the start from a lesson link.
import type { Page } from '@playwright/test'
import type { Measurement } from '../bench/measurement'
import { deploy, type OpenPageOptions, openBlankPage, openPage, runCommands } from './open-page'

const milliseconds = (name: string, value: number) => ({
  name,
  value: Math.round(value),
  unit: 'ms',
})
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true })
const clock = '[data-testid="clock"]'

/** Returns the longest of three waits from a click on Back to the paint of an earlier time. */
async function timeBack(page: Page): Promise<number> {
  const times: number[] = []
  for (let round = 0; round < 3; round += 1) {
    // Let the previous step's animations end.
    await page.waitForTimeout(700)
    const wait = button(page, 'Back').evaluate(async (back: HTMLElement, selector) => {
      const time = () => Number(document.querySelector(selector)?.getAttribute('data-time'))
      const [before, start] = [time(), performance.now()]
      back.click()
      while (!(time() < before) && performance.now() < start + 30_000) {
        await new Promise(requestAnimationFrame)
      }
      await new Promise((painted) => setTimeout(painted))
      return performance.now() - start
    }, clock)
    times.push(await wait)
  }
  return Math.max(...times)
}

async function openPlayer(context: OpenPageOptions, hash = ''): Promise<Page> {
  const page = await openBlankPage(context)
  await page.setViewportSize({ width: 800, height: 450 })
  await page.goto(`${context.origin}/player.html${hash}`)
  await page.waitForSelector(clock)
  return page
}

/** Each opens a page, lets `by` pass, and takes a few steps. */
const places = {
  async follow(context: OpenPageOptions, by: string) {
    const page = await openPage(context)
    await runCommands(page, [{ type: 'advance', by }])
    await page.getByTestId('apply-and-follow').click()
    for (let row = 0; row <= 7; row += 1) {
      if (row > 0) await page.getByTestId('follow-next').click()
      await page.waitForSelector(`[data-position="${row}"][data-busy="false"]`)
    }
    return page
  },
  async 'player-story'(context: OpenPageOptions, by: string) {
    const page = await openPlayer(context, '#lesson=story-worker')
    await runCommands(page, [{ type: 'advance', by }])
    for (let step = 2; step <= 4; step += 1) {
      await button(page, 'Next').click()
      await page.waitForSelector(`[data-step="${step}"]`)
    }
    return page
  },
  async 'player-run'(context: OpenPageOptions, by: string) {
    const page = await openPlayer(context)
    await deploy(page, 'web', 6)
    await runCommands(page, [
      { type: 'advance', by },
      { type: 'powerOff', machine: 'worker-1' },
      { type: 'advance', by: '7m' },
    ])
    return page
  },
}

export async function back(context: OpenPageOptions): Promise<Measurement[]> {
  const results: Measurement[] = []
  for (const [place, open] of Object.entries(places)) {
    for (const [when, by] of Object.entries({ early: '20s', 'after-an-hour': '1h' })) {
      const page = await open(context, by)
      results.push(milliseconds(`back-${place}-${when}`, await timeBack(page)))
      await page.close()
    }
  }
  return results
}

/** Returns the time until `selector` matches, or without one, until a plain visit is interactive. */
async function timeVisit(context: OpenPageOptions, address: string, selector?: string) {
  const page = await openBlankPage(context)
  await page.goto(`${context.origin}/${address}`, { waitUntil: 'commit' })
  const ready = await page.waitForFunction(
    (wanted) =>
      wanted ? document.querySelector(wanted) && performance.now() : window.benchInteractive?.total,
    selector,
  )
  const time = Number(await ready.jsonValue())
  await page.close()
  return time
}

const firstStep = 'body:has([data-step]) [data-testid="machine"]'
const visits = [
  ['plain-visit', '', undefined],
  ['plain-visit-with-editor', '', '[data-testid="editor"][data-state="ready"]'],
  ['lesson-link-cluster', '#lesson=cluster', firstStep],
  ['lesson-link-quorum', '#lesson=quorum', firstStep],
  ['lesson-link-quorum-player', 'player.html#lesson=quorum', firstStep],
] as const

/** Compares medians with a plain visit's. The visits take turns, so that other load affects all. */
export async function lessonLink(context: OpenPageOptions): Promise<Measurement[]> {
  const times = visits.map((): number[] => [])
  for (let round = 0; round < 3; round += 1) {
    for (const [index, [, address, selector]] of visits.entries()) {
      times[index]!.push(await timeVisit(context, address, selector))
    }
  }
  const medians = times.map((all) => all.sort((a, b) => a - b)[1]!)
  return visits.flatMap(([name, address], index) => {
    const time = milliseconds(name, medians[index]!)
    const value = Math.round((100 * time.value) / medians[0]!) / 100
    return address ? [time, { name: `${name}-ratio`, value, unit: '×' }] : [time]
  })
}
