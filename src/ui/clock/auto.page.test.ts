// Auto in the page: its auto-pauses, its skips, and when it keeps out of the user's way.
import { beforeEach, expect, it } from 'vitest'
import { seconds } from '#engine/sim/time'
import { web } from '../../testing/page/manifests'
import { renderPage, type TestPage } from '../../testing/page/page'
import { kubectlBridgeStore } from '../session/engine/kubectl-bridge'
import { setExercise } from '../session/teaching/spoilers'

let page: TestPage

beforeEach(async () => {
  page = await renderPage({ spec: { masters: 1 }, settings: { auto: true } })
  await page.apply(web(3, 'nginx:1.27'))
  await page.untilReady('web', 3)
  await page.choose('clock-menu', 'speed Auto')
})

/** Lets page time pass, and returns the components that had an auto-pause meanwhile. */
async function autoPausesWithin(wallSeconds: number): Promise<readonly string[]> {
  const autoPauses: string[] = []
  for (let ms = 0; ms < wallSeconds * 1000; ms += 250) {
    const autoPause = page.get('graph').dataset.beat
    if (autoPause && autoPause !== autoPauses.at(-1)) autoPauses.push(autoPause)
    await page.wait(250)
  }
  return autoPauses
}

async function scale(): Promise<readonly string[]> {
  await page.write(web(4, 'nginx:1.27'))
  await page.user.click(page.get('apply'))
  return autoPausesWithin(7)
}

const manifestOf = (...names: string[]) =>
  names.map((name) => web(1, 'nginx:1.27').replaceAll('web', name)).join('\n---\n')
const cutPower = () => page.act(page.machine(page.pods()[0]!.dataset.node!), 'Power off')
const button = (name: string) => page.within('narrator').role('button', name)

it('shows who decides, until the user chooses 1×', async () => {
  expect(page.get('clock').dataset.speed).toBe('auto')
  const components = ['kube-apiserver', 'etcd', 'kube-controller-manager', 'kube-scheduler']
  expect((await scale()).slice(0, 5)).toEqual([...components, 'kubelet'])

  await page.press('1', page.get('page-menu-toggle'))
  expect(page.get('clock').dataset.speed).toBe('1')
  const before = page.time
  await cutPower()
  await page.wait(6000)
  expect(page.time - before).toBeLessThan(seconds(10))
})

it("shows the auto-pauses of a large manifest's first workload", async () => {
  await page.write(manifestOf('a', 'b', 'c', 'd', 'e'))
  await page.user.click(page.get('apply'))
  const labels = new Set<string>()
  for (let ms = 0; ms < 6000; ms += 250) {
    for (const label of page.texts('beat-label')) labels.add(label)
    await page.wait(250)
  }
  expect([...labels].slice(2, 5)).toEqual([
    'Deployment controller created a ReplicaSet',
    'ReplicaSet controller wanted 1 pod and saw 0: created 1 pod',
    expect.stringMatching(/^Scheduler chose worker-\d for the pod$/),
  ])
})

it('finishes an Apply whose editor is closed during an auto-pause', async () => {
  await page.write(manifestOf('one', 'two'))
  await page.user.click(page.get('apply'))
  await page.shows(() => expect(page.get('graph').dataset.beat).toBeDefined())
  await page.press('m', page.get('page-menu-toggle'))
  expect(page.select('#editor-panel').hidden).toBe(true)
  await page.untilReady('two', 1)
  await page.shows(() => expect(page.has('editor')).toBe(false))
})

it('holds nothing for an outside client, or in an exercise', async () => {
  kubectlBridgeStore(page.owner).setState({ isActive: true })
  expect(await scale()).toEqual([])
  kubectlBridgeStore(page.owner).setState({ isActive: false })
  setExercise(page.owner, 1)
  await page.act(page.pods()[0]!, 'Delete')
  expect(await autoPausesWithin(3)).toEqual([])
})

it('only offers to skip while the terminal is open', async () => {
  await page.click('terminal-toggle')
  const before = page.time
  await cutPower()
  await page.wait(8000)
  expect(page.time - before).toBeLessThan(seconds(12))
  await page.click(button('Skip ahead'))
  expect(page.text('skipping')).toMatch(/^skipping \d\d s$/)
})

it('leaves a long wait to the clicker in presenter mode, also in its last minute', async () => {
  const wait = () => page.session.lab.get()?.auto?.wait
  const untilOffered = async () => {
    for (let ms = 0; ms < 40_000 && !wait()?.awaitsTeacher; ms += 500) await page.wait(500)
    expect(wait()).toMatchObject({ type: 'podEviction', state: 'offered' })
  }
  await cutPower()
  await page.click('presenter-toggle')
  await untilOffered()
  await page.advance('260s')
  await page.choose('clock-menu', 'speed Auto')
  await untilOffered()
  const before = page.time
  await page.wait(6000)
  expect(page.time - before).toBeLessThan(seconds(7))
  await page.press('{PageDown}', document.body)
  await page.shows(() => expect(wait()?.state).toBe('skipping'))
})

it('skips nothing behind a confirmation', async () => {
  await cutPower()
  await page.press('r', page.get('page-menu-toggle'))
  expect(page.roles('alertdialog')).toHaveLength(1)
  const before = page.time
  await page.wait(6000)
  expect(page.time - before).toBeLessThan(seconds(7))
})

it.each<[string, () => Promise<unknown>]>([
  ['a menu is open', () => page.click('clock-menu')],
  ['the user types', () => page.press('#', page.get('editor').querySelector('textarea')!)],
])('skips nothing while %s', async (_, getBusy) => {
  await cutPower()
  await getBusy()
  const before = page.time
  await page.wait(6000)
  expect(page.time - before).toBeLessThan(seconds(7))
})

it('stays at an auto-pause when the user clicks Pause', async () => {
  await page.write(web(4, 'nginx:1.27'))
  await page.user.click(page.get('apply'))
  await page.user.hover(page.get('pause'))
  await page.shows(() => expect(page.get('graph').dataset.beat).toBeDefined())
  const autoPause = page.get('graph').dataset.beat
  await page.user.pointer('[MouseLeft>]')
  await page.wait(100)
  await page.user.pointer('[/MouseLeft]')
  expect(await autoPausesWithin(3)).toEqual([autoPause])
})

it('stops a skip at any key, and for good if the user wants real time', async () => {
  await cutPower()
  await page.shows(() => page.get('skipping'))
  await page.press('{Shift}')
  expect(page.has('skipping')).toBe(false)
  await page.click(button('Watch in real time'))
  const before = page.time
  await page.wait(6000)
  expect(page.time - before).toBeLessThan(seconds(7))
  expect(button('Skip ahead')).toBeDefined()
})
