import { expect, type Locator, type Page } from '@playwright/test'
import { selectors } from '../src/ui/testids'

const SPEED_BUTTONS: { readonly [speed: string]: string } = {
  '1/10×': 'Slow',
  '1×': '1×',
  '10×': 'Fast',
}

/** Opens the menu of the top bar, the clock or the editor, and clicks the item with that id. */
export async function choose(
  page: Page,
  menu: 'page-menu-toggle' | 'clock-menu' | 'tab-menu',
  entry: string,
): Promise<void> {
  await page.getByTestId(menu).click()
  await page.locator(`[data-entry="${entry}"]`).click()
  await expect(page.getByTestId('page-menu')).toHaveCount(0)
}

/** The page object that end-to-end tests use to read the page and act on it as a user would. */
export class Playground {
  readonly page: Page

  constructor(page: Page) {
    this.page = page
  }

  async open(query = ''): Promise<void> {
    await this.page.addInitScript(() => {
      localStorage.setItem('kubarium.tour', '{"seen":true,"step":0}')
    })
    await this.page.goto(`/${query}`)
    await this.expectNodesReady(6)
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
    await target.focus()
    await target.press('Enter')
    const item = this.page.getByRole('menuitem', { name: entry })
    await revealMenuItem(item)
    await item.click()
  }

  /** Replaces the editor's contents with the manifest, by pasting. */
  async write(manifest: string): Promise<void> {
    const editor = this.page.locator('[data-testid="editor"][data-state="ready"]')
    await expect(editor).toBeVisible()
    await editor.locator('.view-lines').click()
    await this.page.keyboard.press('ControlOrMeta+A')
    await this.page.keyboard.press('Delete')
    await this.page.evaluate((text) => {
      const data = new DataTransfer()
      data.setData('text/plain', text)
      const event = new ClipboardEvent('paste', { clipboardData: data, bubbles: true })
      document.activeElement?.dispatchEvent(event)
    }, manifest)
  }

  /** Sets the clock's speed, such as `10×`, with its button or from the clock's menu. */
  speed(label: string): Promise<void> {
    const name = SPEED_BUTTONS[label]
    if (name === undefined) return choose(this.page, 'clock-menu', `speed ${label}`)
    return this.clock.getByRole('button', { name, exact: true }).click()
  }

  async pause(): Promise<void> {
    await this.clock.getByRole('button', { name: 'Pause' }).click()
    await expect(this.clock).toHaveAttribute('data-speed', '0')
  }

  async apply(manifest: string): Promise<void> {
    await this.write(manifest)
    await this.page.getByTestId('apply').click()
  }
}

/** Opens the More submenu by keyboard, unless the open menu lists the item directly. */
export async function revealMenuItem(item: Locator): Promise<void> {
  const more = item.page().getByRole('menuitem', { name: 'More', exact: true })
  await expect(item.or(more).first()).toBeVisible()
  if (!(await item.isVisible())) await more.press('ArrowRight')
  await expect(item).toBeVisible()
}

/** Returns the manifest of a Deployment and a Service, both named `web`. */
export const web = (replicas: number, image: string): string => `apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: ${replicas}
  selector:
    matchLabels:
      app: web
  template:
    metadata:
      labels:
        app: web
    spec:
      containers:
        - name: nginx
          image: ${image}
          ports:
            - containerPort: 80
---
apiVersion: v1
kind: Service
metadata:
  name: web
spec:
  selector:
    app: web
  ports:
    - port: 80
`
