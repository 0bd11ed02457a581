// A teacher keeps a component off with clicks alone, and starts it again.
import { expect, test } from '@playwright/test'
import { selectors } from '../../src/ui/testids'
import { minimal, Playground } from '../support/page'

test('Stop shows what the scheduler, the controllers and a kubelet are for', async ({ page }) => {
  const playground = new Playground(page)
  await playground.open('/', { spec: { masters: 3, workers: 1 } })
  await playground.deploy(2)
  const component = (machine: string, name: string, state = '') =>
    page.locator(selectors.component(machine, name) + state)
  const onAllMasters = async (verb: 'Stop' | 'Start', name: string) => {
    await playground.act(component('master-1', name), `${verb} on all masters`)
    const state = verb === 'Stop' ? '[data-state="down"]' : '[data-state="running"]'
    await playground.until(component('master-3', name, state))
  }

  await test.step('without a scheduler, a new pod stays Pending', async () => {
    await onAllMasters('Stop', 'kube-scheduler')
    await expect(page.getByTestId('undo')).toHaveAccessibleName(/start kube-scheduler on master-1/)
    await playground.act(page.getByTestId('deployment'), 'Scale web to 3')
    await playground.advance('2m')
    await expect(playground.pods('[data-node=""]')).toHaveCount(1)
    await onAllMasters('Start', 'kube-scheduler')
    await playground.untilReady('web', 3)
  })

  await test.step("without the controllers, a deleted pod isn't replaced", async () => {
    await onAllMasters('Stop', 'kube-controller-manager')
    await playground.act(playground.pods().first(), /^Delete$/)
    await playground.advance('2m')
    await expect(playground.pods()).toHaveCount(2)
    await onAllMasters('Start', 'kube-controller-manager')
    await playground.untilReady('web', 3)
  })

  await test.step('without its kubelet, a Node is lost', async () => {
    const worker = (ready: string) =>
      page.locator(`${selectors.machine('worker-1')}[data-ready="${ready}"]`)
    await playground.act(component('worker-1', 'kubelet'), /^Stop$/)
    await playground.until(worker('Unknown'))
    await playground.act(component('worker-1', 'kubelet'), /^Start$/)
    await playground.until(worker('True'))
  })
})

test("a machine's menu and its submenus fit a phone @nightly", async ({ page }) => {
  const width = 360
  await page.setViewportSize({ width, height: 640 })
  const playground = new Playground(page)
  await playground.open('/', minimal)
  await playground.machine('worker-1').focus()
  await page.keyboard.press('Enter')
  for (const name of ['More', 'Back', 'More', 'Stop or start component', 'Stop kubelet']) {
    const item = page.getByRole('menuitem', { name, exact: true })
    await expect(item).toBeVisible()
    const box = (await page.getByRole('menu').boundingBox())!
    expect([box.x >= 0, box.x + box.width <= width], name).toEqual([true, true])
    await item.click()
  }
  await playground.until(page.locator(`${selectors.machine('worker-1')}[data-ready="Unknown"]`))
})
