import { beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import { web } from '../../testing/page/manifests'
import { renderPage, type TestPage } from '../../testing/page/page'
import { textOf } from '../../testing/page/queries'
import { goTo } from '../commands/go-to'
import { direct } from '../session/view/direction-state'
import { select } from '../session/view/ui-state'

let page: TestPage
const heartbeats = () => page.all('heartbeat').map(({ dataset }) => dataset.state)
const sockets = () =>
  page
    .all('socket')
    .map(({ dataset }) => dataset.state)
    .join(' ')

describe('with three pods', () => {
  beforeEach(async () => {
    page = await renderPage({ spec: { masters: 1 } })
    await page.apply(web(3, 'nginx:1.27'))
    await page.settle()
  })

  it("shows no meters or Raft terms, and shows a pod's revision in a rollout", async () => {
    expect(page.text('deployment')).toContain('wants 3')
    expect(page.has('meter')).toBe(false)
    expect(textOf(page.machine('master-1'))).not.toContain('term')
    await page.apply(web(3, 'nginx:no-such'))
    await page.advance('10s')
    expect(page.get('pod', { revision: 'rev 2' }).title).toContain('rev 2')
    expect(page.texts('workload', { kind: 'ReplicaSet' })).toEqual(['rev 1', 'rev 2'])
    expect(sockets()).toBe('full full full unready')
  })

  it("keeps a lost pod's socket until its eviction, and then marks both pods", async () => {
    await page.act(page.machine('worker-2'), 'Power off')
    await page.advance('30s')
    expect(sockets()).toBe('full full full')
    await page.advance('1m')
    expect(sockets()).toBe('full full unready')
    expect(textOf(page.pods({ node: 'worker-2' })[0]!)).toContain('evicted in')
    expect(page.pods({ new: 'true' })).toEqual([])
    await page.advance('280s')
    expect(sockets()).toBe('full full full')
    expect(page.pods({ new: 'true' })).toHaveLength(1)
    expect(page.pods({ replaced: 'true' })).toEqual(page.pods({ node: 'worker-2' }))
    expect(page.text('service', { name: 'web' })).not.toContain('of 4')
  })

  it('shows only what is in focus and what fails, until the user leaves', async () => {
    const service = { type: 'objects', resource: 'svc', name: 'web' } as const
    onTestFinished(() => direct(page.owner, 'lesson', undefined))
    direct(page.owner, 'lesson', { focus: [service] })
    await page.wait()
    expect(page.pods()).toHaveLength(3)
    expect(page.has('deployment')).toBe(false)
    expect(page.text('folded-tier')).toBe('1 master, healthy')
    await page.click(page.select('[data-testid="focus-toggle"]'))
    expect(page.has('deployment')).toBe(true)

    await page.apply(
      '{ apiVersion: v1, kind: Pod, metadata: { name: agent, namespace: kube-system }, spec: { containers: [{ name: main, image: nginx }] } }',
    )
    direct(page.owner, 'lesson', {
      focus: [{ type: 'objects', resource: 'pod', name: 'agent', namespace: 'kube-system' }],
    })
    await page.advance('1s')
    expect(page.all('pod').map(({ dataset }) => dataset.name)).toEqual(['agent'])
    expect(textOf(page.machine('worker-1'))).toContain('1 other pod')

    await page.act(page.machine('worker-2'), 'Power off')
    direct(page.owner, 'lesson', { focus: [{ type: 'component', component: 'kube-scheduler' }] })
    await page.advance('1s')
    expect(page.all('component').map(textOf)).toEqual(['scheduler on master-1active'])
    expect(page.machine('worker-2').dataset.power).toBe('off')

    goTo(page.owner, { kind: 'machine', key: 'master-1' })
    await page.wait()
    expect(page.has('service', { name: 'web' })).toBe(false)
    goTo(page.owner, { kind: 'service', key: 'default/web' })
    await page.wait()
    expect(page.has('service', { name: 'web' })).toBe(true)
  })

  it("explains a Service's wire, and cuts and heals a link from its inspector", async () => {
    await page.click(document.querySelector<HTMLElement>('[data-wire^="endpoint:default/web>"]')!)
    expect(page.text('verdict')).toContain('web sends one in 3 requests here')
    select(page.owner, { kind: 'wire', key: 'link:worker-1>master-1' })
    await page.wait()
    await page.click(page.select('[data-action="cut"]'))
    expect(page.text('verdict')).toMatch(/Cut since \d\d:\d\d:\d\d\. No traffic passes\./)
    await page.click(page.select('[data-action="heal"]'))
    expect(page.text('verdict')).not.toContain('Cut')
  })

  it('shows the heartbeats of powered-off machines, and in X-ray where the API is wrong', async () => {
    const lostPod = () => page.pods({ node: 'worker-2' })[0]!
    await page.advance('10s')
    await page.act(page.machine('worker-2'), 'Power off')
    await page.advance('5s')
    expect(lostPod().dataset).toMatchObject({ state: 'ready', look: 'off' })
    expect(lostPod().textContent).toContain('API: Ready')
    expect(textOf(page.machine('worker-2'))).toContain('worker-2 Off')
    expect(page.text('disagreement')).toMatch(/^No heartbeat.* · API(:| still says) Ready$/)
    expect(page.get('heartbeat-label').textContent).toBe(page.get('disagreement').textContent)
    expect(heartbeats()).toEqual(['arriving', 'stopped', 'arriving'])
    await page.press('x')
    expect(page.get('xray').ariaPressed).toBe('true')
    expect(lostPod().dataset.truth).toBe('api-only')

    await page.press('x')
    expect(lostPod().dataset.truth).toBeUndefined()

    await page.act(page.machine('master-1'), 'Power off')
    await page.advance('5s')
    expect(page.text('plane', { plane: 'control' })).toContain('No quorum')
    expect(heartbeats()).toEqual(['failing', 'stopped', 'failing'])
    expect(page.has('quorum-sign')).toBe(false)

    onTestFinished(() => direct(page.owner, 'lesson', undefined))
    direct(page.owner, 'lesson', { focus: [{ type: 'objects', resource: 'svc', name: 'web' }] })
    await page.wait()
    expect(textOf(page.machine('master-1'))).toContain('No quorum')
    expect(textOf(page.machine('worker-1'))).toContain("Can't report")
  })

  it('the label filter reports an invalid selector, and counts the matching pods', async () => {
    await page.apply(web(2, 'nginx:1.27').replaceAll('web', 'shop'))
    await page.settle()
    await page.choose('page-menu-toggle', 'filter')
    await page.fill(page.get('filter-label'), 'app in (shop')
    expect(page.text('filter-error')).toContain("expected: ',' or ')'")
    await page.press(')')
    expect(page.has('filter-error')).toBe(false)
    await page.press('{Escape}')
    expect(page.text('filter-count')).toBe('2 of 5 pods')
    await page.click(page.select('[data-chip="label"]'))
    expect(page.has('filter-chips')).toBe(false)
  })
})

it("a network split by keyboard draws one line with each side's votes, and can be healed", async () => {
  page = await renderPage()
  const sides = () => textOf(page.within('action-dialog').role('status'))
  await page.press('{Control>}k{/Control}')
  await page.fill(page.within('palette').role('combobox'), 'partition')
  expect(textOf(page.roles('option')[0]!)).toContain('Split the network…')
  await page.press('{Enter}')
  expect(sides()).toContain('1 left, 2 right')

  // Move master-3 to the left side, next to master-1.
  await page.press('{Tab}{Tab}{ArrowLeft}{ArrowLeft}')
  expect(sides()).toContain('2 left, 1 right')
  await page.press('{Enter}')
  await page.advance('10s')
  expect(page.texts('split-votes')).toEqual([
    expect.stringContaining('2 votes, 2 needed: can write'),
    expect.stringContaining("1 vote, 2 needed: can't write"),
  ])
  expect(page.all('split-line')).toHaveLength(1)
  expect(page.has('fault-wire')).toBe(false)

  await page.press('{Enter}', page.role('button', 'Heal the network'))
  expect(page.has('split-line')).toBe(false)
  await page.press('{Control>}z{/Control}')
  expect(page.all('split-line')).toHaveLength(1)

  const groups = [
    ['master-1', 'worker-1'],
    ['master-2', 'master-3', 'worker-3'],
  ] as const
  await page.command({ type: 'splitNetwork', groups })
  await page.command({ type: 'removeWorker', machine: 'worker-3' })
  await page.advance('1s')
  const sided = page.all('machine').filter((card) => / sides?/.test(textOf(card)))
  expect(sided.map(({ dataset }) => dataset.name)).toEqual(['worker-2'])
})

it('gives each workload of a large app a row, and leads to those that are out of view', async () => {
  page = await renderPage({ spec: { masters: 1 } })
  const names = ['web', ...Array.from({ length: 27 }, (_, index) => `part-${index + 10}`)]
  const shown = () => page.all('deployment').map(({ dataset }) => dataset.name)
  const manifestOf = (name: string, index: number) =>
    web(Number(index % 9 === 0), index === 27 ? 'ngnix' : 'nginx:1.27').replaceAll('web', name)
  await page.apply(names.map(manifestOf).join('\n---\n'))
  await page.until(() => expect(page.text('rows-below')).toMatch(/\d below, 1 broken/))
  expect(shown()).toEqual(names.slice(0, shown().length))

  await page.click('rows-below')
  expect(page.get('deployment', { name: names.at(-1)! }).title).toContain('image not found')
  expect(shown()).not.toContain('web')
  goTo(page.owner, { kind: 'deployment', key: 'default/web' })
  await page.shows(() => expect(shown()[0]).toBe('web'))

  const lost = page.readyPods('web')[0]!.dataset
  await page.command({ type: 'powerOff', machine: lost.node! })
  await page.advance('6m')
  expect(page.text('pod', { name: lost.name! })).toContain('replaced')
  expect(textOf(page.readyPods('web')[0]!)).toContain('new')
})
