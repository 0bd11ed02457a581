// The parts of the stage that need layout, CSS or a canvas. The `*.page.test.ts` files in src/ui test
// the rest.
import { expect, type Page, test } from '@playwright/test'
import { octopus } from '../../src/testing/page/manifests'
import { axeViolations } from '../support/axe'
import { choose, Playground, web } from '../support/page'

test('the stage zooms, paints and stays readable', async ({ page, browser }) => {
  const playground = new Playground(page)
  await playground.open('/', { hasEditor: false })
  await playground.deploy(3)
  await test.step('the same cluster at three zoom levels', () => checkZoomLevels(playground))
  await test.step('the App view', () => checkApp(playground))
  await test.step('messages in slow motion', () => checkMessages(playground))
  await test.step('pods stay green without a quorum', () => checkStalePods(playground))
  await test.step('names beside a panel in presenter mode', () => checkMachineNames(playground))
  await page.close()
  const large = new Playground(await browser.newPage())
  await test.step('a large cluster opens as an overview', () => checkLargeCluster(large))
  await large.page.close()
})

test("marks and panels over the stage are in place, and pass axe's checks @nightly", async ({
  page,
}) => {
  const playground = new Playground(page)
  await playground.open()
  await test.step('Follow', () => checkFollow(playground))
  await test.step('the connection test', () => checkConnectionTest(playground))
  await test.step('inspectors', () => checkInspectors(playground))
  await test.step('a stack of pods, and its list', () => checkStack(playground))
  await test.step('a network split', () => checkSplit(playground))
  await test.step('the feed scrolls to the latest caption', () => checkFeed(playground))
})

async function press(page: Page, key: string, times: number): Promise<void> {
  for (let i = 0; i < times; i += 1) await page.keyboard.press(key)
}

async function expectAccessible(page: Page, testId: string): Promise<void> {
  expect.soft(await axeViolations(page, `[data-testid="${testId}"]`)).toEqual([])
}

async function checkZoomLevels(playground: Playground): Promise<void> {
  const { page } = playground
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
  await page.getByRole('menuitem', { name: 'Show details' }).click()
  await expect(page.getByTestId('inspector')).toHaveAttribute('data-kind', 'pod')
  await press(page, 'Escape', 1)
  await overview.focus()
  await press(page, '0', 1)
  await expect(graph).toHaveAttribute('data-level', 'cards')
}

async function checkApp(playground: Playground): Promise<void> {
  const { page } = playground
  const arrange = (name: string) =>
    page.locator(`[data-testid="arrangement"] [data-arrangement="${name}"]`).click()
  const card = (object: string) => page.locator(`.react-flow__node [data-object="${object}"]`)
  await arrange('app')
  await expect(card('Deployment/web').getByTestId('pod')).toHaveCount(3)
  await expect(card('Deployment/web')).toBeInViewport({ ratio: 1 })
  const wire = page.locator('.react-flow__edge [data-from="Service/web"]')
  await expect(wire).toHaveAttribute('data-to', 'Deployment/web')
  await card('Service/web').click()
  await page.getByTestId('show-details').click()
  await expect(page.getByTestId('inspector')).toHaveAttribute('data-kind', 'service')
  await page.keyboard.press('Escape')
  await arrange('machines')
}

async function checkMessages(playground: Playground): Promise<void> {
  const { page } = playground
  await playground.speed('1/100×')
  const messages = page.getByTestId('moving-messages')
  await expect(messages).toHaveCount(0)
  await choose(page, 'clock-menu', 'packets')
  await expect.poll(async () => Number(await messages.getAttribute('data-seen'))).toBeGreaterThan(4)
  const raft = page.locator('.message-kind[data-kind="raft"]')
  await expect(raft).toHaveAttribute('aria-pressed', 'true')
  await raft.focus()
  await page.keyboard.press('Enter')
  await expect(raft).toHaveAttribute('aria-pressed', 'false')
  await page.getByText('Latest', { exact: true }).click()
  await expect(page.getByTestId('latest-messages').getByRole('listitem').first()).toContainText('→')
  const stage = (await page.locator('.stage').boundingBox())!
  const list = (await page.getByTestId('latest-messages').boundingBox())!
  expect(list.x).toBeGreaterThanOrEqual(stage.x)
  expect(list.x + list.width).toBeLessThanOrEqual(stage.x + stage.width)
  await playground.speed('1×')
  await expect(messages).toBeHidden()
  await playground.pause()
}

async function checkStalePods(playground: Playground): Promise<void> {
  const { page } = playground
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
  await expect(playground.machine('master-3')).toHaveAttribute('data-power', 'off')
  await playground.advance('30s')
  await expect(page.getByTestId('graph')).toHaveAttribute('data-stale', 'true')
  await expect(playground.machine('lb-1')).toContainText('none healthy')
  await expect(page.getByRole('button', { name: 'Power on master-2' })).toBeVisible()
  await expect(page.getByTestId('deployment').first()).toHaveCSS('outline-style', 'dotted')
  expect(await look()).toEqual(before)
}

async function checkMachineNames(playground: Playground): Promise<void> {
  const { page } = playground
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
  await expect(page.locator('.machine-name')).toHaveCount(6)
  await expect.poll(unreadable).toEqual([])
}

async function checkLargeCluster(playground: Playground): Promise<void> {
  const { page } = playground
  await playground.goto('/', { spec: { workers: 40 }, hasEditor: false })
  await expect(page.getByTestId('api')).toHaveAttribute('data-state', 'answering')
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
}

async function checkFollow(playground: Playground): Promise<void> {
  const { page } = playground
  const actor = page.getByTestId('story-actor')
  const expectRow = (position: number) =>
    expect(
      page.locator(`[data-testid="follow"][data-position="${position}"][data-busy="false"]`),
    ).toBeVisible()
  const close = () => page.getByRole('button', { name: 'Close Explain' }).click()
  await playground.write(web(-1, 'nginx:1.27').split('---')[0]!)
  await page.getByTestId('apply-menu').click()
  await page.getByRole('menuitem', { name: 'Apply step by step' }).click()
  await expectRow(0)
  await expect(page.getByTestId('request-stage').last()).toHaveText('etcd: not reached')
  await expectAccessible(page, 'follow')
  await close()
  // Explain paused the clock before kubectl received the response.
  await playground.advance('1s')

  // The marks must keep up with pods that are animated.
  await page.emulateMedia({ reducedMotion: 'no-preference' })
  await playground.write(web(3, 'nginx:1.27'))
  await page.getByTestId('apply-menu').click()
  await page.getByRole('menuitem', { name: 'Apply step by step' }).click()
  const actors = new Set<string>()
  for (let position = 0; position <= 12 && !actors.has('kube-proxy'); position += 1) {
    if (position > 0) await page.keyboard.press('Enter')
    await expectRow(position)
    await expect(actor).toHaveText(String(position + 1))
    actors.add((await actor.getAttribute('data-actor'))!.replace(/^component:.*\//, ''))
  }
  expect([...actors].filter((name) => name !== 'runtime')).toEqual([
    'kube-apiserver',
    'etcd',
    'kube-controller-manager',
    'kube-scheduler',
    'kubelet',
    'kube-proxy',
  ])
  await expect(playground.readyPods('web-')).not.toHaveCount(0)
  await page.emulateMedia({ reducedMotion: 'reduce' })

  await page.getByTestId('follow-row').nth(1).click()
  await expectRow(1)
  await page.getByRole('button', { name: 'What was written' }).click()
  await expect(page.getByTestId('follow-details')).toContainText('spec.replicas')
  await expectAccessible(page, 'follow')
  await close()
  await expect(page.getByTestId('rewind')).toHaveCount(0)
  await playground.advance('30s')
}

async function checkConnectionTest(playground: Playground): Promise<void> {
  const { page } = playground
  await page.keyboard.press('c')
  await page.getByTestId('connection-to').fill('web.default')
  await page.keyboard.press('Enter')
  await expect(page.getByTestId('connection-answer')).toHaveAttribute('data-status', '200')
  await expect(page.getByTestId('connection-edit')).toHaveAccessibleName(
    /^Edit test from .+ to web/,
  )
  await expect(page.locator('[data-stop="service:default/web"]')).toBeVisible()
  await page.getByTestId('presenter-toggle').click()
  await expect(page.getByTestId('leave-presenter')).toBeVisible()
  await expect(page.getByTestId('hop').last()).toBeInViewport({ ratio: 1 })
  await page.keyboard.press('p')

  await page.getByTestId('traffic-start').click()
  await expect(page.getByTestId('traffic')).toBeVisible()
  await playground.run('kubectl delete pods --all')
  await playground.advance('15s')
  await expect(page.getByTestId('traffic-failure')).toBeVisible()
  await expectAccessible(page, 'connection-test')
  await page.getByTestId('traffic-stop').click()
  await page.getByRole('button', { name: 'Close connection test' }).click()
}

async function checkInspectors(playground: Playground): Promise<void> {
  const { page } = playground
  const chip = (kind: string) => page.locator(`[data-testid="workload"][data-kind="${kind}"]`)
  const [crd, otto] = octopus.split('---\n')
  await playground.run(`kubectl apply -f - <<EOF\n${crd}EOF`)
  await playground.run('kubectl set resources deployment web --requests=cpu=10m')
  await playground.run('kubectl autoscale deployment web --cpu=90% --max=3')
  await playground.advance('2m')
  await playground.run(`kubectl apply -f - <<EOF\n${otto}EOF`)
  await playground.run('kubectl delete octopus otto --wait=false')
  for (const [item, section] of [
    [chip('HorizontalPodAutoscaler'), 'show-chart'],
    [chip('Octopus'), 'deletion-hold'],
    [playground.machine('master-1').locator('[data-name="etcd"]'), 'etcd-members'],
  ] as const) {
    await item.click()
    await expect(page.getByTestId(section)).toBeVisible()
    await expectAccessible(page, 'inspector')
    await page.keyboard.press('Escape')
  }
  await playground.run('kubectl delete hpa web')
}

async function checkStack(playground: Playground): Promise<void> {
  const { page } = playground
  await playground.deploy(66)
  const stack = page.locator('[data-testid="stack"][data-name="web"]').first()
  await expect(stack).toHaveAttribute('data-state', 'ready')
  const count = Number(await stack.getAttribute('data-count'))
  expect(count).toBeGreaterThan(2)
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
  await expect(stack).toContainText(`${count} ready`)
  // Enter right after a character would be the end of a typed line.
  await press(page, 'Escape', 1)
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
  await page.keyboard.press('Escape')
}

async function checkSplit(playground: Playground): Promise<void> {
  const { page } = playground
  await page.keyboard.press('ControlOrMeta+K')
  await page.getByTestId('palette').getByRole('combobox').fill('partition')
  await page.getByRole('option', { name: 'Split the network…' }).click()
  const sides = page.getByTestId('action-dialog').getByRole('status')
  await expect(sides).toContainText('1 left, 2 right')
  await expectAccessible(page, 'action-dialog')
  await page.keyboard.press('Enter')
  await expect(page.getByTestId('split-votes')).toHaveCount(2)
  await expectAccessible(page, 'graph')
}

async function checkFeed(playground: Playground): Promise<void> {
  const { page } = playground
  const line = (text: string) => page.getByTestId('feed-line').filter({ hasText: text })
  await choose(page, 'page-menu-toggle', 'events')
  await expect(page.getByTestId('feed')).toBeVisible()
  await playground.command({ type: 'powerOff', machine: 'worker-1' })
  await expect(line('worker-1 was powered off')).toBeInViewport()
  await expect(line('The cluster is ready')).not.toBeInViewport()
}
