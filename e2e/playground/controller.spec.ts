import { once } from 'node:events'
import fs from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import path from 'node:path'
import { expect, type Page, test } from '@playwright/test'
import { pageFiles } from '#hosts/command/page-files'
import { choose, Playground, small, waitForSave } from '../support/page'

const scriptPath = '../../src/teaching/lessons/examples/controllers/website.js'
const script = fs.readFileSync(path.join(import.meta.dirname, scriptPath), 'utf8')

const servedUrls: string[] = []
const hasQuickJs = () => servedUrls.some((url) => url.startsWith('/assets/manager-'))

test.use({
  permissions: ['clipboard-read', 'clipboard-write'],
  // The journey has its own server, because the page's request events miss a SharedWorker's.
  baseURL: async ({ browserName: _ }, use) => {
    const server = createServer(pageFiles(path.resolve(import.meta.dirname, '../../dist')))
    server.on('request', ({ url = '' }) => servedUrls.push(url))
    await once(server.listen(0, '127.0.0.1'), 'listening')
    await use(`http://127.0.0.1:${(server.address() as AddressInfo).port}`)
    server.close().closeAllConnections()
  },
})

async function expectProblem(page: Page, text: RegExp): Promise<void> {
  await expect(page.getByTestId('controller-status')).toContainText(text)
  await page.getByRole('button', { name: /^Line \d/ }).click()
  await expect(page.locator('.loose-end-line').first()).toBeVisible()
}

test('a controller from an example, with errors on their lines', async ({ page, browser }) => {
  const playground = new Playground(page)
  const status = page.getByTestId('controller-status')
  const runWith = async (from: string, to: string) => {
    await playground.write(script.replace(from, to))
    await expect(status).toContainText("doesn't have this tab's code")
    await expect(page.locator('.loose-end-line')).toHaveCount(0)
    await page.keyboard.press('ControlOrMeta+Enter')
    await playground.until(status.filter({ hasText: 'Logs', hasNotText: "tab's code" }))
    await playground.advance('10s')
  }
  await playground.open('/', small)

  await test.step('the example runs, and a change rolls out', async () => {
    await page.getByTestId('examples').click()
    await page.locator('[data-example="website"]').click()
    expect(hasQuickJs()).toBe(false)
    await page.getByRole('button', { name: 'Open and run' }).click()
    await playground.untilReady('blog-', 2)
    expect(hasQuickJs()).toBe(true)
    await runWith('SPARE_PODS = 0', 'SPARE_PODS = 1')
    await expect(playground.service('blog')).toHaveAttribute('data-endpoints', '3')
  })

  await test.step('a syntax error, a missing rule and an exception', async () => {
    await runWith('const labels', 'const const labels')
    await expectProblem(page, /Line 11.*SyntaxError/)
    await runWith('const labels', "await k8s.delete('sec' + 'rets', name); const labels")
    await expectProblem(page, /Line 11.*website-controller\.yaml.*\[secrets\], verbs: \[delete\]/s)
    await runWith('site.spec.replicas', 'site.spek.replicas')
    await expectProblem(page, /Line 18.*TypeError/)
  })

  await test.step('it survives a reload and a link', async () => {
    await waitForSave(page)
    await page.reload()
    await expectProblem(page, /Line 18.*TypeError/)
    await choose(page, 'share-menu', 'share')
    await page.getByRole('textbox', { name: /^A task or note/ }).press('Enter')
    await expect(page.getByTestId('notice')).toContainText('Link copied')
    const link = await page.evaluate(() => navigator.clipboard.readText())
    await page.close()
    const other = await browser.newPage()
    await new Playground(other).open(link, small)
    await other.getByTestId('shared').getByRole('button', { name: 'Open' }).click()
    await other.getByRole('tab', { name: 'website.js' }).click()
    await expectProblem(other, /Line 18.*TypeError/)
    await other.close()
  })
})
