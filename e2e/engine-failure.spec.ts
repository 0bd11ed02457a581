import { expect, test } from '@playwright/test'
import { Playground, web } from './page'

const script = /engine\.worker/
const errorMessage = 'invariant broken: commit index went back'

test('a page whose script fails to load shows an error, and can be reloaded', async ({ page }) => {
  const code = /\/page-[^/]+\.js/
  await page.route(code, (route) => route.abort())
  await page.goto('/')
  await expect(page.getByRole('alert')).toContainText('Kubarium could not be loaded')
  await page.unroute(code)
  await page.getByRole('button', { name: 'Load again' }).click()
  await new Playground(page).expectNodesReady(6)
})

test.describe('engine failures', () => {
  test("an uncaught error is reported, and Restart keeps the editor's text", async ({ page }) => {
    await page.route(script, async (route) => {
      const response = await route.fetch()
      const throwingListener = `addEventListener('message', ({ data }) => {
        if (data.type === 'command') throw new Error(${JSON.stringify(errorMessage)})
      })`
      await route.fulfill({ response, body: `${await response.text()}\n;${throwingListener}` })
    })
    // Disables `SharedWorker`, because the injected error works only in a dedicated worker.
    await page.addInitScript(() => Reflect.deleteProperty(window, 'SharedWorker'))
    const playground = new Playground(page)
    await playground.open()
    await playground.write(web(2, 'nginx:1.27'))
    await playground.speed('10×')
    const notice = page.getByTestId('engine-failure')
    await expect(notice).toContainText(errorMessage)
    await page.unroute(script)
    await notice.getByRole('button', { name: 'Restart' }).click()
    await playground.expectNodesReady(6)
    await expect(notice).toHaveCount(0)
    await page.locator('[data-testid="editor"][data-state="ready"]').waitFor()
    await page.getByTestId('apply').click()
    await playground.expectReady('web-', 2)
  })

  test('an unresponsive shared worker is replaced by a dedicated worker', async ({ page }) => {
    await page.addInitScript(() => {
      const NativeSharedWorker = window.SharedWorker
      window.SharedWorker = class extends NativeSharedWorker {
        constructor(url: string | URL, options?: string | WorkerOptions) {
          super(url, options)
          this.port.postMessage = () => {}
        }
      }
    })
    await page.goto('/')
    await new Playground(page).expectNodesReady(6)
    expect(page.workers().some((worker) => worker.url().includes('engine'))).toBe(true)
  })

  test("a failure to load the engine's script is reported, and Restart recovers", async ({
    page,
  }) => {
    await page.route(script, (route) => route.abort())
    const playground = new Playground(page)
    await page.goto('/')
    const notice = page.getByTestId('engine-failure')
    await expect(notice).toContainText('could not be loaded')
    await page.unroute(script)
    await notice.getByRole('button', { name: 'Restart' }).click()
    await playground.expectNodesReady(6)
  })

  test("a failure to load the engine's second script is reported, and Restart recovers", async ({
    page,
  }) => {
    const extras = /\/extras-[^/]+\.js/
    // `page.route` doesn't see the requests of a shared worker.
    await page.addInitScript(() => Reflect.deleteProperty(window, 'SharedWorker'))
    await page.route(extras, (route) => route.abort())
    await page.goto('/')
    const notice = page.getByTestId('engine-failure')
    await expect(notice).toContainText('a part of the engine could not be loaded')
    await page.unroute(extras)
    await notice.getByRole('button', { name: 'Restart' }).click()
    await new Playground(page).expectNodesReady(6)
    await expect(notice).toHaveCount(0)
  })
})
