import { readFile } from 'node:fs/promises'
import { expect, type Locator, type Page, test } from '@playwright/test'
import { sampleOf } from '../../src/tools/test-run/landing'
import { Playground, web } from '../support/page'
import { TypedShell } from '../support/typed-shell'

type InputDevice = 'mouse' | 'keyboard'

/**
 * A first-time user who relies only on what the page shows. Each task may take at most three
 * obvious actions, which `act` counts.
 */
class FirstTimeUser {
  readonly page: Page
  readonly device: InputDevice
  readonly playground: Playground
  #actions = 0

  constructor(page: Page, device: InputDevice) {
    this.page = page
    this.device = device
    this.playground = new Playground(page)
  }

  task(title: string, run: () => Promise<void>): Promise<void> {
    return test.step(title, async () => {
      this.#actions = 0
      await run()
      expect(this.#actions).toBeLessThanOrEqual(3)
    })
  }

  async act(action: Promise<unknown>): Promise<void> {
    this.#actions += 1
    await action
  }

  press(control: Locator): Promise<void> {
    return this.act(this.device === 'mouse' ? control.click() : control.press('Enter'))
  }

  /**
   * Inspects an item on the stage: with a click, or with Enter and Show details of its menu.
   */
  inspect(target: Locator): Promise<void> {
    if (this.device === 'mouse') return this.act(target.click())
    const item = this.page.getByRole('menuitem', { name: 'Show details' })
    return this.act(target.press('Enter').then(() => item.press('Enter')))
  }

  async chooseFromMenu(target: Locator, entry: string): Promise<void> {
    const byMouse = this.device === 'mouse'
    const item = this.page.getByRole('menuitem', { name: entry })
    if (byMouse) await this.act(target.click({ button: 'right', position: { x: 20, y: 12 } }))
    else await this.act(target.press('Enter'))
    await expect(item).toBeVisible()
    if (byMouse) await this.act(item.click())
    else {
      await this.act(this.page.keyboard.type(entry))
      await expect(item).toBeFocused()
      await this.page.keyboard.press('Enter')
    }
  }

  /** Finds an example in the gallery and runs it. */
  async runExample(title: string): Promise<void> {
    await this.press(this.page.getByRole('button', { name: 'Examples' }))
    const example = this.page.getByTestId('example').filter({ hasText: title })
    if (this.device === 'mouse') {
      await this.act(example.click())
      await this.act(this.page.getByTestId('apply-example').click())
      return
    }
    await expect(this.page.getByTestId('gallery').locator('input')).toBeFocused()
    await this.act(this.page.keyboard.type(title))
    await expect(this.page.getByTestId('example').first()).toContainText(title)
    await this.act(this.page.keyboard.press('ControlOrMeta+Enter'))
  }
}

for (const device of sampleOf(['mouse', 'keyboard'] as const, 2)) {
  test(`a first-time user completes every task by ${device} alone`, async ({ page }) => {
    const user = new FirstTimeUser(page, device)
    const { playground } = user
    const leader = page.locator('[data-testid="machine"][data-etcd-role="leader"]')
    await playground.open()

    await user.task('run an example', async () => {
      await user.press(page.getByRole('button', { name: /^Apply(?! and)/ }))
      await expect(page.getByTestId('messages')).toContainText('service/web created')
      await playground.settle()
      await playground.expectReady('web-', 3)
    })

    await user.task('see which pods a Service reaches', async () => {
      await user.inspect(playground.service('web'))
      const endpoints = page.getByTestId('inspector').getByTestId('endpoint')
      await expect(endpoints).toHaveCount(3)
      await expect(endpoints.first()).toContainText('web-')
    })

    await user.task('run another example', () =>
      user.runExample("a pod that doesn't fit on any node"),
    )
    await playground.until(page.locator('[data-testid="waiting"][data-state="waiting"]'))
    await user.task('find why its pod is pending', async () => {
      await expect(page.getByTestId('waiting-reason')).toContainText(/Insufficient|nodes are/)
      await user.inspect(page.locator('[data-testid="pod"][data-node=""]').first())
      await expect(page.getByTestId('verdict')).toContainText(/Insufficient|no node|fits/i)
    })

    await user.task('kill the leader, and see which master took over', async () => {
      const name = (await leader.getAttribute('data-name')) ?? ''
      await user.chooseFromMenu(leader, 'Power off')
      await expect(playground.machine(name)).toHaveAttribute('data-power', 'off')
      await playground.advance('10s')
      await expect(leader).toHaveCount(1)
      await expect(leader).not.toHaveAttribute('data-name', name)
      await expect(leader).toContainText('term')
      await expect(page.getByTestId('strip').getByTitle(/now leads etcd/)).toBeVisible()
    })

    await user.task('reset the cluster', async () => {
      await user.press(page.getByTestId('cluster-chip'))
      await user.press(page.getByRole('menuitem', { name: 'Reset cluster…' }))
      await user.press(page.getByTestId('action-dialog').locator('button[type="submit"]'))
      await expect(playground.pods()).toHaveCount(0)
      await playground.expectBooted(6)
      await expect(page.locator('[data-testid="machine"]:not([data-power="on"])')).toHaveCount(0)
    })

    const name = await leader.getAttribute('data-name')
    await user.task('watch an election slowly', async () => {
      await user.press(page.getByTestId('clock-menu'))
      await user.press(page.getByRole('menuitem', { name: '1/10×' }))
      await user.press(leader.getByTestId('power'))
    })
    await expect(playground.clock).toHaveAttribute('data-speed', '0.1')
    await playground.pause()
    await playground.advance('10s')
    const successor = page.locator(
      `[data-testid="machine"][data-etcd-role="leader"]:not([data-name="${name}"])`,
    )
    await expect(successor).toHaveCount(1)
  })
}

test("the README's steps work in their order, on a first visit", async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  const playground = new Playground(page)
  const shell = new TypedShell(page)
  const button = (name: string | RegExp) => page.getByRole('button', { name })
  const visitors = page.getByTestId('visitors')
  await playground.goto('/', { isFirstVisit: true })

  await test.step('power off a worker, and have the new pod explained', async () => {
    await button('Power off worker-2').click()
    await expect(page.getByTestId('skipping')).toBeVisible()
    await expect(page.getByTestId('result')).toContainText('replaced after 5 min')
    await playground.pause()
    await playground.pods('[data-new]').click()
    await button('Explain this pod').click()
    await expect(page.getByTestId('follow')).toContainText('ReplicaSet controller')
    for (const _ of ['Explain', 'Details']) await page.keyboard.press('Escape')
  })

  await test.step('power off two masters', async () => {
    for (const name of ['master-1', 'master-2']) await button(`Power off ${name}`).click()
    await playground.advance('30s')
    await expect(page.getByTestId('narrator')).toContainText('quorum')
    await expect(visitors).toContainText('All succeed')
    for (const name of ['master-1', 'master-2', 'worker-2'])
      await button(`Power on ${name}`).click()
    await playground.advance('2m')
    await playground.expectNodesReady(6)
  })

  await test.step('scale, and see the command', async () => {
    await button('Scale welcome to 4').click()
    await playground.untilReady('welcome-', 4)
    await page.keyboard.press('Backquote')
    await expect(shell.screen).toContainText('$')
    await page.keyboard.press('ArrowUp')
    await expect(shell.screen).toContainText('kubectl scale deployment/welcome --replicas=4')
    await page.keyboard.press('ArrowDown')
    await shell.run('kubectl get pods -o wide', 'worker-3')
  })

  await test.step('ask What if?', async () => {
    await page.getByTestId('visitors-open').click()
    await button('What if?').click()
    await expect(page.getByTestId('experiment').first()).toBeVisible()
    await page.keyboard.press('Escape')
  })

  await test.step('paste an app, which replaces the demo', async () => {
    await page.getByText('App', { exact: true }).click()
    await page.evaluate((text) => navigator.clipboard.writeText(text), web(2, 'nginx:1.27'))
    await page.keyboard.press('ControlOrMeta+V')
    await expect(page.getByTestId('graph')).toContainText('web')
    await page.getByTestId('apply').click()
    await playground.untilReady('web-', 2)
    await playground.until(playground.pods('[data-name^="welcome-"]'), { count: 0 })
  })

  await test.step('create and install a chart', async () => {
    await shell.focus()
    await shell.run('helm create mychart', 'Creating mychart')
    await button(/^Install mychart/).click()
    await playground.untilReady('mychart-', 1)
  })

  await test.step('save the stage as a picture of twice its width', async () => {
    const stage = await page.getByTestId('graph').boundingBox()
    const download = page.waitForEvent('download')
    await playground.act(page.getByTestId('share-menu'), 'Save as picture')
    const png = await readFile(await (await download).path())
    const widthOffset = 16
    expect(png.readUInt32BE(widthOffset) / stage!.width).toBeCloseTo(2, 1)
    expect(await page.getByTestId('graph').boundingBox()).toEqual(stage)
  })
})
