import {
  type BrowserButton,
  type BrowserCommand,
  type BrowserState,
  hasFailed,
} from '../../lab/traffic/browser'
import type { Navigation, WebPage } from '../../lab/traffic/web-page'
import type { Timer } from '../../sim/process'
import type { Task } from '../../sim/task'
import { millis, seconds } from '../../sim/time'
import { jsonEqual } from '../../std/json-equal'
import { loadPage } from './load-page'
import { type BrowserDeps, WebClient } from './web-client'

const reloadInterval = seconds(1)
/** The result of a slow load stays this long, so that the user sees it. */
const shownTimeMin = millis(900)
const loadsMax = 20
const historyMax = 50

/** The web browser on the user's computer. It has one tab, and runs no scripts. */
export class Browser {
  readonly #deps: BrowserDeps
  #client: WebClient
  /** Undefined while the browser is closed. */
  #tab: BrowserState | undefined
  #page: WebPage | undefined
  /** The URLs before the current one. */
  #history: string[] = []
  #openCount = 0
  /** Identifies the latest load. The results of earlier ones are dropped. */
  #loadId = 0
  #reloadTimer: Timer | undefined

  constructor(deps: BrowserDeps) {
    this.#deps = deps
    this.#client = new WebClient(deps)
  }

  /** Undefined while the browser is closed. Both parts keep their identity until they change. */
  get state(): { readonly browser: BrowserState; readonly webPage?: WebPage } | undefined {
    return this.#tab && { browser: this.#tab, webPage: this.#page }
  }

  perform(command: BrowserCommand): void {
    const { sim, requests } = this.#deps.lab.trafficDeps
    requests.browsedAt = sim.now
    if (command.type === 'pressBrowser') {
      if (this.#tab) this.#press(command.button, this.#tab)
      return
    }
    const url = this.#client.takeLogin(command.url)
    if (this.#tab && this.#tab.url !== url)
      this.#history = [...this.#history, this.#tab.url].slice(-historyMax)
    this.#openCount++
    this.#navigate({ url, form: command.form })
  }

  #press(button: BrowserButton, tab: BrowserState): void {
    if (button === 'close') this.#close()
    else if (button === 'back') this.#navigate({ url: this.#history.pop() ?? tab.url })
    else if (button === 'stopReloading') {
      this.#reloadTimer?.cancel()
      this.#tab = { ...tab, keepsReloading: false }
    } else {
      if (button === 'keepReloading') this.#tab = { ...tab, keepsReloading: true }
      if (button === 'acceptCertificate') this.#client.acceptCertificate(tab.url)
      this.#navigate({ url: tab.url })
    }
  }

  /** Like a private window, the browser drops its cookies, logins and accepted certificates. */
  #close(): void {
    this.#reloadTimer?.cancel()
    this.#loadId++
    this.#deps.lab.traffic.endLoad(undefined)
    this.#tab = undefined
    this.#page = undefined
    this.#history = []
    this.#client = new WebClient(this.#deps)
  }

  #navigate(to: Navigation): void {
    const isReload = this.#tab?.url === to.url
    this.#reloadTimer?.cancel()
    if (!isReload) this.#page = undefined
    this.#tab = {
      url: to.url,
      openCount: this.#openCount,
      isLoading: true,
      canGoBack: this.#history.length > 0,
      keepsReloading: this.#tab?.keepsReloading ?? false,
      loads: (isReload && this.#tab?.loads) || [],
      failures: isReload ? this.#tab?.failures : undefined,
    }
    this.#deps.env.spawn(this.#load(to, ++this.#loadId))
  }

  *#load(to: Navigation, id: number): Task<void> {
    const { clock } = this.#deps.env
    const nextAt = clock.monotonic() + reloadInterval
    const { traffic, sim } = this.#deps.lab
    traffic.beginLoad()
    const { url, page, exchange, ...result } = yield* loadPage(this.#deps, this.#client, to)
    if (id !== this.#loadId || !this.#tab) return
    // A form or a link may redirect to the page that it came from.
    if (this.#history.at(-1) === url) this.#history.pop()
    const load = { ...result.load, id }
    const loads = [...this.#tab.loads, load].slice(-loadsMax)
    // A prompt for a login or a certificate, or a mistyped address, is no failure of the app.
    const isTypo = load.status === 'ERR_NAME_NOT_RESOLVED' && loads.length === 1
    const isVisit = exchange && !load.certificate && !load.needsLogin && !isTypo
    const status = typeof exchange?.result === 'object' ? exchange.result.status : 0
    if (load.lostForward) traffic.endLostLoad()
    else traffic.endLoad(isVisit ? { status, hops: exchange.hops } : undefined)
    if (isVisit && hasFailed(load)) {
      const count = (this.#tab.failures?.count ?? 0) + 1
      this.#tab = { ...this.#tab, failures: { count, latest: load, at: sim.now } }
    }
    this.#tab = { ...this.#tab, url, loads, isLoading: false, canGoBack: this.#history.length > 0 }
    if (!jsonEqual(page, this.#page)) this.#page = page
    if (!this.#tab.keepsReloading) return
    const delay = Math.max(shownTimeMin, nextAt - clock.monotonic())
    this.#reloadTimer = clock.after(delay, () => this.#navigate({ url }), 'browser.reload')
  }
}
