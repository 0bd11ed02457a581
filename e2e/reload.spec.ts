import { readFileSync } from 'node:fs'
import { expect, type Page, test } from '@playwright/test'
import { Playground, web } from './page'
import { expectStoredUntil } from './second-client'

/** Opens the page, deploys three pods and powers off worker-2. */
async function setUpCluster(page: Page): Promise<Playground> {
  const playground = new Playground(page)
  await playground.open()
  await playground.apply(web(3, 'nginx:1.27'))
  await playground.expectReady('web-', 3)
  await playground.act(playground.machine('worker-2'), 'Power off')
  await expect(playground.machine('worker-2')).toHaveAttribute('data-physical', 'off')
  return playground
}

for (const usesSharedWorker of [true, false]) {
  const engine = usesSharedWorker ? 'in the same engine' : 'in a new engine'
  test(`a reload resumes the cluster where it was, ${engine} @smoke`, async ({ page }) => {
    if (!usesSharedWorker)
      await page.addInitScript(() => Reflect.deleteProperty(window, 'SharedWorker'))
    await reloadMidway(page)
  })
}

async function reloadMidway(page: Page): Promise<void> {
  const playground = await setUpCluster(page)
  await playground.act(playground.machine('worker-1'), 'Inspect')
  const pods = await playground.podNames()
  // The page's clock may lag, so only a later time shows that the selection is stored too.
  const timeBefore = (await playground.time()) + 1_000_000
  await expectStoredUntil(page, timeBefore)

  await page.reload()
  await expect(playground.machine('worker-2')).toHaveAttribute('data-physical', 'off')
  expect(await playground.time()).toBeGreaterThanOrEqual(timeBefore)
  await expect.poll(() => playground.podNames()).toEqual(pods)
  await expect(page.getByTestId('inspector')).toContainText('worker-1')
  await expect(page.getByTestId('strip').getByTitle(/worker-2 was powered off/)).toHaveCount(1)
  await expect(page.getByTestId('strip').getByTitle(/is on again/)).toHaveCount(0)
}

test('an action just before a reload survives the reload', async ({ page }) => {
  const playground = await setUpCluster(page)
  await expectStoredUntil(page, await playground.time())
  // Reload before the speed change is stored, so that only the SharedWorker can preserve it.
  await playground.speed('10×')
  await page.reload()
  await expect(playground.clock).toHaveAttribute('data-speed', '10')
})

test('a run is saved to a file, and opened from it @smoke', async ({ page }) => {
  const playground = await setUpCluster(page)
  const pods = await playground.podNames()
  await page.getByTestId('page-menu-toggle').click()
  await page.getByRole('menuitem', { name: 'Runs…' }).click()
  const download = page.waitForEvent('download')
  await page.getByRole('button', { name: 'Save this run…' }).click()
  const file = await (await download).path()
  await page.keyboard.press('Escape')
  await page.keyboard.press('r')
  await page.keyboard.press('Enter')
  await expect(playground.machine('worker-2')).toHaveAttribute('data-physical', 'on')

  await page.getByTestId('page-menu-toggle').click()
  await page.getByRole('menuitem', { name: 'Runs…' }).click()
  const damaged = Buffer.from(readFileSync(file, 'utf8').slice(0, 900))
  const picker = page.getByTestId('run-file')
  await picker.setInputFiles({ name: 'half.json', mimeType: 'application/json', buffer: damaged })
  await expect(page.getByTestId('runs').getByRole('alert')).toContainText(
    "half.json isn't a run that can be opened",
  )
  await picker.setInputFiles(file)
  await expect(playground.machine('worker-2')).toHaveAttribute('data-physical', 'off')
  await expect.poll(() => playground.podNames()).toEqual(pods)

  await page.getByTestId('page-menu-toggle').click()
  await page.getByRole('menuitem', { name: 'Runs…' }).click()
  await expect(page.getByTestId('kept-run')).not.toHaveCount(0)
})

/** Rewrites the runs in IndexedDB as if another version of Kubarium had stored them. */
function markRunsAsOtherVersion(page: Page): Promise<void> {
  return page.evaluate(async () => {
    const opening = indexedDB.open('kubarium')
    await new Promise((resolve) => {
      opening.onsuccess = resolve
    })
    const store = opening.result.transaction('runs', 'readwrite').objectStore('runs')
    await new Promise<void>((resolve) => {
      store.openCursor().onsuccess = (event) => {
        const cursor = (event.target as IDBRequest<IDBCursorWithValue | null>).result
        if (!cursor) return resolve()
        if (cursor.value.engine) cursor.update({ ...cursor.value, engine: 'of another version' })
        cursor.continue()
      }
    })
    opening.result.close()
  })
}

test('a run stored by another version is restored in full, as a copy', async ({ page }) => {
  const playground = await setUpCluster(page)
  await expectStoredUntil(page, await playground.time())
  await page.goto('/kubarium.svg')
  await markRunsAsOtherVersion(page)
  await page.goto('/')
  await expect(page.getByTestId('notice')).toContainText('from another version')
  await expect(playground.machine('worker-2')).toHaveAttribute('data-physical', 'off')
  await expect(page.getByTestId('restore-problems')).toHaveCount(0)
  await page.getByTestId('page-menu-toggle').click()
  await page.getByRole('menuitem', { name: 'Runs…' }).click()
  await expect(page.getByTestId('kept-run')).toHaveCount(2)
})

test('the user can visit an earlier moment while the present is paused', async ({ page }) => {
  const playground = new Playground(page)
  await playground.open()
  await playground.apply(web(3, 'nginx:1.27'))
  await playground.expectReady('web-', 3)
  const early = await playground.time()
  const pods = await playground.podNames()
  await playground.speed('60×')
  await expect.poll(() => playground.time()).toBeGreaterThan(early + 60_000_000)
  await playground.speed('1×')
  const strip = await page.getByTestId('strip').boundingBox()
  await page.mouse.click(strip!.x + strip!.width * 0.02, strip!.y + strip!.height - 4)
  await page.getByTestId('go-back').click()
  await expect(page.getByTestId('visit')).toBeVisible()
  await expect.poll(() => playground.time()).toBeLessThanOrEqual(early)
  await expect(page.getByTestId('restoring')).toHaveCount(0)
  expect(await playground.podNames()).toEqual([])
  await page.getByRole('button', { name: 'Return to the present' }).click()
  await expect.poll(() => playground.podNames()).toEqual(pods)
  expect(await playground.time()).toBeGreaterThan(early + 60_000_000)
  // After viewing an earlier moment and returning to the present, the user can still undo a
  // previous action.
  await page.keyboard.press('ControlOrMeta+z')
  await expect.poll(() => playground.podNames()).toEqual([])

  await page.keyboard.press('b')
  await expect(page.getByTestId('visit')).toBeVisible()
  await page.getByRole('button', { name: 'Continue from here' }).click()
  await expect(page.getByTestId('visit')).toHaveCount(0)
})

test("the user can go back to before an action that can't be undone", async ({ page }) => {
  const playground = new Playground(page)
  await playground.open()
  const worker = playground.machine('worker-3')
  await playground.act(worker, 'Remove…')
  await page.getByTestId('action-dialog').getByRole('button', { name: 'Remove worker-3' }).click()
  await expect(page.getByTestId('notice')).toContainText("You can't undo this")
  await expect(worker).toHaveCount(0)
  await page.keyboard.press('ControlOrMeta+z')
  await page.getByTestId('go-back-before').click()
  await expect(page.getByTestId('visit')).toBeVisible()
  await expect(worker).toHaveAttribute('data-physical', 'on')
  await page.getByRole('button', { name: 'Return to the present' }).click()
  await expect(page.getByTestId('visit')).toHaveCount(0)
  await expect(worker).toHaveCount(0)
})

test("a run keeps its name, and can't be opened while another tab has it open", async ({
  page,
  context,
}) => {
  const openRuns = async (tab: Page) => {
    await tab.getByTestId('page-menu-toggle').click()
    await tab.getByRole('menuitem', { name: 'Runs…' }).click()
  }
  await new Playground(page).open()
  await openRuns(page)
  await page.getByRole('button', { name: /^Name the run/ }).press('Enter')
  await page.getByRole('textbox', { name: 'Name of the run' }).fill('Lesson 3')
  await page.keyboard.press('Enter')
  await expect(page.getByRole('button', { name: 'Rename the run Lesson 3' })).toBeFocused()

  const other = await context.newPage()
  await new Playground(other).open()
  await openRuns(other)
  const lesson = other.getByTestId('kept-run').filter({ hasText: 'Lesson 3' })
  await expect(lesson).toContainText('Open in another tab')
  await expect(lesson.getByRole('button')).toHaveCount(1)
  await page.close()
  await lesson.getByRole('button', { name: 'Open the run Lesson 3' }).click()
  await openRuns(other)
  await expect(other.getByRole('region', { name: 'This run' })).toContainText('Lesson 3')
})

test('an earlier moment is compared with the present', async ({ page }) => {
  const playground = new Playground(page)
  await playground.open()
  await playground.apply(web(2, 'nginx:1.27'))
  await playground.expectReady('web-', 2)
  const early = await playground.time()
  await playground.speed('60×')
  await expect.poll(() => playground.time()).toBeGreaterThan(early + 35_000_000)
  await playground.speed('1×')
  await playground.apply(web(4, 'nginx:1.27'))
  await playground.expectReady('web-', 4)
  await playground.act(playground.machine('worker-1'), 'Inspect')
  const workers = page.workers().length
  await page.keyboard.press('b')
  await page.keyboard.press('b')
  await page.getByRole('button', { name: 'Compare with the present' }).press('Enter')
  const userObjects = page.getByRole('region', { name: 'Your objects' })
  await expect(userObjects.getByTestId('change')).toHaveText(/Deployment web replicas 2 → 4/)
  const others = page.getByRole('region', { name: 'Pods and nodes' })
  await expect(others.getByTestId('change')).toHaveCount(2)
  await userObjects.getByRole('button', { name: 'YAML of Deployment web' }).press('Enter')
  await expect(userObjects.locator('[data-line="added"]')).toContainText('replicas: 4')
  await page.keyboard.press('Escape')
  await expect(page.getByTestId('inspector')).toContainText('worker-1')
  await page.getByRole('button', { name: 'Return to the present' }).click()
  await expect(page.getByTestId('inspector')).toContainText('worker-1')
  await expect(playground.clock).toHaveAttribute('data-speed', '1')
  await expect.poll(() => page.workers().length).toBe(workers)
})
