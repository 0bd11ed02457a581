import { expect, type Locator, type Page } from '@playwright/test'
import type { LabCommand } from '#engine/lab/commands/commands'
import { type ClusterSpec, defaultSpec, newClusterDefaults } from '#engine/lab/spec/spec'
import { web } from '../../src/testing/page/manifests'
import { selectors } from '../../src/ui/testids'
import { installEngineTap } from './engine-tap'

const SEED = 1
/** How long `until` lets the page render between two steps of the clock. */
const UNTIL_INTERVAL_MS = 250

export interface OpenOptions {
  /** The fields that differ from `defaultSpec`. Undefined for the cluster of a first visit. */
  readonly spec?: Partial<ClusterSpec>
  /** False closes the manifest panel, so that Monaco isn't loaded. */
  readonly hasEditor?: boolean
  /** True stores no settings: the page opens on its demo app, and the other options have no effect. */
  readonly isFirstVisit?: boolean
}

/** One master, two workers and no add-ons. */
export const small: OpenOptions = { spec: { masters: 1, workers: 2 } }
/** The cheapest page: a small cluster without the editor. */
export const minimal: OpenOptions = { ...small, hasEditor: false }

/**
 * A viewport with room for the pods of a rollout. In a lower one, the stage may collapse them into
 * stacks, depending on which intermediate states it has rendered.
 */
export const tallViewport = { width: 1280, height: 1000 }

/** Opens the menu of the top bar, the clock or the editor, and clicks the item with that id. */
export async function choose(
  page: Page,
  menu:
    | 'page-menu-toggle'
    | 'cluster-chip'
    | 'share-menu'
    | 'clock-menu'
    | 'tab-menu'
    | 'apply-menu',
  entry: string,
): Promise<void> {
  await page.getByTestId(menu).click()
  await page.locator(`[data-entry="${entry}"]`).click()
  await expect(page.getByTestId('page-menu')).toHaveCount(0)
}

/** Waits until the browser has stored the page's run as it is now. */
export function waitForSave(page: Page): Promise<void> {
  return page.evaluate(() => window.nextSave())
}

/** The page object that end-to-end tests use to read the page and act on it as a user would. */
export class Playground {
  readonly page: Page

  constructor(page: Page) {
    this.page = page
  }

  /** Loads the page, and waits until its cluster has booted. The clock is paused. */
  async open(url = '/', options: OpenOptions = {}): Promise<void> {
    const { masters, workers } = { ...defaultSpec, ...options.spec }
    await this.goto(url, options)
    await this.expectBooted(masters + workers)
  }

  /**
   * Loads the page without waiting for a cluster. From now on, every new cluster in this browser
   * context starts paused, also after a reset or in another tab.
   */
  async goto(url = '/', options: OpenOptions = {}): Promise<void> {
    const { spec = newClusterDefaults, hasEditor = true, isFirstVisit = false } = options
    await installEngineTap(this.page.context(), 0)
    if (!isFirstVisit) {
      await this.page.addInitScript(storeDefaultSettings, {
        tour: { seen: true, step: 0 },
        // Auto's holds would add seconds to every change. The journeys of Auto turn it on.
        auto: false,
        spec: { seed: SEED, ...spec },
        editorOpen: hasEditor,
      })
    }
    await this.page.goto(url)
  }

  /** Waits until the nodes are Ready and the boot, which then installs the add-ons, has ended. */
  async expectBooted(nodes: number): Promise<void> {
    await this.expectNodesReady(nodes)
    // The engine queues commands during the boot.
    await this.command({ type: 'advanceTo', time: 0 })
  }

  /** Runs a lab command, and returns once the page shows the time at which it ended. */
  async command(command: LabCommand): Promise<void> {
    const [result] = await this.page.evaluate(
      (sent) => window.callLab('command', [sent as LabCommand]),
      command as object,
    )
    if (!result?.ok) throw new Error(`the lab command ${command.type} failed: ${result?.error}`)
    await expect.poll(() => this.time()).toBeGreaterThanOrEqual(result.time)
  }

  /** Advances the clock by a duration such as `30s`. */
  advance(by: string): Promise<void> {
    return this.command({ type: 'advance', by })
  }

  /** Advances the clock until the cluster is idle. */
  settle(): Promise<void> {
    return this.command({ type: 'settle' })
  }

  /**
   * Advances the clock in steps until `target` has `count` matches, or any if `count` is undefined.
   * A page that renders slowly gets more steps, so use `advance` for a state that doesn't last.
   */
  async until(
    target: Locator,
    { count, step = '5s' }: { readonly count?: number; readonly step?: string } = {},
  ): Promise<void> {
    const isReached = async () => {
      const matches = await target.count()
      if (count === undefined ? matches > 0 : matches === count) return true
      await this.advance(step)
      return false
    }
    const message = `${count ?? 'any'} of ${target}`
    await expect.poll(isReached, { message, intervals: [UNTIL_INTERVAL_MS] }).toBe(true)
  }

  /** Advances the clock until `count` pods with this name prefix are ready. */
  untilReady(prefix: string, count: number): Promise<void> {
    return this.until(this.readyPods(prefix), { count })
  }

  /** Advances the clock until the open lesson's step is done. */
  untilStepDone(): Promise<void> {
    return this.until(this.page.locator('[data-testid="lesson"][data-phase="done"]'))
  }

  /** Runs a command line on the user's computer, without the terminal. */
  run(line: string): Promise<void> {
    return this.command({ type: 'typeLine', session: 'journey', line })
  }

  /** Applies the manifest of `web` without the editor, and advances until its pods are ready. */
  async deploy(replicas: number): Promise<void> {
    await this.run(`kubectl apply -f - <<EOF\n${web(replicas, 'nginx:1.27')}EOF`)
    await this.settle()
    await this.expectDeployed('web', replicas)
  }

  machine(name: string): Locator {
    return this.page.locator(selectors.machine(name))
  }

  pods(attributes = ''): Locator {
    return this.page.locator(selectors.pods(`[data-namespace="default"]${attributes}`))
  }

  /** Returns the sorted names of the pods shown in the default namespace. */
  async podNames(): Promise<readonly (string | null)[]> {
    return (
      await this.pods().evaluateAll((all) => all.map((pod) => pod.getAttribute('data-name')))
    ).sort()
  }

  readyPods(prefix = ''): Locator {
    return this.pods(`[data-ready="true"][data-name^="${prefix}"]:not([data-node=""])`)
  }

  service(name: string): Locator {
    return this.page.locator(selectors.service(name))
  }

  get clock(): Locator {
    return this.page.locator(selectors.clock)
  }

  async expectNodesReady(count: number): Promise<void> {
    const machines = this.page.locator('[data-testid="machine"][data-ready="True"]')
    await expect(machines).toHaveCount(count)
  }

  expectReady(prefix: string, count: number): Promise<void> {
    return expect(this.readyPods(prefix)).toHaveCount(count)
  }

  /**
   * Waits for the ready count on the Deployment's card. Unlike `expectReady`, this works when pods
   * are collapsed into stacks.
   */
  expectDeployed(name: string, count: number): Promise<void> {
    const deployment = this.page.locator(`[data-testid="deployment"][data-name="${name}"]`)
    return expect(deployment).toHaveAttribute('data-ready', String(count))
  }

  /** Returns the virtual time on the page's clock, in microseconds. */
  async time(): Promise<number> {
    return Number(await this.clock.getAttribute('data-time'))
  }

  /** Opens the menu of an item on the stage with the keyboard, and clicks an entry. */
  async act(target: Locator, entry: string | RegExp): Promise<void> {
    // A menu that opens under the resting pointer would open that item's submenu a moment later.
    await this.page.mouse.move(0, 0)
    await target.focus()
    await target.press('Enter')
    const item = this.page.getByRole('menuitem', { name: entry })
    await revealMenuItem(item)
    await item.click()
  }

  /** Replaces the editor's contents with the manifest, by pasting. */
  async write(manifest: string): Promise<void> {
    const editor = this.page.locator('[data-testid="editor"][data-state="ready"]')
    await expect(editor).toBeAttached()
    if (await editor.isHidden()) await this.page.getByTestId('tab').last().click()
    const lines = editor.locator('.view-lines')
    // An empty tab has buttons below its first line.
    const isEmpty = (await lines.textContent())?.trim() === ''
    await lines.click(isEmpty ? { position: { x: 40, y: 5 } } : {})
    await this.page.keyboard.press('ControlOrMeta+A')
    await this.page.keyboard.press('Delete')
    await this.paste(manifest)
  }

  /** Pastes at the cursor. */
  async paste(pasted: string): Promise<void> {
    await this.page.evaluate((text) => {
      const data = new DataTransfer()
      data.setData('text/plain', text)
      const event = new ClipboardEvent('paste', { clipboardData: data, bubbles: true })
      document.activeElement?.dispatchEvent(event)
    }, pasted)
  }

  /** Sets the clock's speed, such as `10×`. */
  speed(label: string): Promise<void> {
    return choose(this.page, 'clock-menu', `speed ${label}`)
  }

  async pause(): Promise<void> {
    await this.clock.getByRole('button', { name: 'Pause' }).click()
    await expect(this.clock).toHaveAttribute('data-speed', '0')
  }

  /** Applies the manifest in the editor. A paused clock advances only until kubectl has ended. */
  async apply(manifest: string): Promise<void> {
    await this.startApply(manifest)
    await expect(this.page.getByTestId('progress')).toHaveCount(0)
  }

  /** Like `apply`, but doesn't wait for kubectl, which may need the clock or a confirmation. */
  async startApply(manifest: string): Promise<void> {
    await this.write(manifest)
    await this.page.getByTestId('apply').click()
  }
}

/** An init script that stores each setting, unless the page has stored its own value. */
function storeDefaultSettings(settings: object): void {
  if (window.origin === 'null') return
  for (const [name, value] of Object.entries(settings)) {
    localStorage[`kubarium.${name}`] ??= JSON.stringify(value)
  }
}

/** Opens the More submenu by keyboard, unless the open menu lists the item directly. */
export async function revealMenuItem(item: Locator): Promise<void> {
  const more = item.page().getByRole('menuitem', { name: 'More', exact: true })
  await expect(item.or(more).first()).toBeVisible()
  if (!(await item.isVisible())) await more.press('Enter')
  await expect(item).toBeVisible()
}

export { web }
