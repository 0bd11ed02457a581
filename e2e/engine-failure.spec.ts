import { expect, test } from '@playwright/test'
import { minimal, Playground, small, web } from './page'

const script = /engine\.worker/
const errorMessage = 'invariant broken: commit index went back'

test('each failure of a script is reported, and the page recovers', async ({ page }) => {
  const playground = new Playground(page)
  const notice = page.getByTestId('engine-failure')
  const restart = () => notice.getByRole('button', { name: 'Restart' }).click()
  const blockOnly = async (url: RegExp) => {
    await page.unrouteAll()
    await page.route(url, (route) => route.abort())
  }

  await test.step("the page's script fails to load", async () => {
    await blockOnly(/\/page-[^/]+\.js/)
    await playground.goto('/', small)
    await expect(page.getByRole('alert')).toContainText('Kubarium could not be loaded')
  })

  await test.step("the engine's script fails to load", async () => {
    await blockOnly(script)
    await page.getByRole('button', { name: 'Load again' }).click()
    await expect(notice).toContainText('could not be loaded')
  })

  await test.step("the engine's second script fails to load", async () => {
    // `page.route` doesn't intercept the requests of a shared worker.
    await page.evaluate(() => Reflect.deleteProperty(window, 'SharedWorker'))
    await blockOnly(/\/extras-[^/]+\.js/)
    await restart()
    await expect(notice).toContainText('a part of the engine could not be loaded')
  })

  await test.step('the engine throws', async () => {
    await page.unrouteAll()
    await page.route(script, async (route) => {
      const response = await route.fetch()
      const throwingListener = `addEventListener('message', ({ data }) => {
        if (data.commands?.[0]?.type === 'speed') throw new Error(${JSON.stringify(errorMessage)})
      })`
      await route.fulfill({ response, body: `${await response.text()}\n;${throwingListener}` })
    })
    await restart()
    await expect(notice).toHaveCount(0)
    await playground.expectBooted(3)
    await playground.write(web(2, 'nginx:1.27'))
    await playground.speed('10×')
    await expect(notice).toContainText(errorMessage)
  })

  await test.step("Restart keeps the editor's text", async () => {
    await page.unrouteAll()
    await restart()
    await expect(notice).toHaveCount(0)
    await playground.expectBooted(3)
    await expect(page.getByTestId('editor')).toHaveAttribute('data-state', 'ready')
    await page.getByTestId('apply').click()
    await playground.untilReady('web-', 2)
    await expect(page.getByTestId('deployment')).toHaveAttribute('data-wanted', '2')
  })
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
  await new Playground(page).open('/', minimal)
  expect(page.workers().some((worker) => worker.url().includes('engine'))).toBe(true)
})
