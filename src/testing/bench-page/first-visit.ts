// The bytes of a first visit, and its waits on a slow laptop.
import fs from 'node:fs'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Browser, Page } from '@playwright/test'
import { stringify } from 'yaml'
import { type Measurement, sized } from '../bench/measurement'
import { deployment, firstVisitSettings, openBlankPage, runFirstPod } from './open-page'
import {
  kilobytesOf,
  type PageVisit,
  phases,
  readyMachine,
  requestsByPhase,
  visits,
} from './phase-bytes'
import { startStaticHost } from './static-host'

interface Context {
  readonly browser: Browser
  readonly dist: string
}

const secondWorker = '[data-testid="machine"][data-name="worker-2"]'

const BITS_PER_SECOND = sized(10_000_000, 1_000_000_000)
const ROUND_TRIP_MS = 40
const CPU_SLOWDOWN = sized(4, 1)
const CPU_SLICE_MS = 5

/** In an older build, the player is the page with `?embed`, and has no stories. */
function visitsOf(dist: string): Record<'page' | 'player', PageVisit> {
  if (fs.existsSync(path.join(dist, 'player.html'))) return visits
  return { page: visits.page, player: { ...visits.player, address: '?embed' } }
}

export async function bytes(context: Context): Promise<Measurement[]> {
  const results: Measurement[] = []
  for (const [name, visit] of Object.entries(visitsOf(context.dist))) {
    const requests = await requestsByPhase(context, visit)
    for (const phase of phases) {
      const value = kilobytesOf(requests[phase])
      results.push({ name: `${name}-gzip-until-${phase}`, value, unit: 'kB' })
    }
  }
  return results
}

/** Acts on a page that shows its first picture, and returns the time of each effect. */
type Use = (page: Page) => Promise<{ readonly [event: string]: number }>

const timeOf = (page: Page, selector: string, pattern = '') =>
  page.evaluate(firstFrameWith, { selector, pattern })

const powerOffWorker: Use = async (page) => {
  await page.locator(`${secondWorker} [data-testid="power"]`).dispatchEvent('click')
  return {
    'first-click': await timeOf(page, `${secondWorker}[data-power="off"]`),
    // The build has recorded that click's effect. The first failed visit needs the page's own engine.
    'first-failed-visit': await timeOf(page, '.failure-cross'),
  }
}

const pasteAndApply: Use = async (page) => {
  // An older build, which the benchmark may compare, loses a paste until the editor's panel has loaded.
  await timeOf(page, '[data-testid="apply"]')
  await page.evaluate(
    (text) => {
      const clipboardData = new DataTransfer()
      clipboardData.setData('text/plain', text)
      document.body.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }))
    },
    stringify(deployment('pasted', 2)),
  )
  await timeOf(page, '[role="tab"]', 'pasted')
  await timeOf(page, '[data-testid="apply"]:enabled')
  await page.getByTestId('apply').dispatchEvent('click')
  return { 'first-pasted-pod': await timeOf(page, '[data-testid="pod"][data-name^="pasted"]') }
}

const typeCommand: Use = async (page) => {
  const screen = '[data-testid="terminal-screen"] .xterm-rows'
  await page.getByTestId('terminal-toggle').dispatchEvent('click')
  await timeOf(page, screen, '[$]')
  await page.keyboard.type('kubectl get pods\n')
  return { 'first-command': await timeOf(page, screen, 'RESTARTS') }
}

const startPod: Use = async (page) => {
  const [ready, pod] = await Promise.all([timeOf(page, readyMachine), runFirstPod(page)])
  return { 'node-ready': ready, 'first-pod': pod }
}

const uses = { page: [powerOffWorker, pasteAndApply, typeCommand], player: [startPod] }

/** Each use has a first visit of its own. */
export async function slowVisit(context: Context): Promise<Measurement[]> {
  const results: Measurement[] = []
  for (const name of ['page', 'player'] as const) {
    const visit = visitsOf(context.dist)[name]
    // An untimed visit warms up the browser and the server's gzip cache.
    await requestsByPhase(context, visit)
    const times = {}
    for (const use of uses[name]) Object.assign(times, await timeSlowVisit(context, visit, use))
    for (const [event, time] of Object.entries<number>(times)) {
      results.push({ name: `slow-${name}-${event}`, value: Math.round(time), unit: 'ms' })
    }
  }
  return results
}

async function timeSlowVisit({ browser, dist }: Context, { address }: PageVisit, use: Use) {
  const { origin, close } = await startStaticHost(dist, {
    bitsPerSecond: BITS_PER_SECOND,
    onRequest: () => sleep(ROUND_TRIP_MS),
  })
  const page = await openBlankPage({ browser, origin, settings: firstVisitSettings })
  const restoreCpu = await slowDown(browser)
  try {
    await page.goto(`${origin}/${address}`, { waitUntil: 'commit' })
    const picture = await timeOf(page, '[data-testid="machine"]')
    return { 'first-picture': picture, ...(await use(page)) }
  } finally {
    await restoreCpu()
    await page.close()
    close()
  }
}

/** Runs in the page. Polling would draw frames, which take the CPU from the engine. */
function firstFrameWith(wanted: { selector: string; pattern: string }): Promise<number> {
  const pattern = new RegExp(wanted.pattern)
  return new Promise((resolve) => {
    const check = () => {
      const found = [...document.querySelectorAll(wanted.selector)]
      if (!found.some(({ textContent }) => pattern.test(textContent ?? ''))) return
      observer.disconnect()
      requestAnimationFrame(() => resolve(performance.now()))
    }
    const observer = new MutationObserver(check)
    observer.observe(document, {
      subtree: true,
      childList: true,
      attributes: true,
      characterData: true,
    })
    check()
  })
}

/**
 * Stops and continues the browser's renderers, as `cpulimit` does, until the returned function
 * is called. The CPU throttling of DevTools doesn't apply to workers.
 */
async function slowDown(browser: Browser): Promise<() => Promise<void>> {
  const client = await browser.newBrowserCDPSession()
  let isSlow = CPU_SLOWDOWN > 1
  const cycle = async () => {
    while (isSlow) {
      const start = performance.now()
      const [{ processInfo }] = await Promise.all([
        client.send('SystemInfo.getProcessInfo'),
        sleep(CPU_SLICE_MS),
      ])
      const renderers = processInfo.filter(({ type, id }) => type === 'renderer' && id > 0)
      for (const { id } of renderers) signalIfAlive(id, 'SIGSTOP')
      await sleep((performance.now() - start) * (CPU_SLOWDOWN - 1))
      for (const { id } of renderers) signalIfAlive(id, 'SIGCONT')
    }
  }
  const ended = cycle()
  return () => {
    isSlow = false
    return ended
  }
}

function signalIfAlive(pid: number, signal: NodeJS.Signals): void {
  try {
    process.kill(pid, signal)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error
  }
}
