import { expect, test } from '@playwright/test'
import { minimal, Playground, small, web } from '../support/page'

const script = /engine\.worker/
const errorMessage = 'invariant broken: commit index went back'

test("an engine's crash is reported, and the page recovers", async ({ page }) => {
  const playground = new Playground(page)
  const notice = page.getByTestId('engine-failure')
  const restart = () => notice.getByRole('button', { name: 'Restart' }).click()
  // `page.route` doesn't intercept the requests of a shared worker.
  await page.addInitScript(() => Reflect.deleteProperty(window, 'SharedWorker'))

  await test.step('the engine throws', async () => {
    await page.route(script, async (route) => {
      const response = await route.fetch()
      const throwingListener = `addEventListener('message', ({ data }) => {
        if (data.args?.[0]?.[0]?.type === 'speed') throw new Error(${JSON.stringify(errorMessage)})
      })`
      await route.fulfill({ response, body: `${await response.text()}\n;${throwingListener}` })
    })
    await playground.open('/', small)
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

test('an unresponsive shared worker is replaced by a dedicated worker @nightly', async ({
  page,
}) => {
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
