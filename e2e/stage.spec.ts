import { expect, type Page, test } from '@playwright/test'
import { axeViolations } from './axe'
import { Playground, web } from './page'

/** Opens the page with this many workers and waits until the API server responds. */
async function openLarge(page: Page, workers: number): Promise<void> {
  await page.addInitScript((count) => {
    localStorage.setItem('kubarium.tour', '{"seen":true,"step":0}')
    localStorage.setItem('kubarium.editorOpen', 'false')
    localStorage.setItem('kubarium.spec', JSON.stringify({ workers: count }))
  }, workers)
  await page.goto('/')
  await expect(page.getByTestId('api')).toHaveAttribute('data-state', 'answering')
}

async function press(page: Page, key: string, times: number): Promise<void> {
  for (let i = 0; i < times; i += 1) await page.keyboard.press(key)
}

test.describe('the stage', () => {
  test('of three pods', async ({ page }) => {
    const playground = new Playground(page)
    await playground.open()
    await playground.apply(web(3, 'nginx:1.27'))
    await playground.expectReady('web-', 3)

    await test.step('shows the same cluster at three zoom levels', async () => {
      const graph = page.getByTestId('graph')
      await playground.machine('worker-1').focus()
      await expect(graph).toHaveAttribute('data-level', 'cards')

      await press(page, '+', 4)
      await expect(graph).toHaveAttribute('data-level', 'detail')
      const pod = playground.readyPods('web-').first()
      await expect(pod).toContainText('nginx')
      await expect(pod).toContainText('no restarts')
      await expect(playground.service('web')).toContainText('app=web')
      await expect(page.getByTestId('minimap')).toBeVisible()

      await press(page, '0', 1)
      await expect(graph).toHaveAttribute('data-level', 'cards')
      await press(page, '-', 4)
      await expect(graph).toHaveAttribute('data-level', 'overview')
      const overview = page.getByTestId('overview')
      await expect(overview).toHaveAttribute('data-machines', '8')
      await expect(overview).toHaveAttribute('data-pods', '3')
      // Zoomed out to the overview, the machine that had the focus is still the current item. The
      // first arrow key only returns the keyboard focus to the stage.
      await expect(overview).toHaveAttribute('data-current', 'machine:worker-1')
      await press(page, 'ArrowDown', 1)
      await expect(overview).toBeFocused()
      await press(page, 'ArrowDown', 1)
      await expect(overview).toHaveAttribute('data-current', /^pod:default\/web-/)
      await expect(overview).toHaveAttribute('aria-label', /Ready/)
      expect(await axeViolations(page, '.stage')).toEqual([])
      await page.keyboard.press('Enter')
      await page.getByRole('menuitem', { name: 'Inspect' }).click()
      await expect(page.getByTestId('inspector')).toHaveAttribute('data-kind', 'pod')
      await press(page, 'Escape', 1)
      await overview.focus()
      await press(page, '0', 1)
    })

    await test.step('keeps apps green without a quorum, and names readable beside a panel', async () => {
      await playground.expectDeployed('web', 3)
      await expect(page.getByTestId('workload')).toHaveText('ReplicaSet3 of 3 ready')
      await expect(page.getByTestId('meter')).toHaveCount(0)
      await expect(playground.machine('master-1')).not.toContainText('term')

      await playground.machine('worker-1').focus()
      await page.keyboard.press('ArrowDown')
      await expect(page.locator('[data-subject="component:worker-1/kubelet"]')).toBeFocused()

      const pod = playground.readyPods('web-').first()
      const look = () =>
        pod.evaluate((cell) => {
          const { backgroundColor, filter } = getComputedStyle(cell)
          return { backgroundColor, filter }
        })
      const before = await look()
      await page.getByRole('button', { name: 'Power off master-2' }).press('Enter')
      await page.getByRole('button', { name: 'Power off master-3' }).click()
      await expect(page.getByTestId('graph')).toHaveAttribute('data-stale', 'true')
      await expect(playground.machine('lb-1')).toContainText('0 of 3 healthy')
      await expect(page.getByRole('button', { name: 'Power on master-2' })).toBeVisible()
      await expect(pod).toHaveCSS('outline-style', 'dotted')
      expect(await look()).toEqual(before)

      await page.setViewportSize({ width: 1024, height: 768 })
      await page.getByTestId('presenter-toggle').click()
      await page.keyboard.press('m')
      await expect(page.getByTestId('manifest')).toBeVisible()
      const unreadable = () =>
        page.locator('.machine-name').evaluateAll((names: HTMLElement[]) =>
          names
            .filter((name) => {
              const zoom = name.getBoundingClientRect().height / name.offsetHeight
              const size = Number.parseFloat(getComputedStyle(name).fontSize) * zoom
              return size < 18 || name.scrollWidth > name.clientWidth
            })
            .map((name) => name.textContent),
        )
      await expect(page.locator('.machine-name')).toHaveCount(7)
      await expect.poll(unreadable).toEqual([])
    })
  })

  test('collapses the pods of one owner into a stack when a card is full', async ({ page }) => {
    const playground = new Playground(page)
    await playground.open()
    await playground.apply(web(66, 'nginx:1.27'))
    await playground.speed('10×')
    await playground.expectDeployed('web', 66)
    const stack = page.locator('[data-testid="stack"][data-name="web"]').first()
    await expect(stack).toHaveAttribute('data-state', 'ready')
    expect(Number(await stack.getAttribute('data-count'))).toBeGreaterThan(2)
    await stack.focus()
    await stack.press('Enter')
    const list = page.getByTestId('stack-list')
    await expect(list).toBeVisible()
    const first = list.getByRole('listitem').getByRole('button').first()
    const nameSuffix = /-(\w+),/.exec((await first.getAttribute('aria-description')) ?? '')![1]!
    await page.keyboard.press('Escape')
    await expect(list).toBeHidden()
    await expect(stack).toBeFocused()
    await press(page, '+', 6)
    await expect(stack).toContainText(nameSuffix)
    await press(page, '0', 1)
    await expect(stack).toContainText('22 ready')
    await stack.press('Enter')
    await first.click()
    const inspector = page.getByTestId('inspector')
    await expect(inspector).toHaveAttribute('data-kind', 'pod')
    // The first Escape closes the list of the stacked pods, and the second closes the inspector.
    await press(page, 'Escape', 2)
    await expect(inspector).toBeHidden()
    await stack.locator('canvas').click({ position: { x: 8, y: 8 } })
    await expect(inspector).toHaveAttribute('data-kind', 'pod')
    await expect(list).toBeHidden()
  })

  test('shows a large cluster as an overview, and as cards when zoomed in', async ({ page }) => {
    await openLarge(page, 40)
    const graph = page.getByTestId('graph')
    const overview = page.getByTestId('overview')
    await expect(graph).toHaveAttribute('data-level', 'overview')
    await expect(overview).toHaveAttribute('data-machines', '45')
    await overview.focus()
    await press(page, '+', 4)
    await expect(graph).toHaveAttribute('data-level', 'cards')
    await expect(page.getByTestId('lane')).toHaveCount(3)
    await expect(page.locator('[data-testid="machine"][data-role="worker"]').first()).toBeVisible()
    await press(page, '0', 1)
    await expect(graph).toHaveAttribute('data-level', 'overview')
  })

  test('below the API', async ({ page }) => {
    const playground = new Playground(page)
    await playground.open()

    await test.step('shows messages moving along the links in slow motion', async () => {
      await playground.speed('1/100×')
      const messages = page.getByTestId('moving-messages')
      await expect
        .poll(async () => Number(await messages.getAttribute('data-seen')))
        .toBeGreaterThan(4)
      const raft = page.locator('.message-kind[data-kind="raft"]')
      await expect(raft).toHaveAttribute('aria-pressed', 'true')
      await raft.focus()
      await page.keyboard.press('Enter')
      await expect(raft).toHaveAttribute('aria-pressed', 'false')
      await page.getByText('Latest', { exact: true }).click()
      await expect(page.getByTestId('latest-messages').getByRole('listitem').first()).toContainText(
        '→',
      )
      const stage = (await page.locator('.stage').boundingBox())!
      const list = (await page.getByTestId('latest-messages').boundingBox())!
      expect(list.x).toBeGreaterThanOrEqual(stage.x)
      expect(list.x + list.width).toBeLessThanOrEqual(stage.x + stage.width)
      await playground.speed('1×')
      await expect(messages).toBeHidden()
    })

    await test.step('X-ray shows where the API is wrong about a powered-off machine', async () => {
      await playground.apply(web(3, 'nginx:1.27'))
      await playground.speed('10×')
      await playground.expectReady('web-', 3)
      await playground.speed('1×')
      await playground.act(playground.machine('worker-2'), 'Power off')
      const lost = playground.pods('[data-node="worker-2"]').first()
      await expect(lost).toHaveAttribute('data-state', 'ready')
      await playground.machine('worker-2').focus()
      await page.keyboard.press('x')
      await expect(page.getByTestId('xray')).toHaveAttribute('aria-pressed', 'true')
      await expect(lost).toHaveAttribute('data-truth', 'api-only')
      const disagreement = playground.machine('worker-2').getByTestId('disagreement')
      await expect(disagreement).toHaveText('API: Ready')
      await page.keyboard.press('x')
      await expect(lost).not.toHaveAttribute('data-truth', /.*/)
    })
  })
})
