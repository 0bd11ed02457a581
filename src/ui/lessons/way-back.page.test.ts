// A lesson's step that answers a question leads back to where the user asked.
import { expect, it } from 'vitest'
import { web } from '../../testing/page/manifests'
import { renderPage, type TestPage } from '../../testing/page/page'
import { openAnswer } from '../commands/answers'
import { closedTabs } from '../editor/tabs/closed-tabs'
import { tabsStore } from '../editor/tabs/tabs'
import { openLesson } from './opening'
import { loadBuiltInLesson } from './sources'

const spec = { masters: 1, workers: 2 }

function tabsOf(page: TestPage) {
  const { tabs, active } = tabsStore(page.owner).getState()
  return tabs.map(({ id, name, text }) => ({ name, text, isActive: id === active }))
}

async function ask(page: TestPage, id: string): Promise<void> {
  openAnswer(page.owner, { kind: 'step', id: `${id}&step=1`, title: '', summary: '' })
  await page.shows(() => page.get('lesson', { id }))
  await page.shows(() => page.get('lesson-way-back'))
}

it("returns to the user's cluster and tabs after an example's link, an answer and a reload", async () => {
  const page = await renderPage({ spec })
  await page.apply(web(2, 'nginx:1.27'))
  await page.untilReady('web-', 2)
  const names = () => page.pods().map(({ dataset }) => dataset.name)
  const before = names()
  const tabs = tabsOf(page)
  location.hash = '#example=pod'
  await page.shows(() => page.get('example-panel'))
  await page.press('{PageDown}{PageDown}{PageDown}')
  await page.click(await page.shows(() => page.role('link', /^Lesson: /)))
  await page.shows(() => page.get('lesson-way-back'))
  await ask(page, 'first-manifest')
  expect(tabsOf(page).map(({ name }) => name)).toContain('my-web.yaml')
  await page.write('# In the lesson')
  await page.reload()
  await page.click(await page.shows(() => page.get('lesson-way-back')))
  await page.shows(() => expect(names()).toEqual(before))
  expect(page.has('lesson')).toBe(false)
  expect(tabsOf(page)).toEqual(tabs)
  expect(closedTabs(page.owner)).toMatchObject([{ tab: { text: '# In the lesson' } }])
})

it('returns to the lesson in which the user asked, in the same run', async () => {
  const page = await renderPage({ spec })
  void openLesson(page.owner, (await loadBuiltInLesson('desired-state'))!)
  await page.shows(() => page.get('lesson', { id: 'desired-state' }))
  expect(page.has('lesson-way-back')).toBe(false)
  const { id } = page.owner.run.start
  const tabs = tabsOf(page)
  await ask(page, 'probes')
  await page.click('lesson-way-back')
  await page.shows(() => page.get('lesson', { id: 'desired-state' }))
  await page.shows(() => expect(tabsOf(page)).toEqual(tabs))
  expect(page.owner.run.start.id).toBe(id)
  expect(page.has('lesson-way-back')).toBe(false)
})
