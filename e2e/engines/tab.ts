// What a user can do and see in a tab of any browser, over the small driver that all of them have.
import { setTimeout as sleep } from 'node:timers/promises'
import type { BrowserDriver } from '../../src/testing/browsers/driver'

/** It only ends a wait that hangs. On a busy computer, WebKit needs 90 s to skip to an eviction. */
const TIMEOUT_MS = 240_000
const POLL_MS = 150

/** A CSS selector, optionally with a text that the element must contain. */
export type ElementQuery = string | readonly [selector: string, text: string]

interface Sighting {
  readonly count: number
  /** The center of the first match, if a click there would reach it. */
  readonly point?: { readonly x: number; readonly y: number }
  readonly errors: readonly string[]
}

/** Runs in the page. Its first call starts to collect uncaught errors. */
function look(selector: string, text: string): Sighting {
  const page = window as { uncaught?: string[] }
  if (!page.uncaught) {
    page.uncaught = []
    addEventListener('error', ({ message }) => {
      // This one only reports that a size will be delivered in the next frame.
      if (!message.startsWith('ResizeObserver loop')) page.uncaught?.push(message)
    })
    addEventListener('unhandledrejection', ({ reason }) => page.uncaught?.push(String(reason)))
  }
  const alerts = [...document.querySelectorAll('[role="alert"]')].map((alert) => alert.textContent)
  const errors = [...page.uncaught, ...alerts.filter((alert) => /crashed|couldn't/.test(alert))]
  const all = [...document.querySelectorAll(selector)]
  const matches = all.filter(({ textContent }) => textContent.includes(text))
  const [first] = matches
  first?.scrollIntoView({ block: 'nearest' })
  const { x = 0, y = 0, width = 0, height = 0 } = first?.getBoundingClientRect() ?? {}
  const point = { x: x + width / 2, y: y + height / 2 }
  const isHit = first?.contains(document.elementFromPoint(point.x, point.y))
  return { count: matches.length, errors, ...(isHit && !first?.matches(':disabled') && { point }) }
}

/** Runs in the page. Selects the text in a field of its own, for a real Ctrl+C. */
function selectText(text: string): void {
  const field = document.createElement('textarea')
  field.style.cssText = 'position:fixed;top:0'
  field.value = text
  field.oncopy = () => setTimeout(() => field.remove())
  field.id = 'copied'
  field.placeholder = 'Empty'
  document.body.append(field)
  field.focus()
  field.select()
}

export class BrowserTab {
  readonly driver: BrowserDriver

  constructor(driver: BrowserDriver) {
    this.driver = driver
  }

  /** Calls a function in the page. Its arguments and its result must be JSON. */
  async call<A extends unknown[], R>(run: (...args: A) => R, ...args: A): Promise<R> {
    const result = `JSON.stringify([(${run})(...${JSON.stringify(args)})])`
    return JSON.parse(await this.driver.evaluate(result))[0]
  }

  /** Waits until the target has `count` matches, or any if `count` is undefined. */
  async expect(target: ElementQuery, count?: number): Promise<void> {
    await this.#until(target, (now) => (count === undefined ? now.count > 0 : now.count === count))
  }

  /** Waits until the target stands still and nothing covers it, and clicks it. */
  async click(target: ElementQuery): Promise<void> {
    const { point } = await this.#until(
      target,
      (now, before) => !!now.point && JSON.stringify(now.point) === JSON.stringify(before?.point),
    )
    await this.driver.click(point!.x, point!.y)
  }

  typeLine(line: string): Promise<void> {
    return this.driver.press([...line, 'Enter'].map((key) => [key]))
  }

  /** Replaces the target's text through the system's clipboard. */
  async paste(target: ElementQuery, text: string): Promise<void> {
    await this.call(selectText, text)
    await this.driver.press([['Control', 'c']])
    await this.expect('#copied', 0)
    await this.click(target)
    await this.driver.press([
      ['Control', 'a'],
      ['Control', 'v'],
    ])
  }

  /** Pastes the clipboard into a field of its own, and returns its text. */
  async readClipboard(): Promise<string> {
    await this.call(selectText, '')
    await this.driver.press([['Control', 'v']])
    await this.expect('#copied:not(:placeholder-shown)')
    return this.call(() => {
      const field = document.querySelector<HTMLTextAreaElement>('#copied')!
      field.remove()
      return field.value
    })
  }

  /** Throws as soon as the page has an uncaught error or shows a crash. */
  async #until(
    target: ElementQuery,
    isReached: (now: Sighting, before: Sighting | undefined) => boolean,
  ): Promise<Sighting> {
    const [selector, text = ''] = typeof target === 'string' ? [target] : target
    const deadline = performance.now() + TIMEOUT_MS
    for (let before: Sighting | undefined; ; await sleep(POLL_MS)) {
      const now = await this.call(look, selector, text)
      if (now.errors.length > 0) throw new Error(`The page failed: ${now.errors.join('\n')}`)
      if (isReached(now, before)) return now
      if (performance.now() > deadline) {
        throw new Error(`Timed out waiting for ${target}, which has ${now.count} matches.`)
      }
      before = now
    }
  }
}
