import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { deflateRawSync } from 'node:zlib'
import { expect, type FrameLocator, test } from '@playwright/test'
import { translatePage } from '../support/translator'

const story = `# Three machines fail
### Start: default
${['worker-1', 'worker-2', 'master-1']
  .map(
    (id) => `## ${id}
${id} loses power.
### Do
~~~sh
lab powerOff ${id}
echo cut ${id}
echo secret # hidden
~~~
- It is off \`lab.machines.exists(m, m.id == '${id}' && m.power == 'off')\``,
  )
  .join('\n')}`

const button = (player: FrameLocator, name: string) =>
  player.getByRole('button', { name, exact: true })

/** Makes each API that stores or shares state throw, as a browser that blocks storage does. */
function blockStorage(): void {
  const get = () => {
    console.error('storage was accessed')
    throw new DOMException('blocked', 'SecurityError')
  }
  for (const name of [
    'localStorage',
    'sessionStorage',
    'indexedDB',
    'caches',
    'SharedWorker',
    'BroadcastChannel',
    'WebSocket',
  ])
    Object.defineProperty(window, name, { get })
  for (const name of ['locks', 'serviceWorker']) Object.defineProperty(navigator, name, { get })
}

test.use({ hasTouch: true })

test('two players in an article on another origin run only in view, and touch no storage', async ({
  page,
  baseURL,
}) => {
  const html = `<!doctype html><link rel="icon" href="data:,">
    <iframe id="story" width="800" height="450" allowfullscreen
      src="${baseURL}/player.html#lesson=1.${deflateRawSync(story).toString('base64url')}"></iframe>
    <div style="height: 1500px"></div>
    <iframe id="lesson" width="360" height="480" sandbox="allow-scripts allow-same-origin"
      src="${baseURL}/?embed#lesson=quorum&step=2&theme=dark"></iframe>`
  const host = createServer((_, response) =>
    response.setHeader('content-type', 'text/html').end(html),
  )
  await once(host.listen(0, '127.0.0.1'), 'listening')
  page.on('close', () => host.close())
  const errors: string[] = []
  page.on('pageerror', ({ message }) => errors.push(message))
  page.on('console', (message) => message.type() === 'error' && errors.push(message.text()))
  await page.addInitScript(blockStorage)
  await page.goto(`http://127.0.0.1:${(host.address() as AddressInfo).port}`)
  const scrolled = () => page.evaluate(() => scrollY)

  const first = page.frameLocator('#story')
  const text = first.getByTestId('player-text')
  await expect(text).toContainText('$ echo cut worker-1 → cut worker-1')
  await expect(button(first, 'Power on worker-1')).toBeVisible()
  expect(page.workers()).toHaveLength(1)
  expect(await page.evaluate(() => document.activeElement?.tagName)).toBe('BODY')

  await test.step('quick presses, Back and full screen, in a translated player', async () => {
    await translatePage(page.mainFrame().childFrames()[0]!)
    await button(first, 'Next').press('Enter')
    await page.keyboard.press('PageDown')
    await expect(text).toContainText('master-1 loses power.')
    await page.keyboard.press('ArrowLeft')
    await expect(text).toHaveText('worker-2 loses power.$ echo cut worker-2 → cut worker-2')
    await expect(first.getByRole('link', { name: 'Open in Kubarium' })).toHaveAttribute(
      'href',
      /&step=2$/,
    )
    await button(first, 'Full screen').click()
    await expect(first.locator('html')).toHaveAttribute('data-presenter', 'true')
    await button(first, 'Power on worker-2').tap()
    await expect(text).toContainText('You changed the cluster.')
    await button(first, 'Full screen').click()
    await expect(first.locator('html')).toHaveAttribute('data-presenter', 'false')
    await expect(button(first, 'Pause')).toBeVisible()
    expect(await scrolled()).toBe(0)
  })

  await page.mouse.move(400, 150)
  await page.mouse.wheel(0, 3000)
  await expect(button(first, 'Run')).toBeAttached()

  const second = page.frameLocator('#lesson')
  await test.step('a lesson by touch', async () => {
    await second.getByRole('button', { name: /Neither/ }).tap()
    await expect(second.locator('html')).toHaveAttribute('data-theme', 'dark')
    await button(second, 'Next').tap()
    await expect(second.getByRole('log')).toContainText(/\$ kubectl get pods.*server/s)
    await expect(second.getByTestId('embedded')).toHaveAttribute('data-phase', 'done')
    await button(second, 'Next').tap()
    await expect(second.getByTestId('player-text')).toContainText('nor scaling (your prediction)')
  })

  const before = await scrolled()
  const input = await page.context().newCDPSession(page)
  for (const y of [260, 300, 340, 380]) {
    await input.send('Input.dispatchTouchEvent', {
      type: y === 260 ? 'touchStart' : 'touchMove',
      touchPoints: [{ x: 180, y }],
    })
  }
  await input.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] })
  await expect.poll(scrolled).toBeLessThan(before)

  await test.step("an example that loads leaves the focus in the article's field", async () => {
    // A player loads only in view, and the swipe above may still be scrolling the article.
    const html = `<div style="position: fixed; top: 0"><input>
      <iframe id="example" src="${baseURL}/player.html#example=pod"></iframe></div>`
    await page.evaluate((added) => {
      document.body.insertAdjacentHTML('beforeend', added)
      document.querySelector('input')?.focus()
    }, html)
    await expect(page.frameLocator('#example').getByTestId('example-next')).toBeAttached()
    await page.keyboard.type('my notes')
    await expect(page.getByRole('textbox')).toHaveValue('my notes')
  })
  expect(errors).toEqual([])
})

test("a prediction leaves an example's button in view in the smallest frame @nightly", async ({
  page,
}) => {
  await page.setViewportSize({ width: 360, height: 480 })
  await page.goto('/player.html#example=liveness')
  const next = page.getByTestId('example-next')
  await next.tap()
  await expect(page.getByTestId('example-choice')).toHaveCount(3)
  await expect(next).toBeInViewport({ ratio: 1 })
  await page.getByTestId('example-choice').last().tap()
  await expect(next).toBeInViewport({ ratio: 1 })
})
