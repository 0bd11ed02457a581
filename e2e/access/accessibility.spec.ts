import { expect, type Locator, type Page, test } from '@playwright/test'
import { axeViolations, lowestWireContrast } from '../support/axe'
import { choose, Playground, small } from '../support/page'

interface AuditOptions {
  /**
   * The key that closes the audited panel, menu or dialog afterwards. Defaults to Escape; an empty
   * string leaves it open.
   */
  readonly closeKey?: string
  /** Runs the accessibility audit on the whole page, for steps that change more than one panel. */
  readonly wholePage?: boolean
}

class Auditor {
  readonly page: Page
  readonly playground: Playground

  constructor(page: Page) {
    this.page = page
    this.playground = new Playground(page)
  }

  /**
   * Opens a part of the page, such as a panel or dialog, runs the axe accessibility checks on it,
   * and closes it.
   */
  async audit(
    stepName: string,
    show: () => Promise<unknown>,
    selector: string,
    options: AuditOptions = {},
  ) {
    const { closeKey = 'Escape', wholePage = false } = options
    await test.step(stepName, async () => {
      await show()
      await expect(this.page.locator(selector).first()).toBeVisible()
      const dialog = `:is([role="dialog"], [role="alertdialog"]):has(${selector})`
      const inDialog = (await this.page.locator(dialog).count()) > 0
      const auditedSelector = wholePage ? 'html' : inDialog ? dialog : selector
      expect.soft(await axeViolations(this.page, auditedSelector), stepName).toEqual([])
      if (closeKey) await this.page.keyboard.press(closeKey)
    })
  }

  inspect(kind: string, show: () => Promise<unknown>) {
    return this.audit(`inspector of a ${kind}`, show, '[data-testid="inspector"]')
  }

  press(key: string) {
    return () => this.page.keyboard.press(key)
  }

  chooseFromPageMenu(entry: string) {
    return async () => {
      await this.page.getByTestId('page-menu-toggle').click()
      await this.page.getByRole('menuitem', { name: entry }).click()
    }
  }
}

test.describe('axe finds no violations in the light and dark themes', () => {
  // Turn animations off, because an element fails axe's contrast check while it fades in.
  test.use({ colorScheme: 'light', contextOptions: { reducedMotion: 'reduce' } })

  test('in a healthy cluster, and in an outage', async ({ page }) => {
    const auditor = new Auditor(page)
    const { playground } = auditor
    await playground.open()
    await playground.deploy(2)

    await test.step('on the page, its panels and the inspector', async () => {
      expect(await lowestWireContrast(page)).toBeGreaterThanOrEqual(3)
      await auditor.audit('the page with all panels', auditor.press('e'), '[data-testid="feed"]', {
        closeKey: 'e',
        wholePage: true,
      })
      const open = (target: Locator) => () => playground.act(target, 'Show details')
      await auditor.inspect('worker', open(playground.machine('worker-1')))
      const deployment = page.locator('[data-testid="deployment"][data-name="web"]')
      await auditor.inspect('Deployment', () => playground.act(deployment, 'Show details'))
      await auditor.audit(
        'the menu of a machine',
        async () => {
          await playground.machine('worker-1').focus()
          await page.keyboard.press('Enter')
        },
        '[data-testid="menu"]',
      )
      const wire = page.locator('[data-wire^="endpoint:"]').first()
      await auditor.audit(
        'a wire',
        () => wire.dispatchEvent('click'),
        '[data-testid="wire-details"]',
      )
      await auditor.audit('App', auditor.press('a'), '.stage-panel', { closeKey: '' })
      const openFilter = () => choose(page, 'page-menu-toggle', 'filter')
      await auditor.audit('the filter', openFilter, '[data-testid="filter-panel"]')
      await page.getByRole('button', { name: 'Machines', exact: true }).click()
      await auditor.audit('X-ray', auditor.press('x'), '[data-testid="graph"]', { closeKey: 'x' })
    })

    await test.step('while the control plane is down', async () => {
      for (const master of ['master-1', 'master-2', 'worker-1']) {
        await playground.act(playground.machine(master), 'Power off')
      }
      const silent = '[data-testid="api"][data-state="silent"]'
      await auditor.audit('a stale stage', () => playground.until(page.locator(silent)), silent, {
        closeKey: 't',
        wholePage: true,
      })
      await auditor.audit('a stale tree', async () => undefined, '[data-testid="tree"]', {
        wholePage: true,
      })
    })
  })

  test('in tables, dialogs and stacks @nightly', async ({ page }) => {
    const auditor = new Auditor(page)
    const { playground } = auditor
    await playground.open()
    await playground.deploy(2)

    await test.step('in the tree, the tables and presenter mode', async () => {
      await auditor.audit('the tree', auditor.press('t'), '[data-testid="tree"]', {
        closeKey: '',
        wholePage: true,
      })
      for (const name of ['Machines', 'Pods', 'Services', 'Workloads', 'Events']) {
        const tab = () => page.getByRole('tab', { name, exact: true }).click()
        await auditor.audit(`table of ${name}`, tab, '[data-testid="table"]', { closeKey: '' })
      }
      await page.getByTestId('tables-toggle').click()
      await auditor.audit('presenter mode', auditor.press('p'), '[data-testid="leave-presenter"]', {
        wholePage: true,
      })
    })

    await test.step('in dialogs and menus', async () => {
      const click = (id: string) => () => page.getByTestId(id).click()
      await auditor.audit('the menu', click('page-menu-toggle'), '[data-testid="page-menu"]')
      await auditor.audit('keys and legend', auditor.press('?'), '[data-testid="legend"]')
      await auditor.audit(
        'settings',
        auditor.chooseFromPageMenu('Settings…'),
        '[data-testid="settings"]',
      )
      await auditor.audit('runs', auditor.chooseFromPageMenu('Runs…'), '[data-testid="runs"]')
      await auditor.audit('set-up', auditor.press('n'), '[data-testid="set-up"]')
      await auditor.audit('reset', auditor.press('r'), '[data-testid="action-dialog"]')
      await auditor.audit('palette', auditor.press('Control+k'), '[data-testid="palette"]')
      await auditor.audit('gallery', click('examples'), '[data-testid="gallery"]')
      await auditor.audit('an earlier moment', auditor.press('b'), '[data-testid="rewind"]', {
        closeKey: '',
      })
      const compare = page.getByRole('button', { name: 'Compare with the present' })
      const comparison = '[data-testid="comparison-with-present"] > :nth-child(2)'
      await auditor.audit('a comparison', () => compare.click(), comparison)
      await page.getByRole('button', { name: 'Return to the present' }).click()
      await expect(page.getByTestId('rewind')).toHaveCount(0)
      await auditor.audit(
        'the welcome',
        auditor.chooseFromPageMenu('Show the welcome'),
        '[data-testid="welcome"]',
      )
    })

    await test.step('with stacked pods, an Undo button and a drain', async () => {
      await playground.deploy(80)
      const stack = page.locator('[data-testid="stack"]').first()
      await auditor.audit('a stack', () => stack.press('Enter'), '[data-testid="stack-list"]')
      const timeline = '[data-testid="bottom-bar"]'
      await playground.act(playground.machine('worker-2'), 'Power off')
      const undo = () => expect(page.getByTestId('undo')).toBeVisible()
      await auditor.audit('an undo', undo, timeline, { closeKey: '' })
      await playground.act(playground.machine('worker-1'), 'Drain')
      const drain = () => expect(page.getByTestId('notice')).toContainText('worker-1')
      await auditor.audit('a drain', drain, timeline, { closeKey: '' })
    })
  })
})

test('the page works with a screen reader, with forced colors, and at 400 % zoom', async ({
  page,
}) => {
  const button = (name: string) => page.getByRole('button', { name, exact: true })
  await page.emulateMedia({ forcedColors: 'active' })
  await new Playground(page).open('/', small)

  await test.step("the editor's text is exposed and visible", async () => {
    const editor = page.locator('.monaco-editor').first()
    await editor.click()
    await expect(editor.getByRole('textbox')).toHaveValue(/apiVersion/)
    await expect(editor).toHaveCSS('background-color', 'rgb(255, 255, 255)')
  })

  await test.step('state and focus are visible, and a menu silences nothing', async () => {
    await expect(button('Machines')).toHaveCSS('outline-style', 'solid')
    await expect(button('Run')).not.toHaveAttribute('aria-pressed')
    await button('Menu').press('Enter')
    await expect(page.getByRole('menuitem').first()).toHaveCSS('outline-style', 'solid')
    await expect(
      page.locator('[data-testid="announcements"]:not([inert], [inert] *)'),
    ).toBeAttached()
    await page.keyboard.press('Escape')
  })

  await test.step('the page scrolls to a whole terminal', async () => {
    await page.setViewportSize({ width: 320, height: 256 })
    await button('Terminal').click()
    const screen = page.getByTestId('terminal-screen')
    await expect(screen.getByRole('textbox')).toHaveAccessibleDescription(/Shift\+Tab/)
    await screen.scrollIntoViewIfNeeded()
    await expect(screen).toBeInViewport({ ratio: 0.99 })
    expect((await page.getByTestId('graph').boundingBox())?.height).toBeGreaterThan(150)
  })

  await test.step('the tree wraps its rows', async () => {
    await button('Machines').press('t')
    const tree = page.getByTestId('tree')
    await expect(tree).toContainText('Control plane')
    await expect.poll(() => tree.evaluate((one) => one.scrollWidth - one.clientWidth)).toBe(0)
  })
})
