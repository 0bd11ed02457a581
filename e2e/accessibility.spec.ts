import { expect, type Locator, type Page, test } from '@playwright/test'
import { faultsOf } from './axe'
import { Playground, web } from './page'

interface Visit {
  /**
   * The key that closes the part after the audit. Defaults to Escape; an empty string leaves it
   * open.
   */
  readonly leave?: string
  /** Audits the whole page instead of one part, for steps that change more than one panel. */
  readonly whole?: boolean
}

class Tourist {
  readonly page: Page
  readonly playground: Playground

  constructor(page: Page) {
    this.page = page
    this.playground = new Playground(page)
  }

  /** Opens a part of the page, checks it with axe, and closes it. */
  async visit(what: string, show: () => Promise<unknown>, seen: string, visit: Visit = {}) {
    const { leave = 'Escape', whole = false } = visit
    await test.step(what, async () => {
      await show()
      await expect(this.page.locator(seen).first()).toBeVisible()
      const dialog = `:is([role="dialog"], [role="alertdialog"]):has(${seen})`
      const inDialog = (await this.page.locator(dialog).count()) > 0
      const part = whole ? 'html' : inDialog ? dialog : seen
      expect.soft(await faultsOf(this.page, part), what).toEqual([])
      if (leave) await this.page.keyboard.press(leave)
    })
  }

  inspect(kind: string, show: () => Promise<unknown>) {
    return this.visit(`inspector of a ${kind}`, show, '[data-testid="inspector"]')
  }

  press(key: string) {
    return () => this.page.keyboard.press(key)
  }

  help(entry: string) {
    return async () => {
      await this.page.getByTestId('page-menu-toggle').click()
      await this.page.getByRole('menuitem', { name: entry }).click()
    }
  }
}

const timeline = (shows: string) => `[data-testid="timeline"]:has([data-testid="${shows}"] *)`

test.describe('axe finds no violations in the light and dark themes', () => {
  // Reduces motion, because an element that fades in briefly has too little contrast.
  test.use({ colorScheme: 'light', contextOptions: { reducedMotion: 'reduce' } })
  // These tests are slow because they run axe on the whole page many times.
  test.slow()

  test('on the page, its panels and the inspector', async ({ page }) => {
    const tourist = new Tourist(page)
    const { playground } = tourist
    await playground.open()
    await playground.apply(web(2, 'nginx:1.27'))
    await playground.speed('10×')
    await playground.expectReady('web-', 2)
    await tourist.visit('the page with all panels', tourist.press('e'), '[data-testid="feed"]', {
      leave: 'e',
      whole: true,
    })
    const open = (thing: Locator) => () => playground.act(thing, 'Inspect')
    await tourist.inspect('worker', open(playground.machine('worker-1')))
    const deployment = page.locator('[data-testid="deployment"][data-name="web"]')
    await tourist.inspect('Deployment', () => playground.act(deployment, 'Inspect'))
    await tourist.visit(
      'the menu of a machine',
      async () => {
        await playground.machine('worker-1').focus()
        await page.keyboard.press('Enter')
      },
      '[data-testid="menu"]',
    )
    await tourist.visit('ownership', tourist.press('a'), '.stage-panel', { leave: '' })
    await tourist.visit('traffic', tourist.press('a'), '.stage-panel', { leave: '' })
    const tag = page.locator('[data-testid="wire-tag"][data-key^="endpoint:"]').first()
    await tourist.visit('a link', () => tag.click(), '[data-testid="wire-details"]')
    const filter = page.getByTestId('filter')
    await tourist.visit('the filter', () => filter.click(), '[data-testid="filter-panel"]')
    await playground.page.keyboard.press('a')
    await tourist.visit('X-ray', tourist.press('x'), '[data-testid="graph"]', { leave: 'x' })
  })

  test('in dialogs and menus', async ({ page }) => {
    const tourist = new Tourist(page)
    await tourist.playground.open()
    await page.getByTestId('clock').getByRole('button', { name: 'Pause' }).click()
    const click = (id: string) => () => page.getByTestId(id).click()
    await tourist.visit('the menu', click('page-menu-toggle'), '[data-testid="page-menu"]')
    await tourist.visit('keys and legend', tourist.press('?'), '[data-testid="legend"]')
    await tourist.visit('settings', tourist.help('Settings…'), '[data-testid="settings"]')
    await tourist.visit('runs', tourist.help('Runs…'), '[data-testid="runs"]')
    await tourist.visit('set-up', tourist.press('n'), '[data-testid="set-up"]')
    await tourist.visit('reset', tourist.press('r'), '[data-testid="action-dialog"]')
    await tourist.visit('palette', tourist.press('Control+k'), '[data-testid="palette"]')
    await tourist.visit('gallery', click('examples'), '[data-testid="gallery"]')
    await tourist.visit('an earlier moment', tourist.press('b'), '[data-testid="visit"]', {
      leave: '',
    })
    const compare = page.getByRole('button', { name: 'Compare with the present' })
    const comparison = '[data-testid="comparison-with-present"] > :nth-child(2)'
    await tourist.visit('a comparison', () => compare.click(), comparison)
    await page.getByRole('button', { name: 'Return to the present' }).click()
    await tourist.visit('the tour', tourist.help('Take a tour'), '[data-testid="tour"]')
  })

  test('in the tree, the tables and presenter mode', async ({ page }) => {
    const tourist = new Tourist(page)
    const { playground } = tourist
    await playground.open()
    await playground.apply(web(2, 'nginx:1.27'))
    await playground.speed('10×')
    await playground.expectReady('web-', 2)
    await page.getByTestId('clock').getByRole('button', { name: 'Pause' }).click()
    await tourist.visit('the tree', tourist.press('t'), '[data-testid="tree"]', {
      leave: '',
      whole: true,
    })
    for (const name of ['Machines', 'Pods', 'Services', 'Workloads', 'Events']) {
      const tab = () => page.getByRole('tab', { name, exact: true }).click()
      await tourist.visit(`table of ${name}`, tab, '[data-testid="table"]', { leave: '' })
    }
    await page.getByTestId('tables-toggle').click()
    await tourist.visit('presenter mode', tourist.press('p'), '[data-testid="captions"]', {
      leave: '',
      whole: true,
    })
  })

  test('with stacked pods, an Undo button and a drain', async ({ page }) => {
    const tourist = new Tourist(page)
    const { playground } = tourist
    await playground.open()
    await playground.apply(web(60, 'nginx:1.27'))
    // Waits for the rollout first: otherwise the stack of unscheduled pods disappears during the
    // audit.
    await playground.speed('10×')
    await playground.expectDeployed('web', 60)
    const stack = page.locator('[data-testid="stack"]').first()
    await tourist.visit('a stack', () => stack.press('Enter'), '[data-testid="stack-list"]')
    await playground.act(playground.machine('worker-2'), 'Power off')
    await tourist.visit('an undo', async () => undefined, timeline('undo'), { leave: '' })
    await playground.act(playground.machine('worker-1'), 'Drain')
    await tourist.visit('a drain', async () => undefined, timeline('notice'), { leave: '' })
  })

  test('while the control plane is down', async ({ page }) => {
    const tourist = new Tourist(page)
    const { playground } = tourist
    await playground.open()
    await playground.apply(web(2, 'nginx:1.27'))
    await playground.speed('10×')
    await playground.expectReady('web-', 2)
    for (const master of ['master-1', 'master-2', 'worker-1']) {
      await playground.act(playground.machine(master), 'Power off')
    }
    const silent = '[data-testid="api"][data-state="silent"]'
    await tourist.visit('a stale stage', async () => undefined, silent, {
      leave: 't',
      whole: true,
    })
    await tourist.visit('a stale tree', async () => undefined, '[data-testid="tree"]', {
      whole: true,
    })
  })
})
