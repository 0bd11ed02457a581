import { expect, type Locator, test } from '@playwright/test'
import { minimal, Playground, small } from '../support/page'

test.use({ viewport: { width: 1024, height: 700 }, hasTouch: true, isMobile: true })

/** Touches the element until `shown` appears, and expects it to stay after the finger is lifted. */
async function hold(target: Locator, shown: Locator): Promise<void> {
  const page = target.page()
  await target.tap({ trial: true })
  const { x, y, width, height } = (await target.boundingBox())!
  const devTools = await page.context().newCDPSession(page)
  const touchPoints = [{ x: x + width / 2, y: y + height / 2 }]
  await devTools.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints })
  await expect(shown).toBeVisible()
  await devTools.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] })
  await expect(shown).toBeVisible()
}

test('by touch: menus, tooltips, the timeline and tabs need no mouse', async ({ page }) => {
  // Like Safari on an iPad, send no `contextmenu` for a long press.
  await page.addInitScript(() =>
    addEventListener('contextmenu', (e) => e.isTrusted && e.stopImmediatePropagation(), true),
  )
  const playground = new Playground(page)
  const button = (name: string) => page.getByRole('button', { name, exact: true })
  const item = (name: string) => page.getByRole('menuitem', { name })
  await playground.open('/', small)
  await playground.deploy(2)
  // A touch goes to a point, so the parts that load late must have taken their places.
  await expect(page.getByTestId('editor')).toHaveAttribute('data-state', 'ready')
  await expect(page.getByTestId('visitors')).toBeVisible()
  await expect(page.getByTestId('result')).toHaveAttribute('data-outcome', 'running')

  await hold(playground.machine('worker-1').locator('.machine-name'), item('Power off'))
  await expect(page.getByTestId('inspector')).toHaveCount(0)
  await item('Power off').tap()
  await expect(button('Power on worker-1')).toBeVisible()

  await hold(button('Terminal'), page.getByRole('tooltip', { name: /^Type kubectl commands/ }))
  await expect(button('Terminal')).toHaveAttribute('aria-expanded', 'false')

  const timeline = page.getByRole('slider', { name: 'Timeline' })
  const end = (await timeline.getAttribute('aria-valuemax'))!
  await button('Zoom the timeline').tap()
  await item('Zoom out').tap()
  await expect(timeline).not.toHaveAttribute('aria-valuemax', end)
  await button('Zoom the timeline').tap()
  await item('Show all').tap()
  await expect(timeline).toHaveAttribute('aria-valuemax', end)

  await page.getByTestId('close-tab').tap()
  await expect(page.getByTestId('tab')).toHaveText('untitled.yaml')

  await button('Menu').tap()
  await item('Tables').tap()
  await hold(page.getByRole('row', { name: /^master-1/ }), item('Power off'))
})

test('the stage has gestures for mouse, keyboard and touch, and stays in place @nightly', async ({
  page,
}) => {
  const playground = new Playground(page)
  const button = (name: string) => page.getByTestId('graph').getByRole('button', { name })
  const deployment = page.getByTestId('deployment')
  await playground.open('/', minimal)
  await playground.deploy(2)
  const pod = playground.readyPods('web-').first()
  const deletePod = button(`Delete pod ${await pod.getAttribute('data-name')}`)

  const place = await deployment.boundingBox()
  for (const dragged of [playground.machine('master-1'), pod]) {
    await dragged.hover()
    await page.mouse.down()
    await page.mouse.move(600, 600, { steps: 3 })
    await page.mouse.up()
  }
  await expect(page.getByTestId('narrator')).toContainText('Pods never move')
  expect(await deployment.boundingBox()).toEqual(place)

  await page.keyboard.press('Escape')
  await deployment.focus()
  for (const key of ['Tab', 'Tab', 'Enter', 'Enter']) await page.keyboard.press(key)
  await expect(deployment).toHaveAttribute('data-wanted', '4')
  await expect(button('Scale web to 5')).toBeFocused()

  await pod.tap()
  await deletePod.tap()
  await expect(page.getByTestId('go-back-before')).toBeVisible()
  await button('Add worker').tap()
  await expect(playground.machine('worker-3')).toBeVisible()
})
