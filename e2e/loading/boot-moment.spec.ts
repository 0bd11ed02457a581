import { EventEmitter, once } from 'node:events'
import path from 'node:path'
import { expect, type Page, test } from '@playwright/test'
import type { Moment } from '#engine/lab/runs/moment'
import { startStaticHost } from '../../src/testing/bench-page/static-host'
import { holdRequests } from '../support/hold-requests'
import { dropFiles } from '../support/homework'
import { Playground } from '../support/page'

const dist = path.resolve(import.meta.dirname, '../../dist')

/** Runs in the page. Returns the embedded moment, and the engine's at the end of its boot. */
async function readMoments(): Promise<{ embedded: Moment; reached: Moment }> {
  const embedded: Moment = JSON.parse(document.getElementById('boot-moment')!.textContent)
  const moment = (await window.callLab('moment'))!
  const { kinds = [] } = embedded
  const objects = moment.objects.filter(({ kind = '' }) => kinds.includes(kind))
  const reached = { ...moment, kinds, objects, inspections: {}, responses: {} }
  return { embedded, reached: JSON.parse(JSON.stringify(reached)) }
}

/** Runs in the page. Marks the body if the clock ever shows a time before its present one. */
function watchClock(clock: HTMLElement): void {
  const start = Number(clock.dataset.time)
  new MutationObserver(() => {
    if (Number(clock.dataset.time) < start) document.body.dataset.hasGoneBack = 'true'
  }).observe(clock, { attributes: true })
}

/** `page.route` doesn't see the request for a shared worker's script, so a server holds it back. */
async function serveWithoutEngine() {
  const engine = new EventEmitter()
  const released = once(engine, 'release')
  const host = await startStaticHost(dist, {
    onRequest: ({ file }) => (file.includes('engine.worker-') ? released : undefined),
  })
  return { ...host, releaseEngine: () => engine.emit('release') }
}

async function expectEarlyInputArrives(page: Page, origin: string): Promise<void> {
  const manifest = (name: string) => `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\n`
  const paste = async (text: string) => {
    await page.evaluate((copied) => navigator.clipboard.writeText(copied), text)
    await page.keyboard.press('ControlOrMeta+v')
  }
  const releasePanels = await holdRequests(page, '**/{parts,terminal-panel}-*.js')
  const playground = new Playground(page)
  await playground.goto(`${origin}/`)
  await expect(playground.machine('worker-1')).toBeVisible()
  await paste(manifest('one'))
  await dropFiles(page, { 'two.yaml': manifest('two') })
  await page.keyboard.press('ControlOrMeta+Enter')
  await paste(manifest('three'))
  await page.keyboard.type('`a=6\n')
  await paste('$ echo $((a*7))x')
  await page.keyboard.press('Backspace')
  await page.keyboard.type('nd\n')
  await expect(page.getByTestId('narrator')).toHaveCount(0)

  releasePanels()
  const screen = page.getByTestId('terminal-screen')
  await expect(page.getByTestId('tab')).toContainText(['one.yaml', 'two.yaml', 'three.yaml'])
  await expect(screen).toContainText('42nd')
  await expect(screen.getByRole('textbox')).toBeFocused()
  await page.getByTestId('tab').filter({ hasText: 'two.yaml' }).click()
  await expect(page.getByTestId('messages')).toContainText('configmap/two created')
}

test("a first visit's power button acts before the engine has loaded, and the engine agrees", async ({
  page,
}) => {
  const { origin, close, releaseEngine } = await serveWithoutEngine()
  const playground = new Playground(page)
  const narrator = page.getByTestId('narrator')
  const expectOnlyWorkerOff = async () => {
    await expect(playground.machine('worker-3')).toHaveAttribute('data-power', 'off')
    await expect(page.locator('[data-testid="machine"][data-power="off"]')).toHaveCount(1)
    await expect(narrator).toContainText('worker-3 is off, but its Node is still Ready.')
  }
  try {
    await playground.goto(`${origin}/`, { isFirstVisit: true })
    // The build records this machine last, so an earlier recording's traces would show.
    await page.getByRole('button', { name: 'Power off worker-3' }).click()
    await expectOnlyWorkerOff()
    await expect(narrator).toContainText('The clock starts when the simulator has loaded.')
    await expect(page.locator('button[aria-busy="true"]')).toHaveCount(0)

    await page.getByRole('button', { name: /^Pause/ }).click()
    await expect(narrator).toContainText('Your action runs next.')
    releaseEngine()
    await expect(narrator).toContainText('1 of 3 pods is lost on worker-3')
    await expectOnlyWorkerOff()
  } finally {
    close()
  }
})

test('a new cluster is drawn before its engine has loaded, and early clicks take effect @nightly', async ({
  page,
  browser,
}) => {
  const { origin, close, releaseEngine } = await serveWithoutEngine()
  const playground = new Playground(page)
  const status = page.getByTestId('status')
  try {
    await playground.goto(`${origin}/`)
    await playground.expectNodesReady(6)
    await expect(status).toHaveText('Loading the simulator…')
    const time = await playground.time()
    await playground.clock.evaluate(watchClock)
    const moments = page.evaluate(readMoments)

    await test.step('clicks wait, and the clock stands still', async () => {
      const power = page.getByRole('button', { name: 'Power off worker-3' })
      await power.click()
      await expect(power).toHaveAttribute('aria-busy', 'true')
      await expect(power).toHaveCSS('outline-style', 'dashed')
      await expect(status).toHaveText('Loading the simulator. Your action runs next.')
      await page.getByTestId('apply').click()
      await expect(page.getByTestId('progress')).toContainText('Waiting')
      await expect(playground.machine('worker-3')).toHaveAttribute('data-power', 'on')
      expect(await playground.time()).toBe(time)
      await page.getByRole('button', { name: /^Present/ }).click()
      await expect(page.getByTestId('manifest')).toBeHidden()
    })

    await test.step('the engine reaches the drawn cluster, and runs the clicks', async () => {
      releaseEngine()
      const { embedded, reached } = await moments
      expect(reached).toEqual(embedded)
      await expect(playground.machine('worker-3')).toHaveAttribute('data-power', 'off')
      await expect(page.locator('button[aria-busy="true"]')).toHaveCount(0)
      const names = async () =>
        (await window.callLab('moment'))!.objects.map(
          ({ kind, metadata }) => `${kind} ${metadata.name}`,
        )
      await expect.poll(() => page.evaluate(names)).toContain('Service web')
      await expect(page.locator('body')).not.toHaveAttribute('data-has-gone-back')
    })

    await test.step('so does that of a first visit, with its demo app', async () => {
      const first = await browser.newPage()
      await new Playground(first).goto(`${origin}/`, { isFirstVisit: true })
      const drawn = await first.evaluate(() => document.getElementById('demo-moment')!.textContent)
      const pods = (JSON.parse(drawn) as Moment).objects.filter(
        ({ kind, metadata }) => kind === 'Pod' && metadata.namespace === 'default',
      )
      await expect(first.getByTestId('welcome')).toBeVisible()
      const reached = await first.evaluate(() => window.callLab('moment'))
      expect(pods).toHaveLength(3)
      expect(JSON.parse(JSON.stringify(reached!.objects))).toEqual(expect.arrayContaining(pods))
      await first.close()
    })

    await test.step('SW7: input on the first picture arrives in order', async () => {
      const early = await browser.newPage({ permissions: ['clipboard-write'] })
      await expectEarlyInputArrives(early, origin)
      await early.close()
    })

    await test.step("the player's engine reaches its drawn cluster too", async () => {
      await page.goto(`${origin}/player.html`)
      await playground.expectNodesReady(6)
      const { embedded, reached } = await page.evaluate(readMoments)
      expect(reached).toEqual(embedded)
    })
  } finally {
    close()
  }
})
