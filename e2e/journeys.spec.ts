import { expect, test } from '@playwright/test'
import { Playground, tallViewport, web } from './page'

test.use({ viewport: tallViewport })

test('a Deployment runs, rolls out and survives a worker failure @smoke', async ({ page }) => {
  const playground = new Playground(page)
  await playground.open()
  await expect(page.locator('[data-testid="machine"][data-etcd-role="leader"]')).toHaveCount(1)
  await expect(page.getByTestId('api')).toHaveAttribute('data-state', 'answering')
  await expect(page.getByTestId('apply')).toBeEnabled()

  await test.step('a pasted Deployment runs, and each pod responds', async () => {
    await playground.apply(web(3, 'nginx:1.27'))
    await playground.untilReady('web-', 3)
    await playground.settle()
    await expect(playground.service('web')).toHaveAttribute('data-endpoints', '3')

    await playground.act(playground.service('web'), 'Inspect')
    const respondingPods = new Set<string | null>()
    await expect(async () => {
      await page.getByTestId('send-request').click()
      const response = page.getByTestId('answer').first()
      await expect(response).toHaveAttribute('data-status', '200')
      respondingPods.add(await response.getAttribute('data-pod'))
      expect(respondingPods.size).toBe(3)
    }).toPass({ intervals: [0] })
  })

  await test.step('it scales, rolls out and rolls back', async () => {
    await playground.apply(web(5, 'nginx:1.27'))
    await playground.untilReady('web-', 5)
    const before = await playground.readyPods('web-').first().getAttribute('data-name')
    const oldHash = before?.split('-')[1]

    await playground.apply(web(5, 'nginx:1.28'))
    await playground.until(playground.pods(`[data-name^="web-${oldHash}"]`), { count: 0 })
    await playground.untilReady('web-', 5)

    await playground.act(playground.readyPods('web-').first(), /Roll back web/)
    await playground.untilReady(`web-${oldHash}`, 5)
    await playground.settle()
  })

  await test.step('the pods of a powered-off worker are replaced, and the worker comes back empty', async () => {
    await playground.act(playground.machine('worker-2'), 'Power off')
    await playground.advance('7m')
    await expect(playground.machine('worker-2')).toHaveAttribute('data-ready', 'Unknown')
    const elsewhere = playground.pods('[data-ready="true"]:not([data-node="worker-2"])')
    await expect(elsewhere).toHaveCount(5)
    await expect(playground.service('web')).toHaveAttribute('data-endpoints', '5')
    await playground.act(playground.machine('worker-2'), 'Power on')
    await playground.settle()
    await expect(playground.machine('worker-2')).toHaveAttribute('data-ready', 'True')
    await expect(playground.pods('[data-node="worker-2"]')).toHaveCount(0)
  })
})

test('masters fail and return', async ({ page }) => {
  const playground = new Playground(page)
  await playground.open()
  const api = page.getByTestId('api')

  await test.step("the cluster keeps working after the etcd leader's master is powered off", async () => {
    const leader = page.locator('[data-testid="machine"][data-etcd-role="leader"]')
    const name = (await leader.getAttribute('data-name')) ?? ''
    await playground.act(playground.machine(name), 'Power off')
    await expect(playground.machine(name)).toHaveAttribute('data-power', 'off')
    await playground.settle()
    const successor = page.locator(
      `[data-testid="machine"][data-etcd-role="leader"]:not([data-name="${name}"])`,
    )
    await expect(successor).toHaveCount(1)
    await playground.apply(web(3, 'nginx:1.27'))
    await playground.untilReady('web-', 3)
    await playground.act(playground.machine(name), 'Power on')
    await playground.settle()
    await expect(playground.machine(name)).toHaveAttribute('data-etcd-role', 'follower')
  })

  await test.step('with two of three masters off, writes fail but pods serve; one returning master restores writes', async () => {
    for (const master of ['master-1', 'master-2']) {
      await playground.act(playground.machine(master), 'Power off')
    }
    await playground.until(api.and(page.locator('[data-state="silent"]')))
    await expect(api).toContainText("The API server hasn't responded since")
    await expect(api).toContainText('no quorum (1 left, 2 needed)')
    await expect(page.getByTestId('graph')).toHaveAttribute('data-stale', 'true')
    await expect(playground.pods()).toHaveCount(3)

    await playground.act(playground.service('web'), 'Inspect')
    await page.getByTestId('send-request').click()
    await expect(page.getByTestId('answer').first()).toHaveAttribute('data-status', '200')
    await playground.apply(web(4, 'nginx:1.27'))
    const refused = page.getByTestId('messages').locator('[data-tone="bad"]').first()
    await playground.until(refused)
    await expect(refused).toContainText("didn't respond")

    await playground.act(playground.machine('master-2'), 'Power on')
    await playground.settle()
    await expect(api).toHaveAttribute('data-state', 'answering')
    await expect(page.getByTestId('graph')).toHaveAttribute('data-stale', 'false')
    await playground.expectReady('web-', 3)
    await page.getByTestId('apply').click()
    await playground.untilReady('web-', 4)
  })
})
