import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import http, { type RequestListener } from 'node:http'
import https from 'node:https'
import type { AddressInfo } from 'node:net'
import path from 'node:path'
import { type Browser, test as base, expect, type Page } from '@playwright/test'
import { loadHostCertificates } from '#hosts/command/host-certificates'
import { pageFiles } from '#hosts/command/page-files'
import { manualTopics } from '../../src/ui/base/manual-topics'
import { crawl } from '../support/crawl'
import { choose, minimal, Playground, small, waitForSave, web } from '../support/page'

const command = path.resolve(import.meta.dirname, '../../bin/kubarium.mjs')
/** A host name that Chromium resolves to loopback but treats like any remote host. */
const hostname = 'classroom.test'
const chromiumFlags = [
  `--host-resolver-rules=MAP ${hostname} 127.0.0.1`,
  '--ignore-certificate-errors',
  '--no-proxy-server',
]

interface Servers {
  /** Starts the `kubarium` command and returns its port. */
  kubarium(...args: readonly string[]): Promise<number>
  listen(server: http.Server): Promise<number>
}

const test = base.extend<{ servers: Servers }>({
  launchOptions: [
    ({ launchOptions }, use) =>
      use({ ...launchOptions, args: [...(launchOptions.args ?? []), ...chromiumFlags] }),
    { scope: 'worker' },
  ],
  serviceWorkers: 'allow',
  servers: async ({ browserName: _ }, use) => {
    const stops: (() => void)[] = []
    await use({
      async kubarium(...args) {
        const env = { ...process.env, XDG_CACHE_HOME: test.info().outputPath() }
        const child = spawn(process.execPath, [command, ...args, '--port', '0'], { env })
        stops.push(() => child.kill())
        const [output] = await once(child.stdout, 'data')
        return Number(/127\.0\.0\.1:(\d+)/.exec(String(output))?.[1])
      },
      async listen(server) {
        stops.push(() => server.close().closeAllConnections())
        await once(server.listen(0, '127.0.0.1'), 'listening')
        return (server.address() as AddressInfo).port
      },
    })
    for (const stop of stops) stop()
  },
})

/**
 * Exports the site and serves it under /a/b/. Like some real hosts, the server doesn't redirect
 * /a/b to /a/b/.
 */
function staticHost(): http.Server {
  const root = test.info().outputPath('host')
  execFileSync(process.execPath, [command, 'export', path.join(root, 'a/b')])
  const files = pageFiles(root)
  return http.createServer((request, response) => {
    if (request.url === '/a/b' || request.url === '/a/b/docs') request.url += '/'
    files(request, response)
  })
}

async function tlsProxy(port: number): Promise<https.Server> {
  const { serving } = await loadHostCertificates(test.info().outputPath('certificates'))
  const forward: RequestListener = (request, response) => {
    const { method, url: path, headers } = request
    const upstream = http.request(
      { host: '127.0.0.1', port, method, path, headers },
      (upstreamResponse) =>
        upstreamResponse.pipe(
          response.writeHead(upstreamResponse.statusCode ?? 502, upstreamResponse.headers),
        ),
    )
    request.pipe(upstream.on('error', () => response.destroy()))
  }
  return https.createServer(serving, forward)
}

/**
 * Collects uncaught exceptions and the URLs of opened WebSockets. A hosted page must have neither.
 */
function watchProblems(page: Page): readonly string[] {
  const problems: string[] = []
  page.on('pageerror', (error) => problems.push(error.message))
  page.on('websocket', (socket) => problems.push(socket.url()))
  return problems
}

async function open(page: Page, url: string, options = minimal): Promise<Playground> {
  const playground = new Playground(page)
  await playground.open(url, options)
  return playground
}

/**
 * Copies a share link and returns it. Reads the clipboard by pasting, which needs no secure
 * context.
 */
async function copyLink(page: Page): Promise<string> {
  const note = page.getByRole('textbox', { name: /^A task or note/ })
  await choose(page, 'share-menu', 'share')
  await note.press('Enter')
  await expect(page.getByTestId('notice')).toContainText('Link copied')
  await choose(page, 'share-menu', 'share')
  await note.press('ControlOrMeta+V')
  const link = await note.inputValue()
  const isLocal = new URL(link).hostname !== hostname
  await expect(page.getByTestId('loopback-warning')).toHaveCount(isLocal ? 1 : 0)
  await page.keyboard.press('Escape')
  return link
}

/** Applies a manifest, copies a link, and opens it in a fresh browser. Returns the link. */
async function share(teacher: Playground, browser: Browser): Promise<string> {
  await teacher.apply(web(2, 'nginx:1.27'))
  await teacher.settle()
  await teacher.expectReady('web-', 2)
  const link = await copyLink(teacher.page)
  const page = await browser.newPage()
  const student = await open(page, link)
  await page.getByTestId('shared').getByRole('button', { name: 'Open' }).click()
  await expect.poll(() => student.podNames()).toEqual(await teacher.podNames())
  await page.close()
  return link
}

async function openRuns(page: Page): Promise<void> {
  await choose(page, 'page-menu-toggle', 'runs')
}

test('the exported site', async ({ page, browser, servers }) => {
  const port = await servers.listen(staticHost())
  const problems = watchProblems(page)

  await test.step('works behind a TLS proxy', async () => {
    const url = `https://${hostname}:${await servers.listen(await tlsProxy(port))}/a/b/`
    expect(await share(await open(page, url, small), browser)).toContain(`${url}#run=`)
  })

  await test.step('works under /a/b/, offline too', async () => {
    const url = `http://127.0.0.1:${port}/a/b`
    // Visit the local server first. Cookies are shared across ports, so it must not set a cookie that
    // makes the exported site offer the bridge to a real kubectl.
    await page.request.get('/')
    const teacher = await open(page, url, small)
    expect(await share(teacher, browser)).toContain(`${url}/#run=`)

    const isStored = async () => Boolean((await navigator.serviceWorker.getRegistration())?.active)
    await expect.poll(() => page.evaluate(isStored)).toBe(true)
    await waitForSave(page)
    await page.context().setOffline(true)
    await page.goto(`${url}/index.html`)
    await teacher.expectReady('web-', 2)
    await expect(page.locator('img[src$="kubarium.svg"]')).not.toHaveJSProperty('naturalWidth', 0)
  })
  expect(problems).toEqual([])
})

test('the exported manual @nightly', async ({ page, servers }) => {
  const root = `http://127.0.0.1:${await servers.listen(staticHost())}/a/b/docs/`
  const problems = watchProblems(page)
  await page.goto(root.slice(0, -1))

  await test.step('has no broken link, and embeds nothing from another site', async () => {
    const paths = ['index.html', ...Object.values(manualTopics).map(([, path]) => path)]
    const { broken, fileCount } = await page.evaluate(crawl, { root, paths })
    expect(broken).toEqual([])
    expect(fileCount).toBeGreaterThan(100)
  })

  await test.step('has navigation and search', async () => {
    const [contents, search] = [page.getByRole('navigation'), page.getByRole('searchbox')]
    await contents.getByText('Teach', { exact: true }).click()
    await contents.getByRole('link', { name: 'A whole term' }).click()
    await expect(page).toHaveTitle('A whole term · Kubarium manual')
    await page.waitForLoadState()
    await page.route('**/search.json', (route) => route.abort(), { times: 1 })
    await search.fill('erase')
    await expect(page.getByRole('status')).toContainText("couldn't be loaded")
    await search.fill('<qqq>')
    await expect(page.getByRole('status')).toHaveText('Nothing matches “<qqq>”')
    await search.fill('erase record')
    await page.getByRole('link', { name: 'A whole term › Save the grades' }).click()
    await expect(page.getByRole('heading', { name: 'Save the grades' })).toBeInViewport()
  })
  expect(problems).toEqual([])
})

test('--host serves only files, and runs are stored over plain HTTP', async ({
  page,
  browser,
  context,
  servers,
}) => {
  const port = await servers.kubarium('--host', '127.0.0.1')
  const url = `http://${hostname}:${port}/`
  const problems = watchProblems(page)
  const first = await open(page, url, small)
  expect(await page.evaluate(() => isSecureContext)).toBe(false)
  for (const route of ['api/v1/nodes', 'version', 'lab/v1/state', 'door']) {
    expect((await fetch(`http://127.0.0.1:${port}/${route}`)).status).toBe(404)
  }
  await share(first, browser)
  const pods = await first.podNames()
  await openRuns(page)
  await page.getByRole('button', { name: /^Name the run/ }).click()
  await page.getByTestId('kept-run').getByRole('textbox').fill('Lesson 1')
  await page.keyboard.press('Enter')
  await expect(page.getByTestId('kept-run')).toContainText('Lesson 1')

  await waitForSave(page)
  await page.reload()
  await expect.poll(() => first.podNames()).toEqual(pods)
  await expect(page.getByTestId('keeping-warning')).toHaveCount(0)
  expect(problems).toEqual([])

  // A second tab can take over the run only after the first tab has closed.
  const second = await open(await context.newPage(), url)
  await openRuns(second.page)
  await expect(second.page.getByTestId('kept-run')).toHaveCount(2)
  const takeOver = second.page.getByRole('button', { name: 'Open the run Lesson 1' })
  await expect(takeOver).toHaveCount(0)
  await page.close()
  await takeOver.click()
  await expect.poll(() => second.podNames()).toEqual(pods)
})

test('the local playground', async ({ page, context, servers }) => {
  const port = await servers.kubarium()

  await test.step('works behind a TLS proxy, without the kubectl bridge', async () => {
    const proxyPort = await servers.listen(await tlsProxy(port))
    const problems = watchProblems(page)
    await open(page, `https://${hostname}:${proxyPort}/`)
    await openRuns(page)
    await expect(page.getByTestId('runs')).toBeVisible()
    expect(problems).toEqual([])
  })

  await test.step('serves its cluster, with pods in a sandbox', async () => {
    const url = `http://127.0.0.1:${port}`
    const playground = await open(page, url)
    await playground.deploy(1)
    // A pod needs virtual time to respond.
    await playground.speed('1×')
    const proxied = `${url}/api/v1/namespaces/default/services/web:80/proxy/`
    await expect.poll(async () => (await fetch(proxied)).status).toBe(200)
    const podPage = await context.newPage()
    await podPage.goto(proxied)
    await expect(podPage).toHaveTitle('Welcome to nginx!')
    expect(await podPage.evaluate(() => window.origin)).toBe('null')
  })
})
