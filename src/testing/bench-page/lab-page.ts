// Opens the built page with hooks that let a benchmark send API requests and lab commands to its
// engine.
import type { Browser, Page } from '@playwright/test'
import type { ApiRequest, ApiResponse } from '../../client/request'
import type { CommandResult, LabCommand } from '../../lab/commands'
import type { ClusterSpec } from '../../lab/spec'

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
function prepare({ spec, settings, endsWithPage = false }: Preparation): void {
  if (spec) localStorage.setItem('kubarium.spec', JSON.stringify(spec))
  for (const [name, value] of Object.entries(settings)) {
    localStorage.setItem(`kubarium.${name}`, JSON.stringify(value))
  }
  let engine: Worker | MessagePort | undefined
  let last = 1_000_000_000
  const waiting = new Map<number, (answer: unknown) => void>()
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
    const done = waiting.get(data.id)
    if (!done) return
    waiting.delete(data.id)
    done(data.type === 'answer' ? data.response : data.results)
  }
  const Native = window.Worker
  window.Worker = class extends Native {
    constructor(url: string | URL, options?: WorkerOptions) {
      super(url, options)
      if (!String(url).includes('engine')) return
      engine = this
      this.addEventListener('message', onMessage)
    }
  }
  const Lasting = window.SharedWorker
  window.SharedWorker = class extends Lasting {
    constructor(url: string | URL, options?: string | WorkerOptions) {
      super(url, options)
      engine = this.port
      this.port.addEventListener('message', onMessage)
    }
  }
  if (endsWithPage) Reflect.deleteProperty(window, 'SharedWorker')
  const ask = <T>(message: object): Promise<T> =>
    new Promise((resolve) => {
      last += 1
      waiting.set(last, resolve as (answer: unknown) => void)
      engine?.postMessage({ ...message, id: last })
    })
  window.benchSend = (request) => ask({ type: 'send', request })
  window.benchCommand = (commands) => ask({ type: 'command', commands })
  window.benchLongTasks = []
  new PerformanceObserver((list) => {
    for (const { startTime: start, duration } of list.getEntries()) {
      window.benchLongTasks.push({ start, duration })
    }
  }).observe({ entryTypes: ['longtask'] })
  const INTERACTIVE_WITHIN_MS = 30_000
  const look = () => {
    const ready = document.querySelectorAll('[data-testid="machine"][data-ready="True"]')
    const apply = document.querySelector<HTMLButtonElement>('[data-testid="apply"]')
    if (ready.length >= 6 && apply && !apply.disabled) {
      const total = performance.now()
      const files = performance.getEntriesByType('resource') as PerformanceResourceTiming[]
      const needed = files.filter(({ name }) => /\/(page|parts)-[^/]+\.js$/.test(name))
      const loaded = Math.max(...needed.map(({ responseEnd }) => responseEnd))
      window.benchInteractive = { total, afterLoad: total - loaded }
    } else if (performance.now() < INTERACTIVE_WITHIN_MS) requestAnimationFrame(look)
  }
  // Polling costs time on every frame, so poll only for the default cluster, whose startup is
  // measured.
  if (!spec) requestAnimationFrame(look)
}

interface Preparation {
  readonly spec?: Partial<ClusterSpec>
  readonly settings: { readonly [name: string]: unknown }
  /** Removes `SharedWorker`, as in a browser where the engine can't outlive its page. */
  readonly endsWithPage?: boolean
}

export interface OpenOptions extends Partial<Preparation> {
  readonly browser: Browser
  readonly origin: string
}

/**
 * Opens the page with this cluster spec and these settings, and waits until the cluster's API
 * responds.
 */
export async function openPage({ browser, origin, ...prepared }: OpenOptions): Promise<Page> {
  const page = await browser.newPage({
    viewport: { width: 1280, height: 720 },
    serviceWorkers: 'block',
  })
  page.on('pageerror', (error) => console.error(`page: ${error.message}`))
  // tsx wraps inner functions in a `__name` helper, which doesn't exist in the page.
  await page.addInitScript('globalThis.__name = (what) => what')
  await page.addInitScript(prepare, {
    ...prepared,
    settings: { tour: { seen: true, step: 0 }, ...prepared.settings },
  })
  await page.goto(origin)
  await page.waitForSelector('[data-testid="api"][data-state="answering"]', { timeout: 120_000 })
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
export async function fill(page: Page, apps: number, replicas: number): Promise<void> {
  for (let app = 1; app <= apps; app += 1) {
    const name = `app-${app}`
    await deploy(page, name, replicas)
    if (app <= 4) await post(page, '/api/v1/namespaces/default/services', service(name))
  }
  const settled = await page.evaluate(() =>
    window.benchCommand([{ type: 'advance', by: '20s' }, { type: 'settle' }]),
  )
  for (const result of settled) if (!result.ok) console.error(result.error)
  await page.waitForFunction(
    (count) =>
      Number(document.querySelector('[data-testid="overview"]')?.getAttribute('data-pods')) >=
      count,
    apps * replicas,
    { timeout: 300_000 },
  )
}

async function post(page: Page, path: string, body: object): Promise<void> {
  const answer = await page.evaluate((request) => window.benchSend(request), {
    method: 'POST' as const,
    path,
    body,
  })
  if (answer.status !== 201)
    throw new Error(`${path}: ${answer.status} ${JSON.stringify(answer.body)}`)
}
