import type { BrowserCommand } from '../../lab/traffic/browser'
import { LazyModule } from '../../sim/lazy-module'
import { type Task, wait } from '../../sim/task'
import { millis } from '../../sim/time'
import { textOf } from '../../std/bytes'
import type { Process } from '../../userland/shell/process'
import type { Browser } from './browser'
import type { BrowserDeps } from './web-client'

const browserModule = new LazyModule(() => import('./browser'))

/** How long `xdg-open` runs. A paused clock advances only that long, in which most pages load. */
const launchTime = millis(200)

/** Starts the browser on first use, so that its code isn't part of the first visit. */
export class BrowserLauncher {
  readonly #deps: BrowserDeps
  #browser: Browser | undefined

  constructor(deps: BrowserDeps) {
    this.#deps = deps
  }

  get state(): Browser['state'] {
    return this.#browser?.state
  }

  /** Whether the latest command still waits for the browser's code or for its page. */
  get isLoading(): boolean {
    return !this.#browser || this.state?.browser.isLoading === true
  }

  /** Returns an error message on failure. */
  perform(command: BrowserCommand): string | undefined {
    const { env, lab } = this.#deps
    if (lab.isExamRunning) return 'an exam has no browser, so use curl'
    if (this.#browser) return void this.#browser.perform(command)
    env.whenDone(env.load(browserModule), ({ Browser }) => {
      this.#browser ??= new Browser(this.#deps)
      this.#browser.perform(command)
    })
    return undefined
  }

  /** The program `xdg-open`. Like the real one, it succeeds even if the page fails to load. */
  *open(process: Process, [url = '', ...rest]: readonly string[]): Task<number> {
    const error =
      /^https?:\/\/./i.test(url) && rest.length === 0
        ? this.perform({ type: 'openPage', url: textOf(url) })
        : 'expected one URL that begins with http:// or https://, such as http://localhost:8080'
    if (error) yield* process.reportError(error)
    else yield* wait(process.computer.sleep(launchTime))
    return error ? 1 : 0
  }
}
