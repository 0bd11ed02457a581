import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import { createServer, type Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import path from 'node:path'
import { test as base, expect, type Page } from '@playwright/test'
import { pageFiles } from '#hosts/command/page-files'
import { choose, Playground, small, waitForSave } from '../support/page'
import { TypedShell } from '../support/typed-shell'

/** Texts from Helm's commands, loader and templates, the built-in charts and the chart editor. */
const HELM_CODE = /UPGRADE FAILED|Chart\.yaml file is missing|toRawJson|Hello from Helm|Chart files/

const siteDirectory = (): string => base.info().outputPath('site')

const test = base.extend<{ server: Server }>({
  server: async ({ browserName: _ }, use) => {
    const command = path.resolve(import.meta.dirname, '../../bin/kubarium.mjs')
    execFileSync(process.execPath, [command, 'export', siteDirectory()])
    const server = createServer(pageFiles(siteDirectory()))
    await once(server.listen(0, '127.0.0.1'), 'listening')
    await use(server)
    server.close().closeAllConnections()
  },
  baseURL: ({ server }, use) => use(`http://127.0.0.1:${(server.address() as AddressInfo).port}`),
  serviceWorkers: 'allow',
  permissions: ['clipboard-read', 'clipboard-write'],
})

test('a chart on the exported site, without a network', async ({ page, browser, server }) => {
  const loadedHelmCode = trackHelmCode(page, server)
  const { port } = server.address() as AddressInfo
  const playground = new Playground(page)
  const shell = new TypedShell(page)
  const preview = page.getByTestId('chart-preview')
  const untilRevision = async (revision: number, pods: number) => {
    await playground.until(page.getByTestId('app-release').getByText(`revision ${revision}`))
    await playground.untilReady('demo-', pods)
  }
  await playground.open('/', small)
  await page.waitForFunction(() => navigator.serviceWorker.controller !== null)
  server.close().closeAllConnections()

  await test.step('Helm loads on first use, and installs a built-in chart', async () => {
    await page.getByText('App', { exact: true }).click()
    await page.keyboard.press('Backquote')
    await shell.run('kubectl get nodes', 'control-plane')
    expect(await loadedHelmCode()).toEqual([])
    await shell.run('helm repo add kubarium builtin://charts', 'has been added')
    expect(await loadedHelmCode()).not.toEqual([])
    await shell.run('helm install demo kubarium/web && helm pull kubarium/web --untar')
    await untilRevision(1, 2)
  })

  await test.step('an edited value is rendered, rolled out and rolled back', async () => {
    await expect(preview).toContainText('All templates')
    await replaceText(page, 'replicaCount: 2', 'replicaCount: 3')
    await expect(preview).toContainText('replicas: 3')
    await page.getByRole('button', { name: 'Upgrade demo' }).click()
    await untilRevision(2, 3)
    await shell.focus()
    await shell.run('helm rollback demo', 'Rollback was a success')
    await untilRevision(3, 2)
  })

  await test.step("a template's error names its line", async () => {
    await page.getByTestId('chart-files').click()
    await page.getByRole('row', { name: 'templates' }).click()
    await page.getByRole('row', { name: 'service.yaml' }).click()
    await expect(preview).toContainText('kind: Service')
    await replaceText(page, 'service.type', 'typo.type')
    await expect(preview).toContainText('templates/service.yaml, line 7')
    await expect(page.locator('.squiggly-error')).toHaveCount(1)
  })

  await test.step('a reload and a link keep the release, the files and the last edit', async () => {
    await waitForSave(page)
    await page.reload()
    await expectRestored(page)
    await choose(page, 'share-menu', 'share')
    await page.getByRole('textbox', { name: /^A task or note/ }).press('Enter')
    await expect(page.getByTestId('notice')).toContainText('Link copied')
    const link = await page.evaluate(() => navigator.clipboard.readText())
    await page.close()
    await once(server.listen(port, '127.0.0.1'), 'listening')
    const other = await browser.newPage({ serviceWorkers: 'block' })
    await new Playground(other).goto(link, small)
    await other.getByTestId('shared').getByRole('button', { name: 'Open' }).click()
    await expectRestored(other)
    await other.close()
  })
})

/**
 * Returns a function that lists the loaded scripts with Helm's code. Playwright doesn't see a shared
 * worker's requests, so this records what the server and the offline copy deliver.
 */
function trackHelmCode(page: Page, server: Server): () => Promise<readonly string[]> {
  const served: string[] = []
  server.on('request', ({ url = '', headers }) => {
    const isForOfflineCopy = headers.referer?.endsWith('/offline.js')
    if (!isForOfflineCopy) served.push(url)
  })
  const recordCacheReads = () => {
    const urls: string[] = []
    const { match } = Cache.prototype
    Cache.prototype.match = function (url, options) {
      urls.push(String(url))
      return match.call(this, url, options)
    }
    return urls
  }
  const cached = page
    .context()
    .waitForEvent('serviceworker')
    .then((worker) => worker.evaluateHandle(recordCacheReads))
  return async () =>
    [...served, ...(await (await cached).jsonValue())]
      .flatMap((url) => url.match(/assets\/.*\.js$/) ?? [])
      .filter((file) => HELM_CODE.test(fs.readFileSync(path.join(siteDirectory(), file), 'utf8')))
}

async function replaceText(page: Page, old: string, next: string): Promise<void> {
  await page.getByTestId('editor').click()
  await page.keyboard.press('ControlOrMeta+F')
  await page.keyboard.insertText(old)
  await expect(page.locator('.matchesCount')).toHaveText('1 of 1')
  await page.keyboard.press('Escape')
  await page.keyboard.insertText(next)
}

async function expectRestored(page: Page): Promise<void> {
  await expect(page.getByTestId('app-release')).toContainText('revision 3')
  await expect(page.getByTestId('chart-preview')).toContainText('.Values.typo.type')
  await page.getByTestId('chart-files').click()
  await page.getByRole('row', { name: 'values.yaml' }).click()
  await expect(page.getByTestId('editor')).toContainText('replicaCount: 3')
}
