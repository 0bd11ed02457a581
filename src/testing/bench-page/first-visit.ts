// The bytes of a first visit, and its waits on a slow laptop.
import fs from 'node:fs'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Browser } from '@playwright/test'
import type { Measurement } from '../bench/measurement'
import { firstVisitSettings, openBlankPage, runFirstPod } from './open-page'
import {
  kilobytesOf,
  phases,
  readyMachine,
  requestsByPhase,
  type Visit,
  visits,
} from './phase-bytes'
import { startStaticHost } from './static-host'

interface Context {
  readonly browser: Browser
  readonly dist: string
}

const secondWorker = '[data-testid="machine"][data-name="worker-2"]'

const BITS_PER_SECOND = 10_000_000
const ROUND_TRIP_MS = 40
const CPU_SLOWDOWN = 4
const CPU_SLICE_MS = 5

/** In an older build, the player is the page with `?embed`, and has no stories. */
function visitsOf(dist: string): Record<'page' | 'player', Visit> {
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

export async function slowVisit(context: Context): Promise<Measurement[]> {
  const results: Measurement[] = []
  for (const name of ['page', 'player'] as const) {
    const visit = visitsOf(context.dist)[name]
    // An untimed visit warms up the browser and the server's gzip cache.
    await requestsByPhase(context, visit)
    for (const [event, time] of Object.entries(await timeSlowVisit(context, visit))) {
      results.push({ name: `slow-${name}-${event}`, value: Math.round(time), unit: 'ms' })
    }
  }
  return results
}

async function timeSlowVisit({ browser, dist }: Context, { address }: Visit) {
  const { origin, close } = await startStaticHost(dist, {
    bitsPerSecond: BITS_PER_SECOND,
    onRequest: () => sleep(ROUND_TRIP_MS),
  })
  const page = await openBlankPage({ browser, origin, settings: firstVisitSettings })
  const timeOf = (selector: string) => page.evaluate(firstFrameWith, selector)
  const restoreCpu = await slowDown(browser)
  try {
    await page.goto(`${origin}/${address}`, { waitUntil: 'commit' })
    const picture = await timeOf('[data-testid="machine"]')
    // The page of a first visit has an app already, and asks for this click.
    if (await page.locator('#demo-moment').count()) {
      await page.locator(`${secondWorker} [data-testid="power"]`).dispatchEvent('click')
      return {
        'first-picture': picture,
        'first-click': await timeOf(`${secondWorker}[data-power="off"]`),
        // The build has recorded that click's effect. The first failed visit needs the page's own engine.
        'first-failed-visit': await timeOf('.failure-cross'),
      }
    }
    const [ready, pod] = await Promise.all([timeOf(readyMachine), runFirstPod(page)])
    return { 'first-picture': picture, 'node-ready': ready, 'first-pod': pod }
  } finally {
    await restoreCpu()
    await page.close()
    close()
  }
}

/** Runs in the page. Polling would draw frames, which take the CPU from the engine. */
function firstFrameWith(selector: string): Promise<number> {
  return new Promise((resolve) => {
    const check = () => {
      if (!document.querySelector(selector)) return
      observer.disconnect()
      requestAnimationFrame(() => resolve(performance.now()))
    }
    const observer = new MutationObserver(check)
    observer.observe(document, { subtree: true, childList: true, attributes: true })
    check()
  })
}

/**
 * Stops and continues the browser's renderers, as `cpulimit` does, until the returned function
 * is called. The CPU throttling of DevTools doesn't apply to workers.
 */
async function slowDown(browser: Browser): Promise<() => Promise<void>> {
  const client = await browser.newBrowserCDPSession()
  let isSlow = true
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
