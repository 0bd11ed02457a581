// Opens the built page with hooks that let a benchmark send API requests and lab commands to its
// engine.
import type { Browser, Page } from '@playwright/test'
import type { Pod } from '#engine/api/generated/core-v1'
import type { ApiRequest, ApiResponse } from '#engine/client/request'
import type { CommandResult, LabCommand } from '#engine/lab/commands/commands'
import type { ClusterSpec } from '#engine/lab/spec/spec'

const FIRST_POD_SECONDS_MAX = 120

declare global {
  interface Window {
    benchSend(request: ApiRequest): Promise<ApiResponse>
    benchCommand(commands: readonly LabCommand[]): Promise<readonly CommandResult[]>
    /** The number of watch events received from the engine, by object kind. */
    benchEvents: { [kind: string]: number }
    benchLongTasks: { readonly start: number; readonly duration: number }[]
    /**
     * When the default cluster became interactive, in milliseconds since navigation (`total`) and
     * since the page's scripts finished loading (`afterLoad`).
     */
    benchInteractive?: { readonly total: number; readonly afterLoad: number }
  }
}

/**
 * Runs in the page before its scripts. Stores the settings, and intercepts the engine's worker so
 * that the benchmark can act as a second client.
 */
function installHooks({ spec, settings, disableSharedWorker = false }: PageSetup): void {
  if (spec) localStorage.setItem('kubarium.spec', JSON.stringify(spec))
  for (const [name, value] of Object.entries(settings)) {
    if (value !== undefined) localStorage.setItem(`kubarium.${name}`, JSON.stringify(value))
  }
  let engine: Worker | MessagePort | undefined
  let lastId = 1_000_000_000
  const pendingCalls = new Map<number, (response: unknown) => void>()
  window.benchEvents = {}
  const onMessage = (event: Event) => {
    const { data } = event as MessageEvent
    if (data.type === 'events') {
      for (const { events } of data.batches) {
        for (const { object } of events) {
          const kind = object?.kind ?? ''
          window.benchEvents[kind] = (window.benchEvents[kind] ?? 0) + 1
        }
      }
    }
    const done = pendingCalls.get(data.id)
    if (!done) return
    pendingCalls.delete(data.id)
    done(data.response ?? data.value ?? data.results)
  }
  const NativeWorker = window.Worker
  window.Worker = class extends NativeWorker {
    constructor(url: string | URL, options?: WorkerOptions) {
      super(url, options)
      if (!String(url).includes('engine')) return
      engine = this
      this.addEventListener('message', onMessage)
    }
  }
  const NativeSharedWorker = window.SharedWorker
  window.SharedWorker = class extends NativeSharedWorker {
    constructor(url: string | URL, options?: string | WorkerOptions) {
      super(url, options)
      engine = this.port
      this.port.addEventListener('message', onMessage)
    }
  }
  if (disableSharedWorker) Reflect.deleteProperty(window, 'SharedWorker')
  const callEngine = <T>(message: object): Promise<T> =>
    new Promise((resolve) => {
      lastId += 1
      pendingCalls.set(lastId, resolve as (response: unknown) => void)
      engine?.postMessage({ ...message, id: lastId })
    })
  window.benchSend = (request) => callEngine({ type: 'send', request })
  // An engine ignores an unknown type of message. Builds up to 0.12.0 know only the second.
  window.benchCommand = (commands) =>
    Promise.race([
      callEngine<never>({ type: 'call', method: 'command', args: [commands] }),
      callEngine<never>({ type: 'command', commands }),
    ])
  window.benchLongTasks = []
  new PerformanceObserver((list) => {
    for (const { startTime: start, duration } of list.getEntries()) {
      window.benchLongTasks.push({ start, duration })
    }
  }).observe({ entryTypes: ['longtask'] })
  const INTERACTIVE_WITHIN_MS = 120_000
  const pollInteractive = () => {
    const ready = document.querySelectorAll('[data-testid="machine"][data-ready="True"]')
    const apply = document.querySelector<HTMLButtonElement>('[data-testid="apply"]')
    if (ready.length >= 6 && apply && !apply.disabled) {
      const total = performance.now()
      const files = performance.getEntriesByType('resource') as PerformanceResourceTiming[]
      const needed = files.filter(({ name }) => /\/(page|stage|parts)-[^/]+\.js$/.test(name))
      const loaded = Math.max(...needed.map(({ responseEnd }) => responseEnd))
      window.benchInteractive = { total, afterLoad: total - loaded }
    } else if (performance.now() < INTERACTIVE_WITHIN_MS) requestAnimationFrame(pollInteractive)
  }
  // Polling for when the page is interactive costs time on every frame, so do it only for the
  // default cluster, whose startup is measured.
  if (!spec) requestAnimationFrame(pollInteractive)
}

interface PageSetup {
  readonly spec?: Partial<ClusterSpec>
  readonly settings: { readonly [name: string]: unknown }
  /** Removes `SharedWorker`, as in a browser where the engine can't outlive its page. */
  readonly disableSharedWorker?: boolean
}

/** The settings with which the page opens on its demo app. */
export const firstVisitSettings = { tour: undefined }

export interface OpenPageOptions extends Partial<PageSetup> {
  readonly browser: Browser
  readonly origin: string
}

/**
 * Opens the page with this cluster spec and these settings, and waits until the cluster's API
 * responds.
 */
export async function openPage(options: OpenPageOptions): Promise<Page> {
  const page = await openBlankPage(options)
  await page.goto(options.origin)
  await page.waitForSelector('[data-testid="api"][data-state="answering"]')
  return page
}

/** Opens a tab that installs the hooks in any page that it loads. */
export async function openBlankPage({ browser, origin, ...setup }: OpenPageOptions): Promise<Page> {
  const page = await browser.newPage({
    viewport: { width: 1280, height: 720 },
    serviceWorkers: 'block',
  })
  page.setDefaultTimeout(120_000)
  page.on('pageerror', (error) => console.error(`page: ${error.message}`))
  await page.addInitScript(installHooks, {
    ...setup,
    // Auto's holds are deliberate, and would hide how long the work takes.
    settings: { tour: { seen: true, step: 0 }, auto: false, ...setup.settings },
  })
  return page
}

export function deployment(name: string, replicas: number): object {
  const labels = { app: name }
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name, namespace: 'default' },
    spec: {
      replicas,
      selector: { matchLabels: labels },
      template: {
        metadata: { labels },
        spec: {
          containers: [
            { name: 'nginx', image: 'nginx:1.27', resources: { requests: { cpu: '50m' } } },
          ],
          terminationGracePeriodSeconds: 5,
        },
      },
    },
  }
}

export function service(name: string): object {
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name, namespace: 'default' },
    spec: { selector: { app: name }, ports: [{ port: 80 }] },
  }
}

export function deploy(page: Page, name: string, replicas: number): Promise<void> {
  return post(page, '/apis/apps/v1/namespaces/default/deployments', deployment(name, replicas))
}

/**
 * Creates `apps` Deployments of `replicas` pods each, and advances virtual time until the cluster
 * has settled.
 */
export async function fillCluster(page: Page, apps: number, replicas: number): Promise<void> {
  for (let app = 1; app <= apps; app += 1) {
    const name = `app-${app}`
    await deploy(page, name, replicas)
    if (app <= 4) await post(page, '/api/v1/namespaces/default/services', service(name))
  }
  await runCommands(page, [{ type: 'advance', by: '20s' }, { type: 'settle' }])
  await page.waitForFunction(
    (count) =>
      Number(document.querySelector('[data-testid="overview"]')?.getAttribute('data-pods')) >=
      count,
    apps * replicas,
    { timeout: 300_000 },
  )
}

/** Runs lab commands, and prints the error of each that fails. */
export async function runCommands(page: Page, commands: readonly LabCommand[]): Promise<void> {
  const json = JSON.stringify(commands)
  const results = await page.evaluate((sent) => window.benchCommand(JSON.parse(sent)), json)
  for (const result of results) if (!result.ok) console.error(result.error)
}

/**
 * Creates a pod, and runs the clock as fast as possible until it is Ready. Returns the page's time
 * then, in milliseconds since navigation.
 */
export async function runFirstPod(page: Page): Promise<number> {
  const path = '/api/v1/namespaces/default/pods'
  const spec = { containers: [{ name: 'nginx', image: 'nginx:1.27' }] }
  await post(page, path, { metadata: { name: 'first' }, spec })
  const request = { method: 'GET', path: `${path}/first` } as const
  for (let seconds = 0; seconds < FIRST_POD_SECONDS_MAX; seconds++) {
    await runCommands(page, [{ type: 'advance', by: '1s' }])
    const { body } = await page.evaluate((sent) => window.benchSend(sent), request)
    const isReady = (body as Pod).status?.containerStatuses?.[0]?.ready
    if (isReady) return page.evaluate(() => performance.now())
  }
  throw new Error(`The first pod isn't Ready after ${FIRST_POD_SECONDS_MAX} s.`)
}

async function post(page: Page, path: string, body: object): Promise<void> {
  const response = await page.evaluate((request) => window.benchSend(request), {
    method: 'POST' as const,
    path,
    body,
  })
  if (response.status !== 201)
    throw new Error(`${path}: ${response.status} ${JSON.stringify(response.body)}`)
}
