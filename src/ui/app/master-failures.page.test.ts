import { expect, it } from 'vitest'
import { web } from '../../testing/page/manifests'
import { renderPage } from '../../testing/page/page'
import { setExercise } from '../session/teaching/spoilers'
import { applyFailureStore } from '../session/work/apply-failure'

it("keeps working after the etcd leader's master is powered off", async () => {
  const page = await renderPage()
  const leader = () => page.get('machine', { etcdRole: 'leader' }).dataset.name!
  const name = leader()
  await page.act(page.machine(name), 'Power off')
  expect(page.machine(name).dataset.power).toBe('off')
  const marked = (mark: string) =>
    page.all('component', { mark }).map(({ dataset }) => dataset.subject)
  await page.advance('5s')
  expect(page.text('plane', { plane: 'control' })).toContain('2 of 3 · one more stops it')
  expect(marked('former')).toEqual([`component:${name}/etcd`])
  expect(marked('new')).toEqual([`component:${leader()}/etcd`])
  const expiring = marked('expiring')
  expect(page.text('machine', { name })).toMatch(/Lease( expires in|:) \d+\ss/)
  await page.settle()
  expect(leader()).not.toBe(name)
  expect(marked('former')).toEqual([`component:${name}/etcd`, ...expiring])
  expect(marked('new')).toHaveLength(1 + expiring.length)
  setExercise(page.owner, 0)
  await page.shows(() => expect(page.text('graph')).not.toMatch(/Lease|was leader|one more/))
  setExercise(page.owner, undefined)
  await page.apply(web(2, 'nginx:1.27'))
  await page.untilReady('web-', 2)
  await page.act(page.machine(name), 'Power on')
  await page.settle()
  expect(page.machine(name).dataset.etcdRole).toBe('follower')
  expect(page.text('plane', { plane: 'control' })).toContain('decides')
})

it('serves requests but refuses writes with two of three masters off, until one returns', async () => {
  const page = await renderPage()
  await page.apply(web(2, 'nginx:1.27'))
  await page.settle()
  for (const name of ['master-1', 'master-2']) await page.act(page.machine(name), 'Power off')
  await page.advance('15s')
  expect(page.text('api', { state: 'silent' })).toContain('The cards show the last known state')
  expect(page.text('api')).toContain('no quorum (1 left, 2 needed)')
  expect(page.get('graph').dataset.stale).toBe('true')
  expect(page.pods()).toHaveLength(2)

  await page.click('explain')
  await page.shows(() =>
    expect(page.select('[data-anchor="true"]').textContent).toMatch(/power|stepped down/),
  )
  await page.act(page.get('service', { name: 'web' }), 'Show details')
  expect(page.text('inspector')).toContain('last known state')
  await page.click('send-request')
  expect(page.get('answer').dataset.status).toBe('200')
  await page.apply(web(3, 'nginx:1.27'))
  await page.until(() => expect(page.text('messages')).toContain("didn't respond"), {
    every: '10s',
  })
  const failure = () => applyFailureStore(page.session).getState().failure?.sentence
  expect(failure()).toMatch(/^Apply failed for .*web.yaml.$/)

  await page.act(page.machine('master-2'), 'Power on')
  await page.settle()
  await page.until(() => expect(page.get('graph').dataset.stale).toBe('false'))
  expect([failure(), page.has('messages')]).toEqual([undefined, false])
  expect(page.get('api').dataset.state).toBe('answering')
  expect(page.readyPods('web-')).toHaveLength(2)
  await page.click('apply')
  await page.untilReady('web-', 3)
})
