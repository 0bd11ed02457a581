// A host without an offline copy loses each kind of file that loads lazily, and then has it again.
import { execFileSync } from 'node:child_process'
import path from 'node:path'
import { expect, type Page, test } from '@playwright/test'
import { FaultyHost } from '../support/faulty-host'
import { choose, minimal, Playground, small, waitForSave } from '../support/page'

const inRepository = (file: string) => path.resolve(import.meta.dirname, '../..', file)

let host: FaultyHost
let origin: string

test.beforeEach(async () => {
  host = new FaultyHost(inRepository('dist'))
  origin = await host.listen()
})

test.afterEach(() => host.close())

/** Replays the page's run in Node. The command fails unless it reaches the same trace hash. */
async function expectReplayable(page: Page): Promise<void> {
  await choose(page, 'page-menu-toggle', 'runs')
  const download = page.waitForEvent('download')
  await page.getByRole('button', { name: 'Save this run' }).click()
  const file = await (await download).path()
  const output = execFileSync(process.execPath, [inRepository('bin/kubarium.mjs'), 'replay', file])
  expect(String(output)).toContain('as recorded')
}

test('the page waits for each kind of file, and its run replays', async ({ page }) => {
  const playground = new Playground(page)
  const errors: string[] = []
  page.on('pageerror', ({ message }) => errors.push(message))
  const restore = async (...files: RegExp[]) => {
    for (const file of files) await host.restoreWhenAwaited(file, page)
  }
  /** Runs `action` while the files are lost, and lets them return one after the other. */
  const without = (kind: string, files: RegExp[], action: () => Promise<unknown>) =>
    test.step(kind, async () => {
      host.drop(...files)
      await Promise.all([action(), restore(...files)])
      await expect(page.getByTestId('outage')).toHaveCount(0)
    })

  await test.step("a script of the HTML, the engine's worker, the extras and Monaco", async () => {
    const files = [/^page-shared.*js/, /^engine-code/, /^extras/, /^editor\.api/]
    host.drop(...files)
    await playground.goto(origin, small)
    await restore(...files)
    await playground.expectBooted(3)
  })

  await without("the fields' descriptions", [/^kubernetes-descriptions/], () =>
    playground.run('kubectl explain pod | grep collection && kubectl create cm explain'),
  )
  await without("the editor's worker", [/^yaml-code/], () =>
    page.locator('[data-testid="editor"][data-state="ready"] .view-lines').click(),
  )
  await page.getByTestId('apply').click()
  await playground.untilReady('web-', 3)

  await without('a lazy module of the engine', [/^controller-/], async () => {
    await playground.run('kubectl create job once --image=busybox -- true')
    await playground.run('kubectl wait job/once --for=condition=Complete && kubectl create cm job')
  })
  await without('a dependency that such modules share', [/^encoding-/], () =>
    playground.run('helm version && kubectl create cm helm'),
  )

  const panelFiles = [/^terminal-panel.*js/, /^terminal-panel.*css/, /^prompt-detector/]
  await without('a panel, its styles and a shared dependency', panelFiles, async () => {
    await page.getByTestId('terminal-toggle').click()
    await expect(page.getByTestId('terminal-screen').locator('.xterm')).toHaveCSS('cursor', 'text')
  })

  await playground.run('kubectl get cm job helm explain && kubectl label node worker-1 done=yes')
  const nodes = await page.evaluate(() => window.callLab('objects', ['Node']))
  expect(JSON.stringify(nodes)).toContain('"done":"yes"')
  await expectReplayable(page)
  expect(errors).toEqual([])
})

test('the page and the player wait for a lesson, and download no other @nightly', async ({
  page,
}) => {
  const lesson = /^(lesson|recorded)-.*json/
  host.drop(lesson)
  await page.goto(`${origin}/#lesson=cluster`)
  await host.restoreWhenAwaited(lesson, page)
  await expect(page.getByTestId('lesson')).toHaveAttribute('data-phase', 'doing')

  const files = [/^lesson-player/, lesson]
  host.drop(...files)
  await page.goto(`${origin}/player.html#lesson=story-worker`)
  for (const file of files) await host.restoreWhenAwaited(file, page)
  await expect(page.getByTestId('embedded')).toHaveAttribute('data-step', '1')
  await expect(page.getByTestId('outage')).toHaveCount(0)
  expect(new Set(host.requested.filter((name) => lesson.test(name))).size).toBe(2)
})

test('a file that is gone offers a reload, which continues the run @nightly', async ({ page }) => {
  const playground = new Playground(page)
  const helm = /^helm-/
  await playground.open(origin, minimal)
  await playground.deploy(2)
  host.remove(helm)
  playground.run('helm version && kubectl scale deploy web --replicas=3').catch(() => {})
  const reload = page.getByTestId('narrator').getByRole('button', { name: 'Reload' })
  await expect(reload).toBeVisible()
  await waitForSave(page)
  await Promise.all([page.waitForEvent('load'), reload.click().then(() => host.restore(helm))])
  await playground.expectBooted(3)
  await playground.untilReady('web-', 3)
})

test('an old browser gets a sentence, and runs none of the code', async ({ page }) => {
  await page.addInitScript(() => Reflect.deleteProperty(CSS, 'registerProperty'))
  for (const file of ['', 'player.html']) {
    await page.goto(`${origin}/${file}`, { waitUntil: 'commit' })
    await expect(page.getByRole('alert')).toContainText('This browser is too old')
  }
  expect(page.workers()).toEqual([])
})
