import { userEvent } from '@testing-library/user-event'
import { expect } from 'vitest'
import type { CommandResult, LabCommand } from '#engine/lab/commands/commands'
import { parseDuration } from '#engine/lab/commands/duration'
import {
  type ClusterSpec,
  defaultSpec,
  newClusterDefaults,
  withoutAddOns,
} from '#engine/lab/spec/spec'
import type { Engine } from '#hosts/worker/engine'
import type { Page } from '../../ui/session/owners/page'
import type { Session } from '../../ui/session/owners/session'
import type { RunStart } from '../../ui/session/runs/run-start'
import { clearBrowserStorage, closePage, loadPage } from './lifecycle'
import { frameMs, passPageTime } from './page-time'
import { type Data, Queries } from './queries'

/** Page time after a user's action. It covers the page's throttling and React's for Suspense. */
const actionMs = 500
/** Page time after a lab command. It also covers the panels that poll once a second. */
const commandMs = 1100
/** Page time after a single key, so that it runs its shortcut and the next key doesn't count as typing. */
const shortcutMs = 1100
const showTimeoutMs = 10_000
const keyPressesMax = 80

export interface RenderPageOptions {
  /**
   * Changes to a new visitor's cluster, whose seed is fixed. It has only the add-ons that are named
   * here, because they triple the time of a boot.
   */
  readonly spec?: Partial<ClusterSpec>
  /** Changes to the first run, such as a `past` to replay. */
  readonly run?: Partial<RunStart>
  /** The saved settings, by their keys in `localStorage`. By default, the welcome is seen and Auto is off. */
  readonly settings?: { readonly [name: string]: unknown }
  /** The URL's fragment, with its `#`. */
  readonly hash?: string
  readonly windowWidth?: number
  /** A paused engine that the page shows, in place of a new one. The page closes it. */
  readonly engine?: Engine
}

/**
 * Renders the whole page in a new browser profile, on a booted and paused cluster. The page stays open
 * until the next call or the end of the test file, which must be named `*.page.test.ts`.
 */
export async function renderPage({
  spec,
  run,
  settings,
  hash = '',
  windowWidth = 1280,
  engine,
}: RenderPageOptions = {}): Promise<TestPage> {
  await closePage()
  await clearBrowserStorage()
  Object.assign(window, { innerWidth: windowWidth, innerHeight: 720 })
  history.replaceState(null, '', `/${hash}`)
  for (const [name, value] of Object.entries({ tour: { seen: true }, auto: false, ...settings })) {
    localStorage.setItem(`kubarium.${name}`, JSON.stringify(value))
  }
  return new TestPage(
    await loadPage(
      {
        spec: { ...defaultSpec, ...newClusterDefaults, ...withoutAddOns, ...spec },
        ...(engine && { spec: engine.cluster.spec }),
        ...run,
      },
      engine,
    ),
  )
}

/** The page object of component tests. Each action resolves once the page has rendered its effect. */
export class TestPage extends Queries {
  /** For input that has no method here. Call `wait` afterwards. */
  readonly user = userEvent.setup({
    delay: frameMs,
    advanceTimers: passPageTime,
    pointerEventsCheck: 0,
  })

  /** The page under test, which owns the stores. */
  owner: Page

  constructor(owner: Page, root = document.body) {
    super(() => root)
    this.owner = owner
  }

  /** The session that the page shows: a replay's while the user looks at an earlier moment. */
  get session(): Session {
    return this.owner.shown
  }

  /** The virtual time on the page's clock, in microseconds. */
  get time(): number {
    return Number(this.get('clock').dataset.time)
  }

  machine(name: string): HTMLElement {
    return this.get('machine', { name })
  }

  /** The stage's pods in the default namespace. */
  pods(data?: Data): HTMLElement[] {
    return this.all('pod', { namespace: 'default', ...data })
  }

  readyPods(prefix = ''): HTMLElement[] {
    return this.pods({ ready: 'true', name: new RegExp(`^${prefix}`), node: /./ })
  }

  /** Lets page time pass. Virtual time passes too only if the test has started the clock. */
  wait(durationMs = actionMs): Promise<void> {
    return passPageTime(durationMs)
  }

  /** Runs lab commands, and fails if one of them does. */
  async command(...commands: LabCommand[]): Promise<readonly CommandResult[]> {
    const results = await this.session.engine.lab.command(commands)
    expect(results.filter(({ ok }) => !ok)).toEqual([])
    await this.wait(commandMs)
    return results
  }

  /** Advances virtual time by a duration such as `30s`. */
  async advance(by: string): Promise<void> {
    await this.command({ type: 'advance', by })
  }

  async settle(): Promise<void> {
    await this.command({ type: 'settle' })
  }

  /** Advances virtual time in steps until `assertion` stops throwing, and returns its result. */
  until<T>(assertion: () => T, { every = '2s', within = '2m' } = {}): Promise<Awaited<T>> {
    const stepsMax = parseDuration(within)! / parseDuration(every)!
    return stepUntil(assertion, () => this.advance(every), stepsMax)
  }

  /** Like `until`, but lets only page time pass, for effects that the page delays. */
  shows<T>(assertion: () => T): Promise<Awaited<T>> {
    return stepUntil(assertion, () => this.wait(), showTimeoutMs / actionMs)
  }

  untilReady(prefix: string, count: number): Promise<void> {
    return this.until(() => expect(this.readyPods(prefix).length).toBe(count))
  }

  /** Clicks an element, or the one with that test id. */
  async click(target: HTMLElement | string): Promise<void> {
    await this.user.click(typeof target === 'string' ? this.get(target) : target)
    await this.wait()
  }

  /**
   * Presses keys in user-event's notation, such as `web{Enter}` or `{Control>}k{/Control}`. Focuses
   * `target` first, unless it is undefined.
   */
  async press(keys: string, target?: HTMLElement): Promise<void> {
    target?.focus()
    await this.user.keyboard(keys)
    await this.wait(keys.length === 1 ? shortcutMs : actionMs)
  }

  /** Presses a key, such as Tab, until the focus is on `target` or inside it. */
  async moveFocus(key: string, target: HTMLElement): Promise<void> {
    const expectFocus = () =>
      expect(target.contains(document.activeElement), `${key} reaches the target`).toBe(true)
    await stepUntil(
      expectFocus,
      () => this.user.keyboard(key).then(() => this.wait(frameMs)),
      keyPressesMax,
    )
    await this.wait()
  }

  /** Replaces a field's text by pasting. */
  async fill(field: HTMLElement, text: string): Promise<void> {
    await this.user.clear(field)
    await this.user.paste(text)
    await this.wait()
  }

  /** Opens a stage item's menu, and clicks an entry, then one of its submenu. Opens More if needed. */
  async act(target: HTMLElement, ...entries: (string | RegExp)[]): Promise<void> {
    await this.press('{Enter}', target)
    for (const entry of entries) {
      // An entry's name may end with its shortcut.
      const name = typeof entry === 'string' ? new RegExp(`^${entry}`) : entry
      if (this.roles('menuitem', name).length === 0) {
        await this.press('{ArrowRight}', this.role('menuitem', 'More'))
      }
      await this.click(this.role('menuitem', name))
    }
  }

  /** Opens the menu of the button with the test id `menu`, and clicks the entry with that id. */
  async choose(menu: string, entry: string): Promise<void> {
    await this.click(menu)
    await this.click(this.select(`[data-entry="${entry}"]`))
  }

  /** Replaces the editor's text, and first brings it to the front. */
  async write(manifest: string): Promise<void> {
    if (this.get('editor').closest('[hidden]')) await this.press('m', this.get('page-menu-toggle'))
    await this.fill(this.within('editor').select('textarea'), manifest)
  }

  /** Applies a manifest in the editor. Virtual time advances only until kubectl has ended. */
  async apply(manifest: string): Promise<void> {
    await this.write(manifest)
    await this.click('apply')
  }

  /** Loads the page again from browser storage. Module variables outside of stores keep their values. */
  async reload(): Promise<void> {
    await closePage()
    this.owner = await loadPage()
  }
}

async function stepUntil<T>(
  assertion: () => T,
  step: () => Promise<void>,
  stepsMax: number,
): Promise<Awaited<T>> {
  for (let steps = 0; ; steps += 1) {
    try {
      return await assertion()
    } catch (error) {
      if (steps >= stepsMax) throw error
    }
    await step()
  }
}
