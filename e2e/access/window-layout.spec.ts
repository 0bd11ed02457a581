// Measures what only a browser knows about the window's layout: real sizes, cut text and covered labels.
import { expect, type Page, test } from '@playwright/test'
import { choose, minimal, Playground, small } from '../support/page'

/** Runs in the page. */
function brokenRules(): readonly string[] {
  const shown = (selector: string) =>
    [...document.querySelectorAll(selector)].filter((one) => one.checkVisibility())
  const boxOf = (element: Element) => element.getBoundingClientRect()
  const [graph] = shown('[data-testid="graph"]')
  if (!graph) return ['there is no picture']
  const broken: string[] = []
  const { width, height } = boxOf(graph)
  if (width < 640 || height < 305 || width * height < 240_000)
    broken.push(`the picture has ${width}×${height} px`)
  if (boxOf(shown('.bottom-bar')[0]!).bottom > innerHeight + 1) broken.push('the bottom bar is cut')
  for (const text of shown('.narrator-text'))
    if (text.scrollHeight > text.clientHeight + 2) broken.push("the narrator's text is cut")

  const columnsMin = document.documentElement.dataset.presenter === 'true' ? 56 : 80
  for (const row of shown('.xterm-rows > :first-child')) {
    const context = new OffscreenCanvas(1, 1).getContext('2d')!
    const { fontSize, fontFamily } = getComputedStyle(row)
    context.font = `${fontSize} ${fontFamily}`
    const columns = Math.round(row.clientWidth / context.measureText('W').width)
    if (columns < columnsMin) broken.push(`the terminal has ${columns} columns`)
  }

  const cards = shown(
    '[data-testid="graph"] :is([data-testid="machine"], [data-testid="deployment"], [data-testid="service"])',
  )
  const names = cards.flatMap((card) =>
    [...card.querySelectorAll('*')].filter(
      (one) => one.textContent === card.getAttribute('data-name'),
    ),
  )
  for (const text of [
    ...names,
    ...shown('[aria-label="Shells"], [aria-label="Shells"] .truncate'),
  ]) {
    if (text.clientWidth > 1 && text.scrollWidth > text.clientWidth + 1)
      broken.push(`${text.textContent} is cut`)
  }
  for (const button of shown('.add-worker')) {
    if (button.scrollWidth > button.clientWidth) broken.push('Add worker is cut')
  }
  const overlap = (a: DOMRect, b: DOMRect) =>
    Math.min(a.right, b.right) - Math.max(a.left, b.left) > 2 &&
    Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > 2
  const covers = [...cards, ...shown('[data-testid="pod"], [data-testid="visitors"]')]
  for (const label of [...names, ...shown('.plane-label b')]) {
    if (covers.some((card) => !card.contains(label) && overlap(boxOf(card), boxOf(label))))
      broken.push(`${label.textContent} is covered`)
  }
  return broken
}

async function expectWholeWindow(page: Page, scene: string): Promise<void> {
  for (const [width, height] of [
    [1920, 950],
    [1280, 640],
    [1280, 720],
    [1366, 657],
  ] as const) {
    await page.setViewportSize({ width, height })
    // The desk follows the window in one frame, and the terminal follows the window's layout in the next.
    await page.evaluate(() =>
      new Promise(requestAnimationFrame).then(() => new Promise(requestAnimationFrame)),
    )
    await expect.poll(() => page.evaluate(brokenRules), `${scene}, ${width}×${height}`).toEqual([])
  }
}

test('the picture and the terminal stay whole beside a workshop and a lesson @nightly', async ({
  page,
}) => {
  const playground = new Playground(page)
  const press = (name: RegExp) => page.getByRole('button', { name }).first().click()
  await playground.open('/', minimal)

  await test.step('a workshop with a file, the terminal and the browser', async () => {
    for (const name of [/^Learn/, /Open workshop/, /Your first app/]) await press(name)
    const screen = page.getByTestId('terminal-screen')
    await expect(screen).toContainText('example $')
    await press(/^Next: Deploy/)
    await screen.click()
    await page.keyboard.type('kubectl apply -f web.yaml\n')
    await playground.untilReady('web-', 2)
    await playground.run('kubectl expose deployment web --port 80 --type NodePort')
    await playground.settle()
    const shell = await page.locator('.xterm').elementHandle()
    const stage = await page.getByTestId('graph').boundingBox()
    const text = page.getByTestId('workshop').getByRole('article')
    await text.evaluate((element) => element.scrollTo(0, 20))
    await text.getByRole('link', { name: 'web.yaml' }).click()
    await expect(text).toBeHidden()
    await playground.run('minikube service web')
    await expect(page.getByTestId('browser')).toBeVisible()
    await expect(page.getByTestId('visitors')).toContainText('Only you')
    expect(await page.getByTestId('graph').boundingBox()).toEqual(stage)
    await expectWholeWindow(page, 'workshop')
    await page.getByTestId('lesson-tab').click()
    await expect(text).toHaveJSProperty('scrollTop', 20)
    await press(/^Present/)
    await expectWholeWindow(page, 'presented workshop')
    expect(await shell!.isVisible()).toBe(true)
    await page.getByTestId('leave-presenter').click()
    await choose(page, 'page-menu-toggle', 'events')
    await expect(page.getByTestId('feed')).toBeVisible()
    await expectWholeWindow(page, 'transcript')
  })

  await test.step("the user's drag takes room from the stage, until the panels change", async () => {
    const edge = page.getByRole('separator', { name: 'Panel width' })
    const positionOfEdge = async () => (await edge.boundingBox())?.x
    await edge.hover()
    await page.mouse.down()
    await page.mouse.move(900, 200)
    await page.mouse.up()
    await expect.poll(positionOfEdge).toBeGreaterThan(890)
    await page.getByTestId('terminal-toggle').click()
    await expect.poll(() => page.evaluate(brokenRules)).toEqual([])
    await page.getByTestId('terminal-toggle').click()
    await expect.poll(positionOfEdge).toBeGreaterThan(890)
  })

  await test.step('a step about a file, and a slide', async () => {
    await page.evaluate(() => location.assign('#lesson=first-manifest'))
    await expect(page.locator('[data-two-columns]')).toBeVisible()
    await page.getByTestId('terminal-toggle').click()
    await expect(page.locator('.xterm')).toBeVisible()
    await expectWholeWindow(page, 'writing')
    expect((await page.locator('.lesson-body').boundingBox())?.height).toBeGreaterThan(130)
    await page.evaluate(() => location.assign('#lesson=quorum'))
    await expect(page.getByTestId('lesson')).toHaveAttribute('data-id', 'quorum')
    await press(/^Present/)
    await page.getByTestId('terminal-toggle').click()
    await expect(page.getByTestId('slide-question')).toBeVisible()
    await expectWholeWindow(page, 'slide')
  })
})

test('a low window gives the stage its whole height beside the editor and the terminal', async ({
  page,
}) => {
  const playground = new Playground(page)
  await page.setViewportSize({ width: 1366, height: 657 })
  await playground.open('/', small)
  await playground.deploy(3)
  await page.getByTestId('terminal-toggle').click()
  await expect(page.locator('.xterm')).toBeVisible()
  await expectWholeWindow(page, 'typing')
  const boxOf = (testId: string) => page.getByTestId(testId).boundingBox()
  const terminal = await boxOf('terminal')

  await playground.readyPods('web').first().dblclick()
  await expect(page.getByTestId('close-up')).toBeVisible()
  expect((await boxOf('graph'))?.height).toBeGreaterThan(260)
  expect(await boxOf('terminal')).toEqual(terminal)

  await test.step('a message that fitted before presenter mode is fitted again', async () => {
    await page.getByTestId('terminal-toggle').click()
    await page.setViewportSize({ width: 1280, height: 720 })
    await playground.apply(`apiVersion: v1
kind: Pod
metadata: { name: a-pod-that-asks-for-too-much }
spec: { containers: [{ name: main, image: nginx, resources: { requests: { cpu: 2500 } } }] }`)
    await playground.until(page.getByTestId('narrator').filter({ hasText: 'request for CPU' }))
    await page.getByTestId('presenter-toggle').click()
    await expect(page.locator('html')).toHaveAttribute('data-presenter', 'true')
    await expect.poll(() => page.evaluate(brokenRules)).not.toContain("the narrator's text is cut")
  })
})
