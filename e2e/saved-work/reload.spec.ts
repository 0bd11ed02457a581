import { expect, type Page, test } from '@playwright/test'
import type { Pod } from '#engine/api/generated/core-v1'
import { choose, minimal, Playground, tallViewport, waitForSave } from '../support/page'

test.use({ viewport: tallViewport })

/** Returns the name, node and readiness of each pod in the API server's watch cache. */
async function listPods(page: Page): Promise<readonly string[]> {
  const path = '/api/v1/namespaces/default/pods'
  const request = { method: 'GET', path, query: { resourceVersion: '0' } } as const
  const reply = await page.evaluate((sent) => window.callApi(sent), request)
  const { items } = reply.body as { items: Pod[] }
  return items.map(({ metadata, spec, status }) => {
    const ready = status?.conditions?.find(({ type }) => type === 'Ready')
    const isReady = ready?.status === 'True' && !metadata.deletionTimestamp
    return [metadata.name, spec.nodeName, isReady].join(' ')
  })
}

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

test('a reload in the middle of a rollout restores the same moment', async ({ page }) => {
  const playground = new Playground(page)
  await playground.open('/', { ...minimal, spec: { masters: 1 } })
  await playground.deploy(3)
  await playground.act(playground.machine('worker-2'), 'Power off')
  await playground.run('kubectl set image deployment/web nginx=nginx:1.28')
  await playground.advance('1s')
  await playground.act(playground.machine('worker-1'), 'Show details')
  // The stage may still be catching up, so the expected pods come from the API.
  const before = { pods: await listPods(page), time: await playground.time() }
  expect(before.pods).toHaveLength(4)
  await waitForSave(page)

  const shownPods = () =>
    playground
      .pods()
      .evaluateAll((all) =>
        all.map(({ dataset }) => [dataset.name, dataset.node, dataset.ready].join(' ')).sort(),
      )
  const reloadAndCompare = async () => {
    await page.reload()
    await expect(playground.machine('worker-2')).toHaveAttribute('data-physical', 'off')
    await expect.poll(shownPods).toEqual(before.pods.toSorted())
    await expect(playground.clock).toHaveAttribute('data-time', String(before.time))
    await page.getByTestId('show-details').click()
    await expect(page.getByTestId('inspector')).toContainText('worker-1')
    await expect(page.getByTestId('strip').getByTitle(/worker-2 was powered off/)).toHaveCount(1)
    await expect(page.getByTestId('strip').getByTitle(/is on again/)).toHaveCount(0)
  }
  await test.step('in the same engine', reloadAndCompare)
  await page.addInitScript(() => Reflect.deleteProperty(window, 'SharedWorker'))
  await test.step('in a new engine', reloadAndCompare)

  await playground.advance('1m')
  await expect(playground.machine('worker-2')).toHaveAttribute('data-ready', 'Unknown')
})

test('a reload keeps a running cluster @nightly', async ({ page }) => {
  const playground = new Playground(page)
  await playground.open('/', minimal)
  await playground.deploy(3)
  await playground.act(playground.machine('worker-2'), 'Power off')
  await waitForSave(page)

  await test.step("an action that isn't stored yet survives in the shared worker", async () => {
    await page.evaluate(() => {
      IDBObjectStore.prototype.put = () => {
        throw new Error('this page stores nothing more')
      }
    })
    await playground.speed('1×')
    await expect(playground.clock).toHaveAttribute('data-speed', '1')
    await page.reload()
    await expect(playground.clock).toHaveAttribute('data-speed', '1')
    const time = await playground.time()
    await expect.poll(() => playground.time()).toBeGreaterThan(time)
    await waitForSave(page)
  })

  await test.step('a run stored by another version is restored in full, as a copy', async () => {
    await page.goto('/kubarium.svg')
    await markRunsAsOtherVersion(page)
    await page.goto('/')
    await expect(page.getByTestId('notice')).toContainText('from another version')
    await expect(playground.machine('worker-2')).toHaveAttribute('data-physical', 'off')
    await expect(page.getByTestId('restore-problems')).toHaveCount(0)
    await choose(page, 'page-menu-toggle', 'runs')
    await expect(page.getByTestId('kept-run')).toHaveCount(2)
  })
})
