import { expect, it } from 'vitest'
import { web } from '../../../testing/page/manifests'
import { renderPage, type TestPage } from '../../../testing/page/page'
import { latestClosedTab } from '../tabs/closed-tabs'
import { activeTab, tabsStore } from '../tabs/tabs'
import { completeKind } from './kind-completions'

const spec = { masters: 1, workers: 1 }
const tabOf = (page: TestPage) => activeTab(tabsStore(page.owner).getState())
const entry = (page: TestPage, id: string) => page.shows(() => page.select(`[data-add="${id}"]`))
const expectNotice = (page: TestPage, text: string) =>
  page.shows(() => expect(page.text('notice')).toContain(text))

it('starts an empty tab, adds to the workload that uses the object at the cursor, and undoes that', async () => {
  const page = await renderPage({ spec })
  await page.click('new-tab')
  await page.click(await entry(page, 'postgres'))
  await expectNotice(page, 'Added the database postgres in app.yaml.')
  expect(page.has('empty-tab')).toBe(false)
  expect(page.get('graph').dataset.arrangement).toBe('app')
  const before = tabOf(page).text

  await page.click('add')
  await page.click(await entry(page, 'disk'))
  await expectNotice(page, 'Added a disk to postgres')
  await page.write(`# Mine\n${tabOf(page).text.replace('1Gi', '5Gi')}`)
  await page.click('undo')
  await expectNotice(page, 'Removed those lines')
  expect(tabOf(page).text).toBe(`# Mine\n${before}`)
  expect(latestClosedTab(page.owner)?.tab.text).toContain('5Gi')
})

it("adds from a card's menu and from the palette, and says why an addition is disabled", async () => {
  const page = await renderPage({ spec })
  await page.apply(web(3, 'nginx:1.27'))
  await page.untilReady('web-', 3)
  await page.act(page.get('deployment'), 'Add to web')
  expect((await entry(page, 'disk')).textContent).toContain('3 pods on different nodes')
  await page.click(await entry(page, 'resources'))
  await expectNotice(page, 'Added requests and limits to web')

  await page.press('{Control>}k{/Control}')
  await page.press('add ingress web')
  expect((await entry(page, 'ingress')).dataset.target).toBe('web')
  await page.press('{Enter}')
  await expectNotice(page, 'Added an Ingress to web')
  expect(tabOf(page).text).toContain('host: web.test')
})

it('names the line to repair in a file that does not parse', async () => {
  const page = await renderPage({ spec })
  const text = 'apiVersion: v1\nkind: Pod: a\n'
  await page.write(text)
  await page.click('add')
  await expectNotice(page, `Repair line 2 of ${tabOf(page).name} first.`)
  expect([page.has('menu'), tabOf(page).text]).toEqual([false, text])
})

it("doesn't blame a line of a file that has too many documents", async () => {
  const page = await renderPage({ spec })
  await page.write('---\na: 1\n'.repeat(501))
  await page.click('add')
  await expectNotice(page, 'Nothing was added to')
})

it("keeps a separator's comment when a kind is completed", async () => {
  const page = await renderPage({ spec })
  await page.write(`${web(1, 'nginx:1.27')}--- # The way in\n`)
  const { name, text } = tabOf(page)
  const completing = completeKind(
    page.session,
    { name, text: `${text}ing` },
    text.split('\n').length,
  )
  void completing.then(([first]) => first?.run?.())
  await expectNotice(page, 'Added an Ingress to web')
  expect(tabOf(page).text).toContain('# The way in')
})

it('is off in a challenge', async () => {
  const page = await renderPage({ hash: '#lesson=down-after-release' })
  await page.shows(() => page.role('button', /Hint/))
  await page.write('')
  expect([page.has('apply'), page.has('add'), page.has('empty-tab')]).toEqual([true, false, false])
})
