import { beforeAll, describe, expect, it } from 'vitest'
import { web } from '../../testing/page/manifests'
import { renderPage, type TestPage } from '../../testing/page/page'
import { textOf } from '../../testing/page/queries'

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

const UNDO = '{Control>}z{/Control}'
const PALETTE = '{Control>}k{/Control}'

let page: TestPage

const dialog = () => page.within('action-dialog')
const powerOf = (machine: string) => page.machine(machine).dataset.power
const paletteOptions = () => page.within('palette').roles('option').map(textOf)
const focusedText = () => textOf(document.activeElement!)

async function start(): Promise<void> {
  page = await renderPage({ spec: { masters: 1 } })
}

async function deploy(replicas: number): Promise<void> {
  await page.apply(web(replicas, 'nginx:1.27'))
  await page.untilReady('web-', replicas)
}

describe("a machine's actions", () => {
  beforeAll(start)

  it('power a worker off, and Undo powers it on again', async () => {
    await page.act(page.machine('worker-2'), 'Power off')
    expect(powerOf('worker-2')).toBe('off')
    expect(page.text('notice')).toContain('Powered off worker-2')
    await page.click('undo')
    await page.until(() => expect(powerOf('worker-2')).toBe('on'))
    expect(page.text('notice')).toContain('Powered on worker-2')
    expect(page.has('undo')).toBe(false)
  })

  it('report that systemd restarts a killed component, and offer no Undo', async () => {
    await page.act(page.machine('worker-1'), 'Kill component', 'Kill kubelet')
    expect(page.text('notice')).toContain('systemd restarts it automatically')
    expect(page.has('undo')).toBe(false)
  })

  it('slow its network, and reconnect it', async () => {
    await page.act(page.machine('worker-3'), 'Other network faults', 'Slow network')
    await page.click(dialog().byText('2 s'))
    await page.click(dialog().role('button', 'Slow down'))
    expect(page.text('notice')).toContain('Slowed worker-3: 2 s added latency')
    await page.act(page.machine('worker-3'), 'Reconnect to network')
    expect(page.text('notice')).toContain('Reconnected worker-3')
  })

  it('add a worker, and remove it after confirmation', async () => {
    await page.act(page.machine('worker-3'), 'Add worker')
    await page.click(dialog().role('button', 'Add worker'))
    const added = await page.until(() => page.get('machine', { name: 'worker-4', ready: 'True' }))
    await page.act(added, 'Remove…')
    expect(textOf(page.role('alertdialog'))).toContain("can't undo")
    await page.click(dialog().role('button', 'Remove worker-4'))
    expect(page.text('notice')).toContain('Removed worker-4')
  })

  it('work by keyboard alone, from the palette and from submenus', async () => {
    await page.press(`${PALETTE}worker-2 power off`)
    expect(paletteOptions()[0]).toContain('worker-2: Power off')
    await page.press('{Enter}')
    expect(powerOf('worker-2')).toBe('off')
    await page.press(UNDO)
    await page.until(() => expect(powerOf('worker-2')).toBe('on'))

    await page.press('{ContextMenu}', page.machine('worker-2'))
    expect(document.activeElement).toBe(page.roles('menuitem')[0])
    await page.press('{End}{ArrowRight}')
    expect(focusedText()).toMatch(/^Shut down/)
    await page.press('Other{ArrowRight}')
    expect(focusedText()).toMatch(/^Slow network/)
    await page.press('{Enter}')
    expect(page.has('action-dialog')).toBe(true)
    await page.press('{ArrowRight}{Enter}')
    expect(page.text('notice')).toContain('500 ms added latency')
    await page.press(UNDO)
    expect(page.text('notice')).toContain('Reconnected worker-2')

    await page.settle()
    await page.press('{Enter}', page.machine('worker-2'))
    expect(document.activeElement).toBe(page.roles('menuitem')[0])
    await page.press('Kill{ArrowRight}')
    expect(focusedText()).toMatch(/^Kill kubelet/)
    await page.press('{ArrowDown}{Enter}')
    expect(page.text('notice')).toContain('Killed containerd on worker-2')
  })
})

it("a pod's menu fails its registry, restores it, and undoes that", async () => {
  await start()
  await deploy(1)
  await page.act(page.readyPods('web-')[0]!, 'Fail registry docker.io')
  await page.apply(web(1, 'nginx:1.28'))
  await page.until(() => expect(page.text('narrator')).toContain('its registry is down'))
  await page.act(page.readyPods('web-')[0]!, 'Restore registry docker.io')
  expect(page.session.lab.get()?.registries).toBeUndefined()
  await page.press(UNDO, page.machine('worker-1'))
  await page.advance('1s')
  expect(page.session.lab.get()?.registries).toEqual([{ registry: 'docker.io', state: 'down' }])
})

describe("a Deployment's actions", () => {
  beforeAll(start)

  it('undo what Apply changed, and nothing older', async () => {
    await deploy(2)
    await page.act(page.machine('worker-3'), 'Power off')
    await page.act(page.machine('worker-3'), 'Power on')
    await page.until(() => expect(powerOf('worker-3')).toBe('on'))
    await deploy(4)
    await page.press(UNDO, page.machine('worker-3'))
    await page.advance('1s')
    expect(page.text('notice')).toContain('deployment.apps/web restored')
    await page.untilReady('web-', 2)
    expect(powerOf('worker-3')).toBe('on')
  })

  it('undo a scale operation, and recreate a deleted Service', async () => {
    await deploy(2)
    await page.act(page.readyPods('web-')[0]!, 'Scale web to 3')
    await page.untilReady('web-', 3)
    await page.click('undo')
    await page.untilReady('web-', 2)

    await page.act(page.get('service', { name: 'web' }), 'Delete Service web')
    expect(page.has('service', { name: 'web' })).toBe(false)
    await page.click('undo')
    await page.advance('1s')
    expect(page.text('notice')).toContain('a new UID')
    await page.until(() => expect(page.get('service', { name: 'web' }).dataset.endpoints).toBe('2'))
  })

  it('scale it from the palette, and from the Scale dialog', async () => {
    await deploy(2)
    await page.press(`${PALETTE}scale web 4`)
    expect(paletteOptions()[0]).toContain('Scale Deployment web to 4')
    await page.press('{Enter}')
    expect(page.has('palette')).toBe(false)
    await page.untilReady('web-', 4)

    await page.act(page.get('deployment'), 'Scale web to…')
    expect(document.activeElement).toBe(dialog().role('textbox', 'Replicas'))
    await page.press('6{Enter}')
    expect(page.text('notice')).toContain('deployment.apps/web scaled to 6')
    await page.untilReady('web-', 6)
  })

  it("set an image's tag, including a tag that doesn't exist", async () => {
    await deploy(1)
    await page.act(page.get('deployment'), 'Set image of web…')
    await page.click(dialog().byText('latest'))
    await page.press('{Enter}')
    expect(page.text('notice')).toContain('image updated to nginx:latest')
    await page.act(page.get('deployment'), 'Set image of web…')
    await page.click(dialog().byText(/doesn't exist/))
    await page.press('{Enter}')
    await page.until(() => expect(page.pods({ word: 'ImagePullBackOff' }).length).toBe(1))
    expect(page.readyPods('web-')).toHaveLength(1)
    await page.until(() => expect(page.text('deployment')).toContain('update stuck'))
  })

  it('share the palette with other actions, which explain why they are disabled', async () => {
    await page.press(`${PALETTE}power`)
    expect(paletteOptions()).toContainEqual(expect.stringContaining('worker-2: Power off'))
    await page.press('{Escape}')

    await page.choose('clock-menu', 'speed 1×')
    await page.act(page.get('page-menu-toggle'), 'Ask a question, or find a command…')
    await page.press('speed 1')
    const currentSpeed = page.select('[data-command="speed 1"]')
    expect(currentSpeed.ariaDisabled).toBe('true')
    expect(textOf(currentSpeed)).toContain('Current speed')
    await page.press('{Escape}')
    expect(page.has('palette')).toBe(false)
  })
})

describe('a drain', () => {
  beforeAll(async () => {
    await start()
    await deploy(3)
  })

  async function startBlockedDrain(): Promise<void> {
    await page.apply(`${web(3, 'nginx:1.27')}---\n${budget}`)
    await page.settle()
    await page.act(page.machine('worker-2'), 'Drain')
    await page.until(() =>
      expect(page.text('drain')).toMatch(/^The drain of worker-2 is blocked.*disruption budget/),
    )
  }

  it('moves the pods elsewhere', async () => {
    expect(page.pods({ node: 'worker-1' })).toHaveLength(1)
    await page.act(page.machine('worker-1'), 'Drain')
    await page.until(() => expect(page.text('announcements')).toContain('worker-1 is drained'))
    expect(page.text('announcements')).toMatch(/of (\d) pods gone\. The \1 include \d system pod/)
    expect(page.pods({ node: 'worker-1' })).toHaveLength(0)
    await page.untilReady('web-', 3)
  })

  it('waits for a PodDisruptionBudget, and can be canceled', async () => {
    await startBlockedDrain()
    const drain = page.get('drain')
    expect(textOf(drain).split(' ').length).toBeLessThanOrEqual(35)
    expect(textOf(drain)).toContain('needs 3 healthy pods and has 3 currently')

    await page.click(page.within('narrator').role('button', 'Cancel drain'))
    expect(page.text('announcements')).toContain('worker-2 is no longer being drained')
    expect(page.readyPods('web-')).toHaveLength(3)
    await page.click('undo')
    expect(page.text('notice')).toContain('node/worker-2 uncordoned')
    await page.advance('2s')
    await page.wait(10_000)
    if (page.has('more-messages')) await page.click('more-messages')
    expect(page.texts('drain').join()).not.toContain('worker-2')
  })

  it('forgets a deleted budget, and ends with a confirmed reset that keeps the manifest', async () => {
    await startBlockedDrain()
    await page.command({ type: 'typeLine', session: 'test', line: 'kubectl delete pdb web' })
    expect(page.text('drain')).not.toContain('disruption budget')
    await page.press('r', page.machine('worker-1'))
    expect(textOf(page.role('alertdialog'))).toContain('Your manifests are kept')
    await page.press('{Escape}')
    expect(page.readyPods('web-')).toHaveLength(3)

    await page.choose('cluster-chip', 'reset')
    await page.press('{Tab}{Enter}')
    expect(page.pods()).toHaveLength(0)
    expect(page.all('machine', { ready: 'True' })).toHaveLength(4)
    expect(page.has('drain')).toBe(false)
    expect(page.has('undo')).toBe(false)
    expect(page.within('editor').select('textarea')).toHaveProperty(
      'value',
      expect.stringContaining(budget),
    )
    await page.press('{Enter}', page.machine('worker-2'))
    expect(page.role('menuitem', /^Drain/).ariaDisabled).toBeNull()
  })
})
