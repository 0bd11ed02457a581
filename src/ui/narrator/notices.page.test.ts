import { expect, it } from 'vitest'
import { web } from '../../testing/page/manifests'
import { renderPage, type TestPage } from '../../testing/page/page'
import { evictPod } from '../commands/workloads/pod-commands'
import { editTab } from '../editor/edits/correction'
import { activeTab, tabsStore } from '../editor/tabs/tabs'
import { offersStore } from '../session/view/offer'
import { notify } from '../session/view/ui-state'

const offersOf = (page: TestPage) =>
  [...offersStore(page.owner).getState().values()].map(({ id }) => id)

async function renderWeb(): Promise<TestPage> {
  const page = await renderPage({ spec: { masters: 1, workers: 2 } })
  await page.apply(web(2, 'nginx:1.27'))
  await page.advance('30s')
  return page
}

it('shows a notice below the result and a refusal in its place, until the next action', async () => {
  const page = await renderWeb()
  notify(page.owner, 'Link copied.')
  await page.wait()
  expect(page.text('narrator')).toMatch(/^web has 2 pods ready.*Link copied\./)
  expect(page.get('notice').className).not.toContain('sr-only')

  notify(page.owner, 'There is no such machine.', 'bad')
  await page.advance('5s')
  expect(page.text('narrator')).toMatch(/^There is no such machine\./)
  await page.command({ type: 'powerOff', machine: 'worker-2' })
  expect(page.text('narrator')).toMatch(/^worker-2 is off/)
  expect(offersOf(page)).not.toContain('notice')

  const { name, text: before } = activeTab(tabsStore(page.owner).getState())
  const edit = { before, after: 'a: [', done: 'Changed line 1', undone: '' }
  void editTab(page.session, name, edit)
  await page.shows(() => expect(offersOf(page)).toContain('notice'))
  await page.click('apply')
  await page.shows(() => expect(page.text('narrator')).toMatch(/^Apply failed/))
  expect(offersOf(page)).not.toContain('notice')
})

it('shows no older result after an action on a paused clock', async () => {
  const page = await renderWeb()
  void evictPod(page.session, `default/${page.pods()[0]!.dataset.name}`)
  await page.wait(10_000)
  expect(page.text('narrator')).toMatch(/^Your action waits for the clock\./)
  await page.advance('30s')
  expect([page.has('unanswered'), page.has('result')]).toEqual([false, true])

  await page.act(page.machine('worker-2'), 'Drain')
  await page.until(() => expect(page.text('narrator')).toMatch(/^worker-2 is drained/), {
    every: '200ms',
  })
  await page.act(page.machine('worker-2'), 'Uncordon')
  expect(offersOf(page)).not.toContain('drain')
  expect(page.text('narrator')).not.toContain('is drained')
})

it('offers a remedy below the result, and counts what it fixed until the next action', async () => {
  const page = await renderPage({ spec: { masters: 1, workers: 2 } })
  const pod = (name: string) =>
    `{apiVersion: v1, kind: Pod, metadata: {name: ${name}}, spec: {containers: [{name: a, image: nginx, envFrom: [{secretRef: {name: ${name}}}]}]}}`
  await page.apply(pod('first'))
  await page.until(() => page.get('remedies'))
  await page.click(page.role('button', 'Fix all'))
  await page.until(() => expect(page.text('announcements')).toContain('Fixed 1 thing.'))

  await page.apply(pod('second'))
  await page.until(() => expect(page.text('remedies')).toContain('needs 1 thing'))
  expect(page.text('narrator')).toMatch(/^Pod second was created.*Secret second doesn't exist/)
  expect(page.text('narrator')).not.toContain('Fixed')
})

it('puts no red cross beside what worked, if an example leaves the problem out', async () => {
  const page = await renderPage({ spec: { masters: 1, workers: 2 }, hash: '#example=quota' })
  await page.shows(() => page.get('example-panel', { slide: 'intro' }))
  await page.press('{PageDown}{PageDown}{PageDown}')
  await page.shows(() => page.get('example-panel', { slide: 'answer' }))
  expect(page.text('result')).toMatch(/were created\.$/)
  expect(page.select('.narrator-text > .message-sign').className).toContain('text-grey')
})
