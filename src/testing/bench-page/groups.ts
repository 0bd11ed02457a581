// The benchmark groups of `npm run bench:page`.
import fs from 'node:fs'
import path from 'node:path'
import { gzipSync } from 'node:zlib'
import type { Browser, Page } from '@playwright/test'
import { type Measurement, sized } from '../bench/measurement'
import { addition } from './addition'
import { startChurn } from './churn'
import { classLink } from './class-link'
import { type CpuTime, longestTaskCpuTime } from './cpu-time'
import { bytes, slowVisit } from './first-visit'
import { type FrameTimes, moveView } from './frames'
import { deploy, fillCluster, openPage, runCommands } from './open-page'
import { search } from './search'
import { typeAtTerminal } from './terminal'
import { back, lessonLink, workshopLink } from './waits'

interface BenchContext {
  readonly browser: Browser
  readonly origin: string
  readonly dist: string
}

export const groups: {
  readonly [name: string]: (context: BenchContext) => Promise<Measurement[]>
} = {
  load,
  bytes,
  'slow-visit': slowVisit,
  rest,
  reload,
  shop,
  'workloads-200': twoHundredWorkloads,
  'nodes-30': thirtyNodes,
  'nodes-500': fiveHundredNodes,
  heap,
  terminal,
  back,
  search,
  addition,
  'lesson-link': lessonLink,
  'workshop-link': workshopLink,
  'class-link': classLink,
}

function measurement(name: string, value: number, unit: string): Measurement {
  return { name, value: Math.round(value * 10) / 10, unit }
}

function frameMeasurements(name: string, { median, p95, longestTask }: FrameTimes): Measurement[] {
  return [
    measurement(`${name}-frame-median`, median, 'ms'),
    measurement(`${name}-frame-p95`, p95, 'ms'),
    measurement(`${name}-longest-task`, longestTask, 'ms'),
  ]
}

/**
 * Measures the gzipped JavaScript that the HTML links to, and the time until the default
 * cluster is interactive.
 */
async function load({ browser, origin, dist }: BenchContext): Promise<Measurement[]> {
  const html = fs.readFileSync(path.join(dist, 'index.html'), 'utf8')
  const files = [...html.matchAll(/(?:src|href)="\.?\/?(assets\/[^"]+\.js)"/g)].map(([, f]) => f!)
  const entryBytes = files.reduce(
    (sum, file) => sum + gzipSync(fs.readFileSync(path.join(dist, file))).length,
    0,
  )
  const times: { readonly total: number; readonly afterLoad: number }[] = []
  for (let round = 0; round < sized(3, 1); round += 1) {
    const page = await openPage({ browser, origin })
    await page.waitForFunction(() => window.benchInteractive !== undefined)
    times.push(await page.evaluate(() => window.benchInteractive!))
    await page.close()
  }
  const median = times.sort((a, b) => a.total - b.total)[times.length >> 1]!
  return [
    measurement('entry-js-gzip', entryBytes / 1000, 'kB'),
    measurement('default-cluster-interactive', median.total, 'ms'),
    measurement('default-cluster-interactive-after-load', median.afterLoad, 'ms'),
  ]
}

/**
 * Measures the time until the page is interactive after a reload, for a cluster that has run for an
 * hour.
 */
async function reload(context: BenchContext): Promise<Measurement[]> {
  const results: Measurement[] = []
  for (const disableSharedWorker of [false, true]) {
    const page = await openPage({ ...context, disableSharedWorker })
    await deploy(page, 'web', 30)
    await page.evaluate((by) => window.benchCommand([{ type: 'advance', by }]), sized('1h', '1m'))
    // Wait for the run to be saved. The stored copy lags by at most a second.
    await page.waitForTimeout(1500)
    await page.reload()
    await page.waitForFunction(() => window.benchInteractive !== undefined)
    const { total } = await page.evaluate(() => window.benchInteractive!)
    const suffix = disableSharedWorker ? '-in-a-new-engine' : ''
    results.push(measurement(`reload-after-an-hour${suffix}`, total, 'ms'))
    await page.close()
  }
  return results
}

const REST_MS = sized(15_000, 100)

/** Measures the CPU time of all the browser's processes while the demo runs untouched. */
async function rest({ browser, origin }: BenchContext): Promise<Measurement[]> {
  const system = await browser.newBrowserCDPSession()
  const cpuSeconds = async () => {
    const { processInfo } = await system.send('SystemInfo.getProcessInfo')
    return processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0)
  }
  const page = await browser.newPage({ viewport: { width: 1366, height: 657 } })
  const measure = async (name: string) => {
    await page.waitForTimeout(REST_MS)
    const before = await cpuSeconds()
    await page.waitForTimeout(REST_MS)
    return measurement(name, (((await cpuSeconds()) - before) * 100_000) / REST_MS, '% of a core')
  }
  await page.goto(origin)
  await page.waitForSelector('[data-testid="editor"][data-state="ready"]')
  const results = [await measure('demo-at-rest')]
  await page.getByTestId('visitors-open').click()
  await page.getByTestId('visitors-toggle').click()
  results.push(await measure('demo-without-visitors'))
  await page.close()
  return results
}

const MOVE_MS = sized(6000, 100)

/** Measures both views while 200 requests per second pass through the shop's three tiers. */
async function shop(context: BenchContext): Promise<Measurement[]> {
  const manifest = fs.readFileSync(new URL('../fixtures/shop.yaml', import.meta.url), 'utf8')
  const results: Measurement[] = []
  for (const arrangement of ['machines', 'app']) {
    const page = await openPage({ ...context, settings: { arrangement } })
    await runCommands(page, [
      { type: 'typeLine', session: 'bench', line: `kubectl apply -f - <<'EOF'\n${manifest}EOF` },
      { type: 'advance', by: '2m' },
      {
        type: 'startTraffic',
        from: 'internet',
        url: 'http://shop.example.com/api/',
        perSecond: sized(200, 2),
      },
      // The autoscaler adds pods meanwhile.
      { type: 'advance', by: '90s' },
    ])
    const times = await moveView(page, { milliseconds: MOVE_MS, how: 'rest' })
    const name = `shop-200-requests-${arrangement}`
    results.push(measurement(`${name}-frames`, (times.frames * 1000) / MOVE_MS, '1/s'))
    results.push(...frameMeasurements(name, times))
    await page.close()
  }
  return results
}

/** Measures opening and panning the App view of 200 Deployments. */
async function twoHundredWorkloads(context: BenchContext): Promise<Measurement[]> {
  const page = await openPage({
    ...context,
    spec: { workers: 30 },
    settings: { editorOpen: false },
  })
  await fillCluster(page, sized(200, 30), 2)
  const startTime = performance.now()
  await page.keyboard.press('a')
  await page.locator('.react-flow__node').first().click()
  await page.waitForSelector('[data-arrangement="app"] [data-object^="Deployment/"]')
  const openMs = performance.now() - startTime
  const pan = await moveView(page, { milliseconds: MOVE_MS, how: 'pan' })
  await page.close()
  return [
    measurement('200-workloads-open-and-unfold', openMs, 'ms'),
    ...frameMeasurements('200-workloads-pan', pan),
  ]
}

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
async function thirtyNodes(context: BenchContext): Promise<Measurement[]> {
  const page = await openPage({
    ...context,
    spec: { workers: 30 },
    settings: { editorOpen: false },
  })
  await fillCluster(page, 6, sized(100, 10))
  const loaded = await page.evaluate(() => performance.now())
  const stop = await startChurn(page, DELETES_PER_SECOND)
  const name = '30-nodes-600-pods'
  const results: Measurement[] = []
  for (const [level, zoomSteps] of LEVELS) {
    for (const how of ['pan', 'zoom'] as const) {
      const times = await moveView(page, { milliseconds: MOVE_MS, how, zoomSteps })
      results.push(...frameMeasurements(`${name}-${level}-${how}`, times))
    }
  }
  results.push(
    measurement(`${name}-longest-task-since-load`, await longestTask(page, loaded), 'ms'),
  )
  // Measure CPU time last, because tracing slows the page down.
  const longestCpuMs = await longestTaskCpuTime(context.browser, page, () => panAtEveryLevel(page))
  results.push(measurement(`${name}-most-work-in-a-task`, longestCpuMs, 'ms of CPU'))
  results.push(measurement(`${name}-pod-changes`, await stop(), '1/s'))
  return results
}

const SHORT_MOVE_MS = sized(900, 50)

async function panAtEveryLevel(page: Page): Promise<void> {
  for (const [, zoomSteps] of [...LEVELS, ...LEVELS.toReversed()]) {
    await moveView(page, { milliseconds: SHORT_MOVE_MS, how: 'pan', zoomSteps })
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
async function fiveHundredNodes(context: BenchContext): Promise<Measurement[]> {
  const page = await openPage({
    ...context,
    spec: { workers: sized(500, 30) },
    settings: { editorOpen: false },
  })
  const startTime = performance.now()
  await fillCluster(page, 20, sized(500, 2))
  const fillSeconds = (performance.now() - startTime) / 1000
  const pan = await moveView(page, { milliseconds: MOVE_MS, how: 'pan' })
  const zoom = await moveView(page, { milliseconds: MOVE_MS, how: 'zoom' })
  return [
    measurement('500-nodes-10000-pods-made', fillSeconds, 's'),
    ...frameMeasurements('500-nodes-10000-pods-overview-pan', pan),
    ...frameMeasurements('500-nodes-10000-pods-overview-zoom', zoom),
  ]
}

/**
 * Measures the page's heap, including the DOM but not the engine's worker, before and after an hour
 * of virtual time.
 */
async function heap({ browser, origin }: BenchContext): Promise<Measurement[]> {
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
    start + sized(3_600_000_000, 10_000_000),
    { timeout: 300_000 },
  )
  const after = await heapMegabytes(page)
  return [
    measurement('page-heap-with-editor', before, 'MB'),
    measurement('page-heap-after-an-hour', after, 'MB'),
  ]
}

async function heapMegabytes(page: Page): Promise<number> {
  const client = await page.context().newCDPSession(page)
  await client.send('HeapProfiler.collectGarbage')
  const usage: { readonly [fraction: string]: number } = await client.send('Runtime.getHeapUsage')
  await client.detach()
  const { usedSize = 0, embedderHeapUsedSize = 0, backingStorageSize = 0 } = usage
  return (usedSize + embedderHeapUsedSize + backingStorageSize) / 1e6
}

/** Measures the latencies that a user notices when typing in the terminal. */
async function terminal({ browser, origin }: BenchContext): Promise<Measurement[]> {
  const times = await typeAtTerminal(browser, origin)
  const percentiles = (name: string, values: readonly number[]) => {
    const sorted = [...values].sort((a, b) => a - b)
    const percentile = (fraction: number) => sorted[Math.floor((sorted.length - 1) * fraction)] ?? 0
    return [
      measurement(`${name}-median`, percentile(0.5), 'ms'),
      measurement(`${name}-p95`, percentile(0.95), 'ms'),
    ]
  }
  const cpuMeasurements = (name: string, { longest, page, workers }: CpuTime) => [
    measurement(`${name}-most-work-in-a-task`, longest, 'ms of CPU'),
    measurement(`${name}-work-of-page`, page, 'ms of CPU'),
    measurement(`${name}-work-of-workers`, workers, 'ms of CPU'),
  ]
  return [
    measurement('terminal-open', times.open, 'ms'),
    measurement('terminal-first-command', times.first, 'ms'),
    ...percentiles('terminal-later-command', times.later),
    ...percentiles('terminal-key-echo', times.keys),
    ...percentiles('terminal-printing-10000-lines-frame', times.printing),
    ...percentiles('terminal-scrolling-10000-lines-frame', times.scrolling),
    ...cpuMeasurements('terminal-47-keys', times.keyWork),
    ...cpuMeasurements('terminal-12-commands', times.commandWork),
    ...cpuMeasurements('terminal-printing-10000-lines', times.printingWork),
  ]
}
