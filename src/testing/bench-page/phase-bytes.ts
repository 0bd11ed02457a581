// Counts the gzipped bytes that a first visit requests in each phase, without fonts.
import { EventEmitter, once } from 'node:events'
import fs from 'node:fs'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Browser } from '@playwright/test'
import { type EngineScripts, findEngineScripts } from '../../tools/plugins/engine-scripts'
import { firstVisitSettings, openBlankPage, runFirstPod } from './open-page'
import { type HostedRequest, startStaticHost } from './static-host'

/**
 * `picture` is all that a visit requests while the extras, or the whole engine, are withheld. `pod` adds them, and
 * what the engine requests until a first pod is Ready. `idle` adds what follows without a click.
 */
export const phases = ['picture', 'pod', 'idle'] as const
export type LoadPhase = (typeof phases)[number]

export interface PageVisit {
  readonly address: string
  /** The engine's script that is withheld at first. The worker's withholds the extras too. */
  readonly withheld: keyof EngineScripts
  /** Selectors of what the visit shows without that script, and in the end. */
  readonly first: string
  readonly last: string
}

export const readyMachine = '[data-testid="machine"][data-ready="True"]'
export const visits = {
  page: {
    address: '',
    withheld: 'extras',
    first: readyMachine,
    last: '[data-testid="editor"][data-state="ready"]',
  },
  player: { address: 'player.html', withheld: 'extras', first: readyMachine, last: readyMachine },
  // This story has the largest first picture, because it begins in the App view.
  story: {
    address: 'player.html#lesson=story-rollout',
    withheld: 'worker',
    first: '.player-stage [data-testid="pod"]',
    last: '[data-step]',
  },
} satisfies Record<string, PageVisit>

/** A phase ends after this time without a request. A busy computer may therefore count too little. */
const QUIET_MS = 500

function engineScriptsIn(dist: string): EngineScripts {
  const files = fs.readdirSync(path.join(dist, 'assets')).map((name) => `assets/${name}`)
  return findEngineScripts(files, (file) => fs.readFileSync(path.join(dist, file), 'utf8'))
}

export const kilobytesOf = (requests: readonly HostedRequest[]): number =>
  Math.round(requests.reduce((sum, { gzipBytes }) => sum + gzipBytes, 0) / 1000)

/** Returns the requests from the start of the visit to the end of each phase. */
export async function requestsByPhase(
  { browser, dist }: { readonly browser: Browser; readonly dist: string },
  visit: PageVisit,
): Promise<Record<LoadPhase, readonly HostedRequest[]>> {
  const requests: HostedRequest[] = []
  const scripts = engineScriptsIn(dist)
  const withheld = [...scripts[visit.withheld], ...scripts.extras]
  const engine = new EventEmitter()
  const released = once(engine, 'release')
  let isReleased = false
  const { origin, close } = await startStaticHost(dist, {
    onRequest(request) {
      // While a prefetch is withheld, a browser may stop waiting for it and request the file again.
      const isAskedAgain =
        !isReleased &&
        request.file === withheld[0] &&
        requests.some(({ file }) => file === withheld[0])
      if (!isAskedAgain && !/\.(woff2|ttf)$/.test(request.file)) requests.push(request)
      // Withholding their imports too would block all of the browser's connections to the host.
      return request.file === withheld[0] ? released : undefined
    },
  })
  const page = await openBlankPage({ browser, origin, settings: firstVisitSettings })
  const waitForQuiet = async (selector: string) => {
    await page.waitForSelector(selector, { state: 'attached', timeout: 120_000 })
    for (let count = 0; count < requests.length; await sleep(QUIET_MS)) count = requests.length
  }
  try {
    await page.addInitScript(dropLongTimeouts)
    await page.goto(`${origin}/${visit.address}`, { waitUntil: 'commit' })
    await waitForQuiet(visit.first)
    const picture = requests.filter(({ file }) => !withheld.includes(file))
    isReleased = true
    engine.emit('release')
    await runFirstPod(page)
    const pod = [...new Set([...picture, ...engineRequests(requests, withheld)])]
    await waitForQuiet(visit.last)
    return { picture, pod, idle: requests }
  } finally {
    await page.close()
    close()
  }
}

function engineRequests(
  requests: readonly HostedRequest[],
  scripts: readonly string[],
): readonly HostedRequest[] {
  const files = new Set(scripts)
  for (const { file, referrer } of requests) {
    if (file.includes('engine.worker-') || files.has(referrer)) files.add(file)
  }
  return requests.filter(({ file }) => files.has(file))
}

/** Runs in the page, which would otherwise stop waiting for its engine on a busy computer. */
function dropLongTimeouts(): void {
  const native = window.setTimeout.bind(window)
  const setTimeout = (handler: TimerHandler, ms = 0, ...rest: unknown[]) =>
    ms < 10_000 ? native(handler, ms, ...rest) : 0
  Object.assign(window, { setTimeout })
}
