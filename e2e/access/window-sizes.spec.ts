import { expect, type Locator, type Page, test } from '@playwright/test'
import { choose, Playground, waitForSave } from '../support/page'

test('the page fits projectors, narrow windows and phones', async ({ page }) => {
  const playground = new Playground(page)
  await playground.open('/', { isFirstVisit: true })
  // On Auto, the clock would end the wait for a lost pod while the steps look at it.
  await expect(playground.readyPods('welcome')).toHaveCount(3)
  await playground.pause()

  await test.step('Menu fits into a low window', async () => {
    await page.setViewportSize({ width: 1366, height: 657 })
    await page.getByTestId('page-menu-toggle').click()
    await expect(page.getByRole('menuitem').last()).toBeInViewport({ ratio: 1 })
    await page.keyboard.press('Escape')
    await page.setViewportSize({ width: 1280, height: 720 })
  })

  await test.step('no dialog cuts off a button at 1280×720', async () => {
    const fromMenu = (entry: string) => () => choose(page, 'page-menu-toggle', entry)
    const dialog = page.getByRole('dialog').or(page.getByRole('alertdialog'))
    await waitForSave(page)
    await fromMenu('runs')()
    await dialog.getByRole('button', { name: /^Name the run/ }).click()
    await page.keyboard.type(`${'A long name '.repeat(6)}\n`)
    await expect(dialog).toContainText('A long name')
    await dialog.getByRole('button', { name: 'Close' }).click()
    for (const open of [
      ...['learn', 'examples'].map((id) => () => page.getByTestId(id).click()),
      ...['new-cluster', 'reset', 'split'].map((id) => () => choose(page, 'cluster-chip', id)),
      () => choose(page, 'share-menu', 'share'),
      ...['runs', 'settings', 'keys'].map(fromMenu),
    ]) {
      await open()
      await expect(dialog.getByRole('button').first()).toBeVisible()
      await expect.poll(() => cutButtons(dialog)).toEqual([])
      await page.keyboard.press('Escape')
      await expect(dialog).toHaveCount(0)
    }
  })

  await test.step('all panels stay reachable in a narrow window', async () => {
    const widthOf = (testId: string) =>
      expect.poll(async () => (await page.getByTestId(testId).boundingBox())?.width)
    await page.setViewportSize({ width: 820, height: 720 })
    await expect(playground.machine('worker-3')).toBeVisible()
    await expect
      .poll(async () => (await page.locator('header').boundingBox())?.height)
      .toBeLessThan(100)
    await playground.act(playground.machine('worker-1'), 'Show details')
    await expect(page.getByTestId('inspector')).toBeVisible()

    await page.setViewportSize({ width: 390, height: 800 })
    await widthOf('inspector').toBe(390)
    await page.keyboard.press('Escape')
    await expect(page.getByTestId('inspector')).toHaveCount(0)
    await expect(page.getByTestId('manifest')).toHaveCount(0)
    await widthOf('graph').toBe(390)
    await page.getByRole('button', { name: 'Manifest' }).click()
    await widthOf('manifest').toBe(390)
  })

  await test.step('a rollout continues while the window is resized', async () => {
    await playground.run('kubectl create deployment web --image=nginx:1.27 --replicas=6')
    for (const width of [800, 1280, 1000, 1920, 860, 1440]) {
      await page.setViewportSize({ width, height: 720 })
      await playground.advance('1s')
      await expect.poll(() => page.evaluate(() => document.documentElement.scrollWidth)).toBe(width)
    }
    await playground.settle()
    await playground.expectDeployed('web', 6)
  })

  await test.step("a machine's menus fit 1024×768 in presenter mode", async () => {
    await page.setViewportSize({ width: 1024, height: 768 })
    await playground.machine('worker-1').press('p')
    await expect(page.getByTestId('leave-presenter')).toBeVisible()
    for (const name of ['master-1', 'worker-3']) {
      await playground.act(playground.machine(name), /^More$/)
      await expect(page.getByRole('menu')).toHaveCount(2)
      for (const item of await page.getByRole('menuitem').all()) {
        await expect(item).toBeInViewport({ ratio: 0.99 })
      }
      await page.getByRole('menuitem', { name: 'Cordon' }).click()
      await expect(page.getByRole('menu')).toHaveCount(0)
    }
  })

  await test.step("presenter mode's bar fits, and its font grows with the window", async () => {
    await playground.act(playground.machine('worker-2'), 'Power off')
    await expect(page.getByTestId('narrator')).toContainText('lost on worker-2')
    for (const [width, height] of [
      [900, 600],
      [1024, 768],
    ] as const) {
      await page.setViewportSize({ width, height })
      const clock = '[data-testid="clock"] > :last-child'
      await expect
        .poll(() => countOverlaps(page, `${clock}, [data-testid="leave-presenter"]`))
        .toBe(0)
    }
    await playground.advance('1m')
    await expect(page.getByTestId('narrator')).not.toContainText('still Ready')
    for (const [width, height, minSize] of [
      [1280, 720, 18],
      [1920, 1080, 24],
    ] as const) {
      await page.setViewportSize({ width, height })
      const smallest = () => smallestFontSize(page, '[data-testid="bottom-bar"]')
      await expect.poll(smallest).toBeGreaterThanOrEqual(minSize)
    }
    await page.getByTestId('leave-presenter').click()
  })

  await test.step("the narrator's two places are uncut, in a fixed height", async () => {
    const narrator = page.getByTestId('narrator')
    const overflow = () =>
      narrator.locator('.narrator-text').evaluate((text) => text.scrollHeight - text.clientHeight)
    const expectFit = async (height: number) => {
      await expect(narrator).toContainText('lost on worker-2')
      await expect.poll(overflow).toBeLessThanOrEqual(2)
      await expect(narrator).toHaveJSProperty('offsetHeight', height)
    }
    await page.setViewportSize({ width: 390, height: 720 })
    await expectFit(54)
    await page.setViewportSize({ width: 1280, height: 720 })
    await expectFit(42)
    await expect(narrator).toContainText(/worker-2 is off.*lost on worker-2/)
    await page.getByTestId('presenter-toggle').click()
    await expectFit(40)
    await page.getByTestId('leave-presenter').click()
  })

  await test.step("a machine's zone is visible despite its long name, once a pod depends on it", async () => {
    await page.setViewportSize({ width: 1280, height: 720 })
    await choose(page, 'cluster-chip', 'new-cluster')
    await page.getByRole('button', { name: 'More presets' }).click()
    await page.locator('[data-preset="gke"]').click()
    await page.getByRole('button', { name: 'Start cluster' }).click()
    await playground.expectNodesReady(3)
    await playground.run(
      `kubectl run near --image=nginx --overrides='{"spec":{"nodeSelector":{"topology.kubernetes.io/zone":"a"}}}'`,
    )
    await playground.advance('2s')
    const zone = page.locator('[data-name^="gke-"]').getByText('zone europe').first()
    await expect(zone).toBeInViewport({ ratio: 1 })
  })
})

/** Returns the dialog's buttons that its box cuts off. A list inside the dialog may scroll vertically. */
function cutButtons(locator: Locator): Promise<readonly (string | null)[]> {
  return locator.evaluate((dialog) => {
    const box = dialog.parentElement!.getBoundingClientRect()
    const isInList = (element: Element | null): boolean =>
      element !== null &&
      element !== dialog &&
      (getComputedStyle(element).overflowY === 'auto' || isInList(element.parentElement))
    const isCut = (button: Element) => {
      const { right, bottom } = button.getBoundingClientRect()
      return right > box.right || (bottom > box.bottom && !isInList(button))
    }
    return [...dialog.querySelectorAll('.btn')].filter(isCut).map(({ textContent }) => textContent)
  })
}

/**
 * Counts the matching elements that overlap a later match horizontally or are cut off by the
 * window.
 */
function countOverlaps(page: Page, selector: string): Promise<number> {
  return page.locator(selector).evaluateAll((elements) => {
    const rects = elements.map((element) => element.getBoundingClientRect())
    const isCut = ({ left, right }: DOMRect) => left < 0 || right > innerWidth
    const overlaps = (a: DOMRect, b: DOMRect) => a.left < b.right - 1 && b.left < a.right - 1
    return rects.filter(
      (a, index) => isCut(a) || rects.slice(index + 1).some((b) => overlaps(a, b)),
    ).length
  })
}

/**
 * Returns the smallest rendered font size inside the matching elements, in pixels, including CSS
 * zoom.
 */
function smallestFontSize(page: Page, selector: string): Promise<number> {
  return page.locator(selector).evaluateAll((elements) => {
    const sizes = elements
      .flatMap((element) => [...element.querySelectorAll('*')])
      .filter((element) => [...element.childNodes].some((n) => n.nodeType === Node.TEXT_NODE))
      .filter((element) => element.getBoundingClientRect().width > 1)
      .map((element) => {
        let zoom = 1
        for (let at: Element | null = element; at; at = at.parentElement) {
          zoom *= Number(getComputedStyle(at).zoom || 1)
        }
        return Number.parseFloat(getComputedStyle(element).fontSize) * zoom
      })
    // Rounds the result, because font size times zoom can fall just short of a whole pixel.
    return Math.round(Math.min(...sizes) * 100) / 100
  })
}
