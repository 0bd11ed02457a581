// The benchmark groups of `npm run bench:page`.
import fs from 'node:fs'
import path from 'node:path'
import { gzipSync } from 'node:zlib'
import type { Browser, Page } from '@playwright/test'
import type { Measurement } from '../bench/measurement'
import { startChurn } from './churn'
import { type FrameTimes, moveView } from './frames'
import { deploy, fill, openPage } from './lab-page'
import { mostWorkInTask, type OwnWork } from './own-work'
import { typeAtTerminal } from './terminal'

interface Place {
  readonly browser: Browser
  readonly origin: string
  readonly dist: string
}

export const groups: { readonly [name: string]: (place: Place) => Promise<Measurement[]> } = {
  load,
  reload,
  'nodes-30': thirtyNodes,
  'nodes-500': fiveHundredNodes,
  heap,
  terminal,
}

function figure(name: string, value: number, unit: string): Measurement {
  return { name, value: Math.round(value * 10) / 10, unit }
}

function framesOf(name: string, { median, p95, longestTask }: FrameTimes): Measurement[] {
  return [
    figure(`${name}-frame-median`, median, 'ms'),
    figure(`${name}-frame-p95`, p95, 'ms'),
    figure(`${name}-longest-task`, longestTask, 'ms'),
  ]
}

/**
 * Measures the gzipped JavaScript needed for the first paint, and the time until the default
 * cluster is interactive.
 */
async function load({ browser, origin, dist }: Place): Promise<Measurement[]> {
  const html = fs.readFileSync(path.join(dist, 'index.html'), 'utf8')
  const files = [...html.matchAll(/(?:src|href)="\.?\/?(assets\/[^"]+\.js)"/g)].map(([, f]) => f!)
  const bytes = files.reduce(
    (sum, file) => sum + gzipSync(fs.readFileSync(path.join(dist, file))).length,
    0,
  )
  const times: { readonly total: number; readonly afterLoad: number }[] = []
  for (let round = 0; round < 3; round += 1) {
    const page = await openPage({ browser, origin })
    await page.waitForFunction(() => window.benchInteractive !== undefined)
    times.push(await page.evaluate(() => window.benchInteractive!))
    await page.close()
  }
  const median = times.sort((a, b) => a.total - b.total)[1]!
  return [
    figure('entry-js-gzip', bytes / 1000, 'kB'),
    figure('default-cluster-interactive', median.total, 'ms'),
    figure('default-cluster-interactive-after-load', median.afterLoad, 'ms'),
  ]
}

/**
 * Measures the time until the page is interactive after a reload, for a cluster that has run for an
 * hour.
 */
async function reload(place: Place): Promise<Measurement[]> {
  const results: Measurement[] = []
  for (const endsWithPage of [false, true]) {
    const page = await openPage({ ...place, endsWithPage })
    await deploy(page, 'web', 30)
    await page.evaluate(() => window.benchCommand([{ type: 'advance', by: '1h' }]))
    // Wait for the run to be saved. The stored copy lags by at most a second.
    await page.waitForTimeout(1500)
    await page.reload()
    await page.waitForFunction(() => window.benchInteractive !== undefined)
    const { total } = await page.evaluate(() => window.benchInteractive!)
    const where = endsWithPage ? '-in-a-new-engine' : ''
    results.push(figure(`reload-after-an-hour${where}`, total, 'ms'))
    await page.close()
  }
  return results
}

const MOVE_MS = 6000
/** The churn rate. Each deletion and replacement of a pod produces about four watch events. */
const DELETES_PER_SECOND = 13
const ZOOM_TO_CARDS = 4
const ZOOM_TO_DETAIL = 7

const LEVELS = [
  ['overview', 0],
  ['cards', ZOOM_TO_CARDS],
  ['detail', ZOOM_TO_DETAIL],
] as const

/** Measures panning and zooming at every zoom level on 30 nodes, while pods are being replaced. */
async function thirtyNodes(place: Place): Promise<Measurement[]> {
  const page = await openPage({ ...place, spec: { workers: 30 }, settings: { editorOpen: false } })
  await fill(page, 6, 100)
  const loaded = await page.evaluate(() => performance.now())
  const stop = await startChurn(page, DELETES_PER_SECOND)
  const name = '30-nodes-600-pods'
  const results: Measurement[] = []
  for (const [level, zoomSteps] of LEVELS) {
    for (const how of ['pan', 'zoom'] as const) {
      const times = await moveView(page, { milliseconds: MOVE_MS, how, zoomSteps })
      results.push(...framesOf(`${name}-${level}-${how}`, times))
    }
  }
  results.push(figure(`${name}-longest-task-since-load`, await longestTask(page, loaded), 'ms'))
  // Measure CPU time last, because tracing slows the page down.
  const work = await mostWorkInTask(place.browser, page, () => throughLevels(page))
  results.push(figure(`${name}-most-work-in-a-task`, work, 'ms of CPU'))
  results.push(figure(`${name}-pod-changes`, await stop(), '1/s'))
  return results
}

const BRIEFLY_MS = 900

async function throughLevels(page: Page): Promise<void> {
  for (const [, zoomSteps] of [...LEVELS, ...LEVELS.toReversed()]) {
    await moveView(page, { milliseconds: BRIEFLY_MS, how: 'pan', zoomSteps })
  }
}

/**
 * Returns the duration of the page's longest task after `since`, including while it was idle or
 * changing zoom levels.
 */
function longestTask(page: Page, since: number): Promise<number> {
  return page.evaluate((from) => {
    const tasks = window.benchLongTasks.filter(({ start }) => start >= from)
    return Math.max(0, ...tasks.map(({ duration }) => duration))
  }, since)
}

/**
 * Measures the overview of 500 nodes and 10,000 pods, the largest cluster that the page is meant to
 * show.
 */
async function fiveHundredNodes(place: Place): Promise<Measurement[]> {
  const page = await openPage({ ...place, spec: { workers: 500 }, settings: { editorOpen: false } })
  const began = performance.now()
  await fill(page, 20, 500)
  const made = (performance.now() - began) / 1000
  const pan = await moveView(page, { milliseconds: MOVE_MS, how: 'pan' })
  const zoom = await moveView(page, { milliseconds: MOVE_MS, how: 'zoom' })
  return [
    figure('500-nodes-10000-pods-made', made, 's'),
    ...framesOf('500-nodes-10000-pods-overview-pan', pan),
    ...framesOf('500-nodes-10000-pods-overview-zoom', zoom),
  ]
}

/**
 * Measures the page's heap, including the DOM but not the engine's worker, before and after an hour
 * of virtual time.
 */
async function heap({ browser, origin }: Place): Promise<Measurement[]> {
  const page = await openPage({ browser, origin, settings: { editorOpen: true } })
  await page.waitForSelector('[data-testid="editor"][data-state="ready"]')
  await page.getByTestId('apply').click()
  await page.waitForFunction(
    () => document.querySelectorAll('[data-testid="pod"][data-ready="true"]').length >= 3,
  )
  const before = await heapMegabytes(page)
  await page.evaluate(() => window.benchCommand([{ type: 'speed', speed: 60 }]))
  const time = () =>
    Number(document.querySelector('[data-testid="clock"]')?.getAttribute('data-time'))
  const start = await page.evaluate(time)
  await page.waitForFunction(
    (end) =>
      Number(document.querySelector('[data-testid="clock"]')?.getAttribute('data-time')) >= end,
    start + 3_600_000_000,
    { timeout: 300_000 },
  )
  const after = await heapMegabytes(page)
  return [
    figure('page-heap-with-editor', before, 'MB'),
    figure('page-heap-after-an-hour', after, 'MB'),
  ]
}

async function heapMegabytes(page: Page): Promise<number> {
  const client = await page.context().newCDPSession(page)
  await client.send('HeapProfiler.collectGarbage')
  const usage: { readonly [part: string]: number } = await client.send('Runtime.getHeapUsage')
  await client.detach()
  const { usedSize = 0, embedderHeapUsedSize = 0, backingStorageSize = 0 } = usage
  return (usedSize + embedderHeapUsedSize + backingStorageSize) / 1e6
}

/** Measures the latencies that a user notices when typing in the terminal. */
async function terminal({ browser, origin }: Place): Promise<Measurement[]> {
  const times = await typeAtTerminal(browser, origin)
  const spread = (name: string, values: readonly number[]) => {
    const sorted = [...values].sort((a, b) => a - b)
    const at = (part: number) => sorted[Math.floor((sorted.length - 1) * part)] ?? 0
    return [figure(`${name}-median`, at(0.5), 'ms'), figure(`${name}-p95`, at(0.95), 'ms')]
  }
  const work = (name: string, { longest, page, workers }: OwnWork) => [
    figure(`${name}-most-work-in-a-task`, longest, 'ms of CPU'),
    figure(`${name}-work-of-page`, page, 'ms of CPU'),
    figure(`${name}-work-of-workers`, workers, 'ms of CPU'),
  ]
  return [
    figure('terminal-open', times.open, 'ms'),
    figure('terminal-first-command', times.first, 'ms'),
    ...spread('terminal-later-command', times.later),
    ...spread('terminal-key-echo', times.keys),
    ...spread('terminal-printing-10000-lines-frame', times.printing),
    ...spread('terminal-scrolling-10000-lines-frame', times.scrolling),
    ...work('terminal-47-keys', times.keyWork),
    ...work('terminal-12-commands', times.commandWork),
    ...work('terminal-printing-10000-lines', times.printingWork),
  ]
}
