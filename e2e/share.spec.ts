import { expect, type Page, test } from '@playwright/test'
import { examples } from '../src/ui/editor/examples'
import { choose, Playground, web } from './page'
import { firstRound, rounds } from './rounds'
import { installSecondClient } from './second-client'

/**
 * The gallery examples whose share links this test run checks. A separate test without a browser
 * covers all examples.
 */
const sharedExamples = examples.slice(firstRound - 1).slice(0, rounds)
/** The number of links that one test creates, resetting the cluster after each. */
const LINKS_PER_TEST = 5

test("a link brings the same cluster, the task and the editor's tabs into another browser @smoke", async ({
  page,
  browser,
  context,
}) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write'])
  const playground = new Playground(page)
  await playground.open()
  await playground.apply(web(3, 'nginx:1.27'))
  await playground.expectReady('web-', 3)
  await playground.act(playground.machine('worker-2'), 'Power off')
  const pods = await playground.podNames()

  await choose(page, 'page-menu-toggle', 'share')
  await page.getByRole('textbox', { name: /^A task or note/ }).fill('Bring worker-2 back.')
  await page.keyboard.press('Enter')
  await expect(page.getByTestId('notice')).toContainText('Link copied')
  const link = await page.evaluate(() => navigator.clipboard.readText())

  await choose(page, 'page-menu-toggle', 'share')
  await page.getByRole('textbox', { name: /^A task or note/ }).fill('Bring worker-2 back.')
  await page.getByRole('button', { name: 'Copy embed code' }).click()
  await expect(page.getByTestId('notice')).toContainText('Embed code copied')
  const frame = await page.evaluate(() => navigator.clipboard.readText())
  await page.close()

  const article = await browser.newPage()
  await article.goto(/src="([^"]+)"/.exec(frame)?.[1] ?? '')
  const embedded = new Playground(article)
  await expect(embedded.machine('worker-2')).toHaveAttribute('data-physical', 'off')
  await expect.poll(() => embedded.podNames()).toEqual(pods)
  await expect(article.getByTestId('embedded')).toContainText('Bring worker-2 back.')
  await expect(article.getByRole('dialog')).toHaveCount(0)
  await expect(article.getByTestId('manifest')).toHaveCount(0)
  await article.getByRole('button', { name: 'Pause' }).click()
  const storageSizes = await article.evaluate(async () => {
    const databases = await indexedDB.databases()
    return [localStorage.length, sessionStorage.length, databases.length]
  })
  expect(storageSizes).toEqual([0, 0, 0])
  await article.close()

  const other = await browser.newPage()
  const recipient = new Playground(other)
  await recipient.open(new URL(link).hash)
  const preview = other.getByTestId('shared')
  await expect(preview).toContainText('Bring worker-2 back.')
  expect(other.url()).not.toContain('#')
  await preview.getByRole('button', { name: 'Open' }).click()
  await expect(recipient.machine('worker-2')).toHaveAttribute('data-physical', 'off')
  await expect.poll(() => recipient.podNames()).toEqual(pods)
  await expect(other.getByRole('tab', { name: 'web.yaml' })).not.toHaveCount(0)
  await expect(other.getByTestId('task')).toHaveText('Bring worker-2 back.')

  await other.goto(link.slice(0, -40))
  await expect(other.getByTestId('shared')).toContainText("It's incomplete")
  await other.close()
})

/** Returns the run's trace hash and its objects of the common kinds, to compare two clusters. */
async function snapshotOf(page: Page): Promise<unknown> {
  const kinds = ['Node', 'Namespace', 'Pod', 'Service', 'Deployment', 'ReplicaSet', 'StatefulSet']
  const more = ['DaemonSet', 'Job', 'CronJob', 'ConfigMap', 'Secret', 'EndpointSlice', 'Event']
  const [run, objects] = await page.evaluate(
    (all) => {
      const { callEngine } = window
      return Promise.all([callEngine({ type: 'run' }), callEngine({ type: 'objects', kinds: all })])
    },
    [...kinds, ...more],
  )
  return [run.type === 'run' && run.run.traceHash, objects.type === 'objects' && objects.objects]
}

/** Applies an example, powers off worker-2, pauses, and returns a link to the run. */
async function linkTo(yaml: string, page: Page): Promise<string> {
  const playground = new Playground(page)
  await playground.apply(yaml)
  await expect(page.getByTestId('messages')).toBeVisible()
  await playground.act(playground.machine('worker-2'), 'Power off')
  await page.getByRole('button', { name: 'Pause', exact: true }).click()
  await choose(page, 'page-menu-toggle', 'share')
  await page.getByRole('textbox', { name: /^A task or note/ }).press('Enter')
  await expect(page.getByTestId('notice')).toContainText('Link copied')
  return page.evaluate(() => navigator.clipboard.readText())
}

async function resetCluster(page: Page): Promise<void> {
  const playground = new Playground(page)
  await choose(page, 'page-menu-toggle', 'reset')
  await page.keyboard.press('Enter')
  await expect(playground.clock).toHaveAttribute('data-speed', '1')
  await expect(playground.machine('worker-2')).toHaveAttribute('data-physical', 'on')
  await expect(page.getByTestId('messages')).toHaveCount(0)
  await playground.expectNodesReady(4)
}

for (let done = 0; done < sharedExamples.length; done += LINKS_PER_TEST) {
  const series = sharedExamples.slice(done, done + LINKS_PER_TEST)
  const names = series.map(({ id }) => id).join(', ')
  test(`links bring examples into a fresh browser: ${names}`, async ({
    browser,
    context,
    page,
  }) => {
    await context.grantPermissions(['clipboard-read', 'clipboard-write'])
    await installSecondClient(context, undefined, { masters: 1 })
    await page.goto('/')
    await new Playground(page).expectNodesReady(4)
    for (const { id, yaml } of series) {
      await test.step(id, async () => {
        const link = await linkTo(yaml, page)
        const fresh = await browser.newContext()
        await installSecondClient(fresh)
        await fresh.addInitScript(() => localStorage.setItem('kubarium.editorOpen', 'false'))
        const other = await fresh.newPage()
        await other.goto(`/${new URL(link).hash}`)
        await other.getByTestId('shared').getByRole('button', { name: 'Open' }).click()
        const recipient = new Playground(other)
        await expect(recipient.machine('worker-2')).toHaveAttribute('data-physical', 'off')
        expect(await snapshotOf(other)).toEqual(await snapshotOf(page))
        await fresh.close()
        await resetCluster(page)
      })
    }
  })
}
