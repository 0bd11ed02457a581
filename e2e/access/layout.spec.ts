// How many controls the page shows, and how the stage shares the window with the panels.
import { expect, type Page, test } from '@playwright/test'
import { axeViolations } from '../support/axe'
import { Playground, web } from '../support/page'

const CONTROLS =
  'button, a[href], input, select, textarea, summary, [role="tab"], [role="slider"], [tabindex="0"]'

/** Returns the names of the visible controls outside the stage and the editor's text. */
function controlNames(page: Page): Promise<readonly string[]> {
  return page.locator(CONTROLS).evaluateAll((controls) =>
    controls
      .filter((control) => !control.closest('[data-testid="graph"], [data-testid="editor"]'))
      .filter((control) =>
        control.checkVisibility({ visibilityProperty: true, opacityProperty: true }),
      )
      .map((control) => control.ariaLabel ?? control.textContent),
  )
}

/** Returns the rendered font size of each node's name on the stage, or 0 if the name is cut off. */
function machineNameSizes(page: Page): Promise<readonly number[]> {
  return page
    .locator('[data-testid="machine"][data-ready]:not([data-role="load-balancer"])')
    .evaluateAll((cards: HTMLElement[]) =>
      cards.map((card) => {
        const label = [...card.querySelectorAll<HTMLElement>('*')].findLast(
          (element) => element.textContent === card.dataset.name,
        )
        const stage = card.closest('[data-testid="graph"]')?.getBoundingClientRect()
        if (!label || !stage || label.scrollWidth > label.clientWidth + 1) return 0
        const { left, right, top, bottom } = label.getBoundingClientRect()
        if (left < stage.left || right > stage.right || top < stage.top || bottom > stage.bottom)
          return 0
        const scale =
          (card.getBoundingClientRect().width / card.offsetWidth) *
          (label.currentCSSZoom / card.currentCSSZoom)
        return Math.round(Number.parseFloat(getComputedStyle(label).fontSize) * scale * 10) / 10
      }),
    )
}

test('a first visit shows at most 21 controls, and on a phone it shows the cluster', async ({
  page,
}) => {
  const playground = new Playground(page)
  await page.setViewportSize({ width: 1280, height: 720 })
  // The clock runs, as it does for a visitor: a paused stage has more controls.
  await page.goto('/')
  await playground.expectNodesReady(6)
  await expect(page.getByTestId('welcome')).toBeVisible()
  await expect(page.getByTestId('add')).toBeVisible()
  await expect(page.getByTestId('strip')).toBeVisible()
  await expect(playground.clock).toHaveAttribute('data-speed', 'auto')
  const names = await controlNames(page)
  expect(names).toContain('Terminal')
  expect(names.length, names.join(', ')).toBeLessThanOrEqual(21)

  await page.setViewportSize({ width: 390, height: 844 })
  await page.reload()
  await expect(page.getByTestId('welcome')).toBeVisible()
  await expect(page.getByTestId('visitors')).toBeInViewport({ ratio: 1 })
  await expect(page.locator('[data-bubble]')).toBeInViewport()
  await expect(page.getByTestId('manifest')).toHaveCount(0)
  await page.getByRole('button', { name: 'Manifest', exact: true }).click()
  await page.getByTestId('apply').click()
  await expect(page.getByTestId('manifest')).toHaveCount(0)
  await expect(playground.readyPods('welcome-').first()).toBeInViewport()
})

test("in presenter mode, each panel opens beside the stage and leaves the machines' names readable @nightly", async ({
  page,
}) => {
  const playground = new Playground(page)
  await playground.open()
  await page.keyboard.press('p')
  await page.keyboard.press('ControlOrMeta+Enter')
  await playground.untilReady('web-', 3)
  const press = (name: string) => () =>
    page.getByTestId('bottom-bar').getByRole('button', { name }).click()
  const follow = async () => {
    await press('Manifest')()
    await playground.write(web(4, 'nginx:1.27'))
    await page.getByTestId('apply-menu').click()
    await page.getByRole('menuitem', { name: 'Apply step by step' }).click()
  }
  const panels: readonly (readonly [testId: string, open: () => Promise<unknown>])[] = [
    ['manifest', async () => undefined],
    ['terminal', press('Terminal')],
    ['connection-test', () => playground.machine('worker-1').press('c')],
    ['inspector', () => playground.act(playground.machine('worker-1'), 'Show details')],
    ['follow', follow],
  ]
  for (const [testId, open] of panels) {
    await open()
    const panel = page.getByTestId(testId)
    await expect(panel).toBeVisible()
    for (const [other] of panels)
      if (other !== testId) await expect(page.getByTestId(other)).toBeHidden()
    for (const size of [
      { width: 1024, height: 768 },
      { width: 1280, height: 720 },
    ]) {
      await page.setViewportSize(size)
      // Above the terminal of a narrow window, the stage gives up some text size to stay whole.
      const min = testId === 'terminal' && size.width < 1280 ? 15 : 18
      const readable = async () => (await machineNameSizes(page)).map((px) => Math.min(px, min))
      await expect.poll(readable, `${testId} at ${size.width}`).toEqual(Array(6).fill(min))
      const [box, stage] = [
        await panel.boundingBox(),
        await page.getByTestId('graph').boundingBox(),
      ]
      // The terminal's 56 columns don't fit beside the stage of a narrow window.
      if (testId === 'terminal' && size.width < 1280) expect(box!.width).toBe(size.width)
      else expect(box!.x + box!.width).toBeLessThanOrEqual(stage!.x + 1)
    }
    expect(await axeViolations(page, `footer, [data-testid="${testId}"]`)).toEqual([])
  }
  await expect(page.locator('html')).toHaveAttribute('data-presenter', 'true')
})
