import { expect, it, onTestFinished } from 'vitest'
import { type ClusterSpec, defaultSpec } from '#engine/lab/spec/spec'
import { clearBrowserStorage, closePage, loadMs, mountPage } from '../../testing/page/lifecycle'
import { TestPage } from '../../testing/page/page'
import { writeSetting } from '../base/saved-data'
import { tabsStore } from '../editor/tabs/tabs'
import { goBack } from '../session/runs/rewind'

async function addPage(changes: Partial<ClusterSpec>): Promise<TestPage> {
  const element = document.body.appendChild(document.createElement('div'))
  const start = { spec: { ...defaultSpec, ...changes }, id: undefined }
  const { page, root } = mountPage(element, start, element)
  onTestFinished(() => {
    root.unmount()
    page.close()
    element.remove()
  })
  const testPage = new TestPage(page, element)
  await testPage.wait(loadMs)
  return testPage
}

it('shows two clusters in one document, and neither page affects the other', async () => {
  await closePage()
  await clearBrowserStorage()
  writeSetting('welcome', { seen: true })
  const one = await addPage({ masters: 1, workers: 1 })
  const two = await addPage({ masters: 1, workers: 3 })
  expect([one.all('machine').length, two.all('machine').length]).toEqual([3, 5])
  const untouched = two.get('page').innerHTML

  await one.click('apply')
  await one.advance('30s')
  expect(one.readyPods('web')).toHaveLength(3)
  await one.click(one.machine('worker-1'))
  expect(one.has('inspector')).toBe(true)
  tabsStore(one.owner).getState().open('mine.yaml', 'a: 1')
  await one.command({ type: 'powerOff', machine: 'worker-1' })
  void goBack(one.owner.run, one.time - 20_000_000)
  await one.shows(() => expect(one.has('rewind')).toBe(true))
  one.machine('worker-1').focus()
  await one.press('t')
  expect(one.has('machine')).toBe(false)
  expect(two.get('page').innerHTML).toBe(untouched)

  one.owner.close()
  await two.command({ type: 'powerOff', machine: 'worker-2' })
  expect(two.machine('worker-2').dataset.power).toBe('off')
})
