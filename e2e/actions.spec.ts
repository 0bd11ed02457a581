import { expect, test } from '@playwright/test'
import { choose, Playground, web } from './page'

const budget = `apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: web
spec:
  minAvailable: 3
  selector:
    matchLabels:
      app: web
`

test.describe('actions', () => {
  test("a machine's menu", async ({ page }) => {
    const playground = new Playground(page)
    await playground.open()

    await test.step('Undo powers a powered-off worker on again', async () => {
      const worker = playground.machine('worker-2')
      await playground.act(worker, 'Power off')
      await expect(worker).toHaveAttribute('data-power', 'off')
      await expect(page.getByTestId('notice')).toContainText('Powered off worker-2')
      await page.getByTestId('undo').click()
      await expect(worker).toHaveAttribute('data-power', 'on')
      await expect(page.getByTestId('notice')).toContainText('Powered on worker-2')
      await expect(page.getByTestId('undo')).toHaveCount(0)
    })

    await test.step('killing a component reports that systemd restarts it, and offers no Undo', async () => {
      await playground.act(playground.machine('worker-1'), 'Kill component')
      await page.getByRole('menuitem', { name: 'Kill kubelet' }).click()
      await expect(page.getByTestId('notice')).toContainText('systemd restarts it automatically')
      await expect(page.getByTestId('undo')).toHaveCount(0)
    })

    await test.step("a machine's network can be slowed and reconnected from its menu", async () => {
      await playground.act(playground.machine('worker-3'), 'Other network faults')
      await page.getByRole('menuitem', { name: 'Slow network' }).click()
      await page.getByTestId('action-dialog').getByText('2 s', { exact: true }).click()
      await page.getByRole('button', { name: 'Slow down' }).click()
      await expect(page.getByTestId('notice')).toContainText('Slowed worker-3: 2 s added latency')
      await playground.act(playground.machine('worker-3'), 'Reconnect to network')
      await expect(page.getByTestId('notice')).toContainText('Reconnected worker-3')
    })

    await test.step('a worker can be added, and removed after confirmation', async () => {
      await playground.act(playground.machine('worker-3'), 'Add worker')
      await page.getByTestId('action-dialog').getByRole('button', { name: 'Add worker' }).click()
      await playground.speed('10×')
      const added = playground.machine('worker-4')
      await expect(added).toHaveAttribute('data-ready', 'True')
      await playground.act(added, 'Remove…')
      await expect(page.getByRole('alertdialog')).toContainText("can't undo")
      await page
        .getByTestId('action-dialog')
        .getByRole('button', { name: 'Remove worker-4' })
        .click()
      await expect(page.getByTestId('notice')).toContainText('Removed worker-4')
    })
  })

  test('a drain that is blocked', async ({ page }) => {
    const playground = new Playground(page)
    await playground.open()
    await playground.apply(`${web(3, 'nginx:1.27')}---\n${budget}`)
    await playground.speed('10×')
    await playground.expectReady('web-', 3)

    await test.step('a drain waits for a PodDisruptionBudget, and can be canceled', async () => {
      const node = (await playground.readyPods('web-').first().getAttribute('data-node')) ?? ''
      await playground.act(playground.machine(node), 'Drain')
      const drain = page.getByTestId('drain')
      await expect(drain).toHaveAttribute('data-refused', '1')
      await expect(drain).toContainText("would violate the pod's disruption budget")
      await expect(drain).toContainText('needs 3 healthy pods and has 3 currently')

      await drain.getByRole('button', { name: `Cancel the drain of ${node}` }).click()
      await expect(drain).toHaveAttribute('data-phase', 'cancelled')
      await playground.expectReady('web-', 3)
      await page.getByTestId('undo').click()
      await expect(page.getByTestId('notice')).toContainText(`node/${node} uncordoned`)
    })

    await test.step('resetting the cluster ends a running drain', async () => {
      const node = (await playground.readyPods('web-').first().getAttribute('data-node')) ?? ''
      await playground.act(playground.machine(node), 'Drain')
      const drain = page.getByTestId('drain')
      await expect(drain).toHaveAttribute('data-refused', '1')
      await choose(page, 'page-menu-toggle', 'reset')
      await page.keyboard.press('Enter')
      await expect(playground.pods()).toHaveCount(0)
      await playground.expectNodesReady(6)
      await expect(drain).toHaveCount(0)
      await expect(page.getByTestId('undo')).toHaveCount(0)
      await playground.machine(node).press('Enter')
      await expect(page.getByRole('menuitem', { name: 'Drain' })).toBeEnabled()
    })
  })

  test('changing a Deployment, and undoing Apply', async ({ page }) => {
    const playground = new Playground(page)
    await playground.open()
    await playground.speed('10×')

    await test.step('Undo after Apply restores what Apply changed, and nothing older', async () => {
      const worker = playground.machine('worker-3')
      await playground.apply(web(2, 'nginx:1.27'))
      await playground.expectReady('web-', 2)
      await playground.act(worker, 'Power off')
      await playground.act(worker, 'Power on')
      await expect(worker).toHaveAttribute('data-power', 'on')
      await playground.apply(web(4, 'nginx:1.27'))
      await playground.expectReady('web-', 4)
      await worker.focus()
      await page.keyboard.press('ControlOrMeta+Z')
      await expect(page.getByTestId('notice')).toContainText('deployment.apps/web restored')
      await playground.expectReady('web-', 2)
      await expect(worker).toHaveAttribute('data-power', 'on')
    })

    await test.step('the Set image dialog sets a tag, including a tag that does not exist', async () => {
      await playground.apply(web(1, 'nginx:1.27'))
      await playground.expectReady('web-', 1)
      const deployment = page.getByTestId('deployment')
      const dialog = page.getByTestId('action-dialog')
      await playground.act(deployment, 'Set image of web…')
      await dialog.getByText('latest', { exact: true }).click()
      await page.keyboard.press('Enter')
      await expect(page.getByTestId('notice')).toContainText('image updated to nginx:latest')
      await playground.act(deployment, 'Set image of web…')
      await dialog.getByText(/doesn't exist/).click()
      await page.keyboard.press('Enter')
      await expect(playground.pods('[data-word="ImagePullBackOff"]')).toHaveCount(1)
      await playground.expectReady('web-', 1)
      await expect(deployment).toContainText('wants 1, update stuck')
    })
  })

  test("a machine's menus fit a 1024×768 projector in presenter mode", async ({ page }) => {
    const playground = new Playground(page)
    await page.setViewportSize({ width: 1024, height: 768 })
    await playground.open()
    await page.keyboard.press('p')
    await expect(page.locator('html')).toHaveAttribute('data-presenter', 'true')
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

  test('scaling, draining and resetting', async ({ page }) => {
    const playground = new Playground(page)
    await playground.open()
    await playground.apply(web(2, 'nginx:1.27'))
    await playground.speed('10×')
    await playground.expectReady('web-', 2)

    await test.step('Undo reverts a scale operation and recreates a deleted Service', async () => {
      await playground.act(playground.readyPods('web-').first(), 'Scale web to 3')
      await playground.expectReady('web-', 3)
      await page.getByTestId('undo').click()
      await playground.expectReady('web-', 2)

      await playground.act(playground.service('web'), 'Delete Service web')
      await expect(playground.service('web')).toHaveCount(0)
      await page.getByTestId('undo').click()
      await expect(playground.service('web')).toHaveAttribute('data-endpoints', '2')
      await expect(page.getByTestId('notice')).toContainText('a new UID')
    })

    await test.step('the command palette finds actions, and explains why an action is disabled', async () => {
      await page.keyboard.press('ControlOrMeta+K')
      await page.keyboard.type('scale web 4')
      await expect(page.getByRole('option').first()).toContainText('Scale Deployment web to 4')
      await page.keyboard.press('Enter')
      await expect(page.getByTestId('palette')).toHaveCount(0)
      await playground.expectReady('web-', 4)

      await page.keyboard.press('ControlOrMeta+K')
      await page.keyboard.type('power')
      await expect(
        page.getByRole('option').getByText('worker-2: Power off', { exact: true }),
      ).toBeVisible()
      await page.keyboard.press('Escape')

      await page.getByTestId('page-menu-toggle').click()
      await page.getByRole('menuitem', { name: 'Find a command…' }).click()
      await page.keyboard.type('speed 10')
      const currentSpeed = page.locator('[data-command="speed 10"]')
      await expect(currentSpeed).toHaveAttribute('aria-disabled', 'true')
      await expect(currentSpeed).toContainText('Current speed')
      await page.keyboard.press('Escape')
      await expect(page.getByTestId('palette')).toHaveCount(0)
    })

    await test.step('the Scale dialog sets the number of replicas that the user types', async () => {
      await playground.act(page.getByTestId('deployment'), 'Scale web to…')
      await expect(page.getByRole('textbox', { name: 'Replicas' })).toBeFocused()
      await page.keyboard.type('6')
      await page.keyboard.press('Enter')
      await expect(page.getByTestId('notice')).toContainText('deployment.apps/web scaled to 6')
      await playground.expectReady('web-', 6)
    })

    await test.step('a drain without a budget moves the pods elsewhere', async () => {
      await playground.act(playground.machine('worker-1'), 'Drain')
      await expect(page.getByTestId('drain')).toHaveAttribute('data-phase', 'done')
      await expect(playground.pods('[data-node="worker-1"]')).toHaveCount(0)
      await playground.expectReady('web-', 6)
    })

    await test.step('R resets the cluster after confirmation and keeps the manifest', async () => {
      await playground.machine('worker-1').focus()
      await page.keyboard.press('r')
      await expect(page.getByRole('alertdialog')).toContainText('Your manifests are kept')
      await page.keyboard.press('Escape')
      await playground.expectReady('web-', 6)
      await choose(page, 'page-menu-toggle', 'reset')
      await page.keyboard.press('Enter')
      await expect(playground.pods()).toHaveCount(0)
      await playground.expectNodesReady(6)
      await expect(page.locator('.view-lines')).toContainText('nginx:1.27')
    })
  })

  test('by keyboard alone: power off from the palette, undo, slow the network, kill containerd', async ({
    page,
  }) => {
    const playground = new Playground(page)
    const worker = playground.machine('worker-2')
    const notice = page.getByTestId('notice')
    await playground.open()
    await page.keyboard.press('ControlOrMeta+K')
    await page.keyboard.type('worker-2 power off')
    await expect(page.getByRole('option').first()).toContainText('worker-2: Power off')
    await page.keyboard.press('Enter')
    await expect(worker).toHaveAttribute('data-power', 'off')
    await page.keyboard.press('ControlOrMeta+Z')
    await expect(worker).toHaveAttribute('data-power', 'on')

    await worker.focus()
    await page.keyboard.press('Shift+F10')
    await expect(page.getByRole('menuitem').first()).toBeFocused()
    await page.keyboard.press('End')
    await page.keyboard.press('ArrowRight')
    await expect(page.getByRole('menuitem', { name: 'Shut down' })).toBeFocused()
    await page.keyboard.type('Other')
    await page.keyboard.press('ArrowRight')
    await expect(page.getByRole('menuitem', { name: 'Slow network' })).toBeFocused()
    await page.keyboard.press('Enter')
    await expect(page.getByTestId('action-dialog')).toBeVisible()
    await page.keyboard.press('ArrowRight')
    await page.keyboard.press('Enter')
    await expect(notice).toContainText('500 ms added latency')
    await page.keyboard.press('ControlOrMeta+Z')
    await expect(notice).toContainText('Reconnected worker-2')

    await worker.focus()
    await page.keyboard.press('Enter')
    await expect(page.getByRole('menuitem').first()).toBeFocused()
    await page.keyboard.type('Kill')
    await page.keyboard.press('ArrowRight')
    await expect(page.getByRole('menuitem', { name: 'Kill kubelet' })).toBeFocused()
    await page.keyboard.press('ArrowDown')
    await page.keyboard.press('Enter')
    await expect(notice).toContainText('Killed containerd on worker-2')
  })
})
