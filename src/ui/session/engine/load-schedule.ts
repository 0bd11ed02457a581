// Orders the loading of the page's large parts, so that none delays what the user is waiting for.
import { useEffect, useState } from 'react'
import { packagedLesson } from '../../base/modes/scorm-mode'
import { usePage } from '../owners/contexts'
import type { Page } from '../owners/page'
import { perPage } from '../owners/stores'

/** The parts that can wait, in the order in which they load. */
const parts = ['layers', 'editor', 'drafts', 'details', 'schema', 'offline'] as const

export type PagePart = (typeof parts)[number]

/**
 * After an input, the parts wait for this share of the time that the engine took to load. The effect
 * of a click then has the computer to itself, however slow that is.
 */
const QUIET_SHARE = 1 / 3
const QUIET_MS_MAX = 8_000
/** A page that is never idle still loads its next part after this time. */
const IDLE_WAIT_MS_MAX = 2_000
const INPUT_EVENTS = ['click', 'keydown', 'paste', 'drop']

interface Job {
  readonly part: PagePart
  start(): Promise<unknown>
}

/** Runs one job at a time, once the engine has loaded, the user pauses and the browser is idle. */
export class LoadSchedule {
  #jobs: Job[] = []
  readonly #hurried = new Set<PagePart>()
  /** Undefined until the engine has loaded. Both times are `performance.now()`. */
  #engineLoadedAtMs: number | undefined
  #inputAtMs: number | undefined
  #isRunning = false
  readonly #ended: AbortSignal

  constructor(ended: AbortSignal) {
    this.#ended = ended
    for (const type of INPUT_EVENTS)
      addEventListener(type, () => this.noteInput(), { capture: true, signal: ended })
  }

  get hasInput(): boolean {
    return this.#inputAtMs !== undefined
  }

  /** Restarts the pause. Also call this when a queued input takes effect. */
  noteInput(): void {
    this.#inputAtMs = performance.now()
  }

  noteEngineLoaded(): void {
    this.#engineLoadedAtMs ??= performance.now()
    void this.#run()
  }

  /** Calls `load` in the part's turn, or at once if the part was hurried. */
  add<T>(part: PagePart, load: () => Promise<T>): Promise<T> {
    if (this.#hurried.has(part)) return load()
    return new Promise((resolve, reject) => {
      this.#jobs.push({ part, start: () => load().then(resolve, reject) })
      this.#jobs.sort((a, b) => parts.indexOf(a.part) - parts.indexOf(b.part))
      void this.#run()
    })
  }

  /** Starts a part's jobs now and from now on, because an action needs it. */
  hurry(part: PagePart): void {
    this.#hurried.add(part)
    const own = this.#jobs.filter((job) => job.part === part)
    this.#jobs = this.#jobs.filter((job) => job.part !== part)
    for (const job of own) void job.start()
  }

  async #run(): Promise<void> {
    if (this.#isRunning || this.#engineLoadedAtMs === undefined) return
    this.#isRunning = true
    while (this.#jobs.length > 0 && !this.#ended.aborted) {
      await whenIdle()
      const delayMs = this.#quietDelayMs(this.#engineLoadedAtMs)
      if (delayMs > 0) await new Promise((resolve) => setTimeout(resolve, delayMs))
      else await this.#jobs.shift()?.start()
    }
    this.#isRunning = false
  }

  /** An early input takes effect only when the engine has loaded. */
  #quietDelayMs(engineLoadedAtMs: number): number {
    if (this.#inputAtMs === undefined) return 0
    const quietMs = Math.min(engineLoadedAtMs * QUIET_SHARE, QUIET_MS_MAX)
    return Math.max(this.#inputAtMs, engineLoadedAtMs) + quietMs - performance.now()
  }
}

/** Safari has no idle callbacks, and doesn't wait. */
const whenIdle = (): Promise<unknown> =>
  new Promise((resolve) => {
    if (typeof requestIdleCallback === 'undefined') resolve(undefined)
    else requestIdleCallback(resolve, { timeout: IDLE_WAIT_MS_MAX })
  })

export const loadScheduleOf: (page: Page) => LoadSchedule = perPage((page) => {
  const schedule = new LoadSchedule(page.ended)
  // A learning platform can withhold a package's files at any time, so nothing may wait.
  if (packagedLesson()) for (const part of parts) schedule.hurry(part)
  return schedule
})

/** Preloads a lazy component in its part's turn. Returns whether it has loaded. */
export function useScheduled(part: PagePart, component: { preload(): Promise<void> }): boolean {
  const page = usePage()
  const [isLoaded, setIsLoaded] = useState(false)
  useEffect(() => {
    void loadScheduleOf(page)
      .add(part, component.preload)
      .then(() => setIsLoaded(true))
  }, [part, component])
  return isLoaded
}
