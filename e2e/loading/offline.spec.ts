import fs from 'node:fs'
import { createServer, type RequestListener } from 'node:http'
import type { AddressInfo } from 'node:net'
import path from 'node:path'
import { test as base, expect, type Page } from '@playwright/test'
import { pageFiles } from '#hosts/command/page-files'
import { runDiceController } from '../support/dice'
import {
  choose,
  minimal,
  type OpenOptions,
  Playground,
  small,
  waitForSave,
  web,
} from '../support/page'

/**
 * A web server whose handler can be replaced, to serve successive versions of the page at one URL.
 */
interface Site {
  readonly url: string
  setHandler(listener: RequestListener): void
}

const dist = path.resolve(import.meta.dirname, '../../dist')

const test = base.extend<{ site: Site }>({
  site: async ({ browserName: _ }, use) => {
    let files = pageFiles(dist)
    const server = createServer((request, response) => files(request, response))
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
    await use({
      url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
      setHandler: (listener) => {
        files = listener
      },
    })
    server.close()
    server.closeAllConnections()
  },
  baseURL: ({ site }, use) => use(site.url),
  serviceWorkers: 'allow',
})

/**
 * Opens the page for the first time and waits until the service worker has cached it and taken
 * control.
 */
async function visit(page: Page, options: OpenOptions): Promise<Playground> {
  const playground = new Playground(page)
  await playground.open('/', options)
  await page.waitForFunction(() => navigator.serviceWorker.controller !== null)
  return playground
}

/**
 * Writes a copy of the build that acts as a newer version: it has another title, and its entry
 * script and tables chunk have other file names.
 */
async function makeNextVersion(directory: string): Promise<void> {
  await fs.promises.cp(dist, directory, { recursive: true })
  const files = fs.readdirSync(directory, { recursive: true, encoding: 'utf8' })
  const names = files.map((file) => path.basename(file))
  const renamed = names.filter((name) => /^(start-shared|tables-view)-.*\.js$/.test(name))
  expect(renamed).toHaveLength(2)
  const next = (text: string) =>
    renamed.reduce((changed, name) => changed.replaceAll(name, `next-${name}`), text)
  for (const file of files.filter((name) => /\.(html|js)$/.test(name))) {
    const text = fs.readFileSync(path.join(directory, file), 'utf8')
    fs.unlinkSync(path.join(directory, file))
    fs.writeFileSync(
      path.join(directory, next(file)),
      next(text).replace('<title>', '<title>Next '),
    )
  }
}

test('after the first visit the page works offline', async ({ page, context, site }) => {
  const playground = new Playground(page)
  await test.step('the page continues a failed download, and only Settings says when it is done', async () => {
    const files = pageFiles(dist)
    const requested: string[] = []
    const countOf = (url: string) => requested.filter((other) => other === url).length
    // The manual comes after the page's own files, and its search data last.
    site.setHandler((request, response) => {
      requested.push(request.url ?? '')
      const fails = request.url === '/docs/search.json' && countOf(request.url) === 1
      return fails ? void response.writeHead(503).end() : files(request, response)
    })
    await playground.open('/', small)
    await page.waitForFunction(() => navigator.serviceWorker.controller !== null)
    expect(['/docs/search.json', '/docs/use/playground.html'].map(countOf)).toEqual([2, 1])
    expect(await page.getByTestId('narrator').textContent()).not.toContain('offline')
    await choose(page, 'page-menu-toggle', 'settings')
    await expect(page.getByRole('dialog')).toContainText('Ready for offline use.')
  })
  await context.setOffline(true)
  await page.reload()
  await playground.expectBooted(3)
  await playground.apply(web(3, 'nginx:1.27'))
  await playground.settle()
  await playground.expectReady('web-', 3)
  await runDiceController(playground)
  const broken = page
    .locator('img')
    .evaluateAll((all) =>
      (all as HTMLImageElement[]).filter((image) => image.naturalWidth === 0).map(({ src }) => src),
    )
  expect(await broken).toEqual([])
  await page.goto('/#lesson=cluster')
  await expect(page.getByTestId('lesson')).toHaveAttribute('data-id', 'cluster')
  await page.goto('/docs/index.html')
  await page.locator('a[href$="use/stage.html"]').first().click()
  await expect(page.getByRole('heading', { level: 1 })).toContainText(/stage/i)
})

test('two versions on one origin each keep their own files @nightly', async ({ context, site }) => {
  const root = test.info().outputPath('host')
  await fs.promises.cp(dist, path.join(root, 'a'), { recursive: true })
  await makeNextVersion(path.join(root, 'a/b'))
  site.setHandler(pageFiles(root))
  const copies = { 'a/': /^Kubarium/, 'a/b/': /^Next Kubarium/ }
  for (const directory of Object.keys(copies)) {
    const page = await context.newPage()
    await new Playground(page).open(directory, minimal)
    await page.waitForFunction(
      () => navigator.serviceWorker.controller?.scriptURL === `${location.href}offline.js`,
    )
    await expect(page.getByTestId('new-version')).toHaveCount(0)
    await page.close()
  }
  await context.setOffline(true)
  for (const [directory, title] of Object.entries(copies)) {
    const page = await context.newPage()
    await new Playground(page).open(directory, minimal)
    await expect(page).toHaveTitle(title)
    await page.close()
  }
})

test('an open page keeps its version, announces a new one, and survives a failing host @nightly', async ({
  page,
  context,
  site,
}) => {
  const playground = await visit(page, minimal)
  await playground.deploy(2)
  const offer = page.getByTestId('new-version')
  await expect(offer).toHaveCount(0)

  const directory = test.info().outputPath('next')
  await makeNextVersion(directory)
  site.setHandler(pageFiles(directory))
  const other = await context.newPage()
  await other.goto('/')
  await expect(other).toHaveTitle(/^Next Kubarium/)
  await expect(offer).toContainText('A new version is ready.')
  await expect(page).toHaveTitle(/^Kubarium/)
  await page.keyboard.press('t')
  await expect(page.getByTestId('tables')).toBeVisible()
  await page.keyboard.press('t')
  await expect(other.getByTestId('new-version')).toHaveCount(0)

  await waitForSave(page)
  await page.getByRole('button', { name: 'Reload' }).click()
  await expect(page).toHaveTitle(/^Next Kubarium/)
  await playground.expectReady('web-', 2)
  await expect(offer).toHaveCount(0)
  await other.close()

  await test.step('the page loads from the cache when the host responds with 502', async () => {
    site.setHandler((_, response) => response.writeHead(502).end('Bad Gateway'))
    await page.reload()
    await playground.expectBooted(3)
  })

  await test.step('the page loads from the cache when the host never responds', async () => {
    site.setHandler(() => {})
    await page.reload()
    await playground.expectBooted(3)
  })
})
