// The waits that a class would notice: Back, and the start from the link of a lesson or a workshop.

import { randomBytes } from 'node:crypto'
import type { Page } from '@playwright/test'
import { strToU8, zipSync } from 'fflate'
import { type Measurement, sized } from '../bench/measurement'
import { web } from '../page/manifests'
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
  for (let round = 0; round < sized(3, 1); round += 1) {
    // Let the previous step's animations end.
    await page.waitForTimeout(700)
    const wait = page
      .getByRole('button', { name: /^(Back|Step back)$/ })
      .evaluate(async (back: HTMLElement, selector) => {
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
    await page.getByTestId('apply-menu').click()
    await page.getByRole('menuitem', { name: 'Apply step by step' }).click()
    for (let row = 0; row <= 7; row += 1) {
      if (row > 0) await page.getByTestId('follow-next').click()
      await page.waitForSelector(`[data-position="${row}"][data-busy="false"]`)
    }
    return page
  },
  async 'player-story'(context: OpenPageOptions, by: string) {
    const page = await openPlayer(context, '#lesson=story-worker')
    await page.getByText('Loading the simulator').waitFor({ state: 'detached' })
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

const moments = { early: '20s', ...sized({ 'after-an-hour': '1h' }, {}) }

export async function back(context: OpenPageOptions): Promise<Measurement[]> {
  const results: Measurement[] = []
  for (const [place, open] of Object.entries(places)) {
    for (const [when, by] of Object.entries(moments)) {
      const page = await open(context, by)
      results.push(milliseconds(`back-${place}-${when}`, await timeBack(page)))
      await page.close()
    }
  }
  return results
}

const now = (page: Page) => page.evaluate(() => performance.now())

/** Returns when a plain visit shows Ready nodes, and when its cluster has run a first command. */
async function timePlainVisit(context: OpenPageOptions) {
  const page = await openBlankPage(context)
  await page.goto(context.origin, { waitUntil: 'commit' })
  const interactive = await page.waitForFunction(() => window.benchInteractive?.total)
  await runCommands(page, [])
  const times = { 'first-command': await now(page), usable: Number(await interactive.jsonValue()) }
  await page.close()
  return times
}

async function timeLink(
  context: OpenPageOptions,
  address: string,
  archive?: Buffer,
): Promise<number> {
  const page = await openBlankPage(context)
  if (archive) await page.route('**/workshops/*.zip', (route) => route.fulfill({ body: archive }))
  await page.goto(`${context.origin}/${address}`, { waitUntil: 'commit' })
  await page.waitForFunction(() =>
    document.querySelector('body:has([data-step], .workshop-text) [data-testid="machine"]'),
  )
  const time = await now(page)
  await page.close()
  return time
}

const links = {
  'lesson-link-cluster': '#lesson=cluster',
  'lesson-link-quorum': '#lesson=quorum',
  'lesson-link-quorum-player': 'player.html#lesson=quorum',
}

/** Compares medians with a plain visit's. The visits take turns, so that other load affects all. */
export async function lessonLink(context: OpenPageOptions): Promise<Measurement[]> {
  const rounds: Record<string, number>[] = []
  while (rounds.length < sized(3, 1)) {
    const round: Record<string, number> = await timePlainVisit(context)
    for (const [name, address] of Object.entries(links))
      round[name] = await timeLink(context, address)
    rounds.push(round)
  }
  const median = (name: string) =>
    rounds.map((round) => round[name]!).sort((a, b) => a - b)[rounds.length >> 1]!
  const baselines = ['usable', 'first-command']
  return [
    ...baselines.map((name) => milliseconds(`plain-visit-${name}`, median(name))),
    ...Object.keys(links).flatMap((name) => [
      milliseconds(name, median(name)),
      ...baselines.map((baseline) => ({
        name: `${name}-to-${baseline}`,
        value: Math.round((100 * median(name)) / median(baseline)) / 100,
        unit: '×',
      })),
    ]),
  ]
}

/** A course of 500 files and 5 MB: each of 100 chapters has a page, a picture and three manifests. */
function largeCourse(): Buffer {
  const section =
    'Apply [the manifest](a.yaml), and watch its pods.\n\n    kubectl apply -f a.yaml\n\n'
  const manifest = strToU8(web(2, 'nginx:1.27'))
  const chapters = Array.from({ length: sized(100, 2) }, (_, number) => [
    `course/${number}`,
    {
      'README.md': strToU8(`# Chapter\n\n![](a.png)\n\n${section.repeat(30)}`),
      'a.png': randomBytes(50_000),
      'a.yaml': manifest,
      'b.yaml': manifest,
      'c.yaml': manifest,
    },
  ])
  return Buffer.from(zipSync(Object.fromEntries(chapters)))
}

export async function workshopLink(context: OpenPageOptions): Promise<Measurement[]> {
  const archive = largeCourse()
  const rounds: { readonly time: number; readonly ratio: number }[] = []
  while (rounds.length < sized(3, 1)) {
    const time = await timeLink(context, '#workshop=workshops/course.zip', archive)
    rounds.push({ time, ratio: time / (await timeLink(context, links['lesson-link-cluster'])) })
  }
  const { time, ratio } = rounds.sort((a, b) => a.ratio - b.ratio)[rounds.length >> 1]!
  return [
    milliseconds('workshop-link', time),
    { name: 'workshop-link-to-lesson-link', value: Math.round(100 * ratio) / 100, unit: '×' },
  ]
}
