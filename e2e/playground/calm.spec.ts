// The stage's text keeps the rules of src/ui/stage/SPEC.md, also when things go wrong.
import { expect, test } from '@playwright/test'
import { selectors } from '../../src/ui/testids'
import { axeViolations } from '../support/axe'
import { clutterOn } from '../support/clutter'
import { Playground } from '../support/page'

const WINDOWS = [
  { width: 1366, height: 657 },
  { width: 700, height: 657 },
  { width: 390, height: 844 },
]

test('no text on the stage collides, is cut or is tiny', async ({ page }) => {
  const playground = new Playground(page)
  const expectCalm = async () => {
    for (const size of WINDOWS) {
      await page.setViewportSize(size)
      await expect(playground.machine('worker-3')).toBeInViewport()
      await expect.poll(() => clutterOn(page), { message: `at ${size.width} px` }).toEqual([])
    }
    await page.setViewportSize(WINDOWS[0]!)
  }
  await playground.open('/', { spec: {}, hasEditor: false })
  await playground.deploy(4)
  await page.getByTestId('visitors-toggle').click()

  await test.step('a stuck rollout, a taint and a dead worker', async () => {
    await playground.run('kubectl set image deployment/web *=nginx:1.288')
    await playground.run('kubectl taint node worker-3 team=payments:NoSchedule')
    await playground.command({ type: 'powerOff', machine: 'worker-2' })
    await playground.advance('70s')
    await expect(playground.machine('worker-2')).toContainText('NotReady')
    await expectCalm()
    expect(await axeViolations(page, '[data-testid="graph"]')).toEqual([])
  })

  await test.step('the bottom bar and App', async () => {
    await expect.poll(() => clutterOn(page, 'bottom-bar')).toEqual([])
    await page.getByRole('button', { name: 'App', exact: true }).click()
    await expect(page.getByTestId('app-row').first()).toBeVisible()
    await expect.poll(() => clutterOn(page)).toEqual([])
    await page.getByRole('button', { name: 'Machines', exact: true }).click()
  })

  await test.step('the close-ups', async () => {
    const cards = [
      playground.readyPods('web').first(),
      playground.service('web'),
      ...['etcd', 'kube-apiserver', 'kube-scheduler', 'kube-controller-manager'].map((name) =>
        page.locator(selectors.component('master-2', name)),
      ),
    ]
    for (const card of cards) {
      await card.dblclick()
      await expect(page.locator('.close-up-body')).not.toBeEmpty()
      await expect.poll(() => clutterOn(page, 'close-up')).toEqual([])
      await page
        .getByTestId('close-up')
        .getByRole('button', { name: /^Close/ })
        .click()
    }
  })

  await test.step('rows in two namespaces, without a quorum', async () => {
    await playground.run('kubectl create namespace staging')
    await playground.run('kubectl -n staging create quota small --hard=pods=1')
    await playground.run(
      'kubectl -n staging create deployment recommendations --image=nginx --replicas=2',
    )
    await playground.advance('20s')
    for (const machine of ['master-1', 'master-3'])
      await playground.command({ type: 'powerOff', machine })
    await playground.advance('10s')
    await expect(page.getByTestId('graph')).toContainText('No quorum')
    await expectCalm()
    expect(await axeViolations(page, '[data-testid="graph"]')).toEqual([])
  })

  await test.step('each rule notices its fault', async () => {
    await page.addStyleTag({
      content: `.machine-name { margin-right: -30px } .machine-status { font-size: 6px }
        .pod-words { translate: 120px } .workload-title { translate: -27px }`,
    })
    const rules = (await clutterOn(page)).map((line) => line.split(':')[0])
    expect(new Set(rules)).toEqual(new Set(['overlap', 'border', 'cut', 'size', 'side']))
  })
})

test("no text in a lesson's panel or in the player collides, is cut or is tiny @nightly", async ({
  page,
}) => {
  await page.setViewportSize(WINDOWS[0]!)
  await new Playground(page).goto('/#lesson=quorum')
  await expect(page.getByTestId('lesson-choice').first()).toBeVisible()
  await expect.poll(() => clutterOn(page, 'lesson')).toEqual([])

  await page.goto('/player.html#lesson=quorum')
  for (const size of [
    { width: 800, height: 450 },
    { width: 360, height: 560 },
  ]) {
    await page.setViewportSize(size)
    await expect(page.locator(selectors.machine('worker-2'))).toContainText('worker-2')
    for (const part of ['graph', 'embedded'])
      await expect.poll(() => clutterOn(page, part)).toEqual([])
  }
})
