// The demo app of a first visit: its guide, and when it makes way.

import { afterEach, expect, it, vi } from 'vitest'
import { newClusterDefaults } from '#engine/lab/spec/spec'
import { demoFile, demoManifest } from '#teaching/lessons/demo/manifest'
import { examples } from '#teaching/lessons/examples/catalog'
import { clearBrowserStorage, closePage } from '../../testing/page/lifecycle'
import { web } from '../../testing/page/manifests'
import { renderPage, type TestPage } from '../../testing/page/page'
import { setVisitorRate, startVisitors, visitorChoiceStore } from '../commands/visitors'
import { openExampleTab } from '../editor/editor-commands'
import { activityOf } from '../kinds/activity/activity-of'
import { currentSharedPage } from '../runs/shared-page'
import { isFirstVisit } from '../session/runs/first-visit'
import { allRuns } from '../session/runs/storage'
import { recordedWorkerCount } from '../session/runs/worker-count'
import { offersStore } from '../session/view/offer'
import { beginFirstVisit, welcomeStore } from '../welcome/welcome-state'

afterEach(() => vi.restoreAllMocks())

const stepOf = (page: TestPage) => page.all('welcome-step')[0]?.dataset.step
const offersOf = (page: TestPage) =>
  [...offersStore(page.owner).getState().values()].map(({ id }) => id)
const hasDemo = (page: TestPage) => page.has('deployment', { name: 'welcome' })

const streamsOf = (page: TestPage) => page.session.lab.get()?.traffic ?? []
const captionsOf = (page: TestPage, since = 0) =>
  activityOf(page.session)
    .captions()
    .flatMap(({ time, text }) => (time >= since ? text : []))
    .join('\n')

async function applyExample(page: TestPage, name: string): Promise<void> {
  openExampleTab(page.owner, examples.find(({ id }) => id === name)!)
  await page.wait()
  await page.click('apply')
}

async function firstVisit(spec = { masters: 1, workers: 2 }): Promise<TestPage> {
  const page = await renderPage({ spec, run: { isFirstVisit: true } })
  beginFirstVisit(page.session)
  await page.until(() => expect(page.get('visitors').textContent).toContain('All succeed'))
  return page
}

async function type(page: TestPage, line: string): Promise<string> {
  const [result] = await page.command({ type: 'typeLine', session: 'test', line })
  for (const by of ['1s', '1s', '10s']) await page.advance(by)
  return (result?.ok && result.typed?.stdout) || ''
}

it('leads through a worker, two masters and the replicas, once @nightly', async () => {
  const page = await firstVisit({ ...newClusterDefaults, masters: 3, workers: 3 })
  const press = () => page.click(page.select('[data-bubble]'))
  const untilStep = (id: string) =>
    page.until(() => expect(stepOf(page)).toBe(id), { every: '30s', within: '10m' })
  await press()
  expect(stepOf(page)).toBeUndefined()
  await untilStep('masters')
  await page.wait(9000)
  expect(page.text('narrator')).toMatch(/^The lost pod was replaced.*What if two lose power/)

  await page.reload()
  await page.click(page.role('button', 'Power on worker-2'))
  await page.advance('2m')
  expect(stepOf(page)).toBe('masters')
  await press()
  await untilStep('masters')
  await press()
  await untilStep('quorum')
  await page.wait(9000)
  expect([page.has('result'), page.has('welcome')]).toEqual([true, false])
  await press()
  await untilStep('power')
  await press()
  await untilStep('replicas')
  await press()
  await untilStep('end')
  expect(page.text('narrator')).toContain('Build an app')

  await page.reload()
  expect([stepOf(page), hasDemo(page)]).toEqual([undefined, true])
})

it("ends the guide at the user's first action of their own", async () => {
  const page = await firstVisit({ masters: 3, workers: 2 })
  const isOn = () => welcomeStore(page.owner).getState().done !== undefined
  await setVisitorRate(page.session, 2)
  await page.apply(demoManifest.replace('replicas: 3', 'replicas: 4'))
  expect([page.session.lab.get()?.report?.isOpen, stepOf(page)]).toEqual([true, undefined])
  await type(page, 'kubectl get pods; kubectl scale deployment welcome --replicas=3')
  expect(stepOf(page)).toBe('worker')
  for (const act of [
    () => page.apply(demoManifest.replace('1.27', '1.28')),
    () => type(page, 'kubectl -n kube-system scale deployment coredns --replicas=1'),
    () => type(page, 'kubectl label node worker-1 disk=ssd'),
    () => page.click(page.role('button', 'Power off lb-1')),
  ]) {
    welcomeStore(page.owner).setState({ done: [] })
    await page.advance('1s')
    expect(isOn()).toBe(true)
    await act()
    await page.until(() => expect(isOn(), `${act}`).toBe(false), { within: '4s' })
  }
})

it("shares the demo's tab while the demo runs, and counts an added worker", async () => {
  const page = await firstVisit()
  const shared = () => currentSharedPage(page.owner, { note: '' })
  page.owner.editor.open(demoFile, demoManifest)
  await page.command({ type: 'addWorker' })
  expect(shared()).toMatchObject({ texts: [{ name: demoFile }], workers: 3 })
  expect(recordedWorkerCount(await page.session.engine.lab.run())).toBe(3)
  await page.shows(async () => expect(await allRuns()).toMatchObject([{ workers: 3 }]))
  await type(page, 'kubectl delete deployment welcome')
  expect(shared().texts).toEqual([])
})

it('stays for typed commands, makes way for an Apply, and comes back with Undo', async () => {
  const page = await firstVisit()
  await page.apply(demoManifest.replace('replicas: 3', 'replicas: 2'))
  expect(page.text('messages')).not.toMatch(/Warning/)
  await type(page, 'kubectl create configmap page --from-literal=text="welcome to our shop"')
  await type(page, 'kubectl label $(kubectl get pod -o name | head -1) app=debug --overwrite')
  await type(page, 'kubectl run client --image=busybox -- sleep 3600')
  await type(page, 'kubectl create deployment typed --image=nginx')
  expect(page.readyPods('welcome-')).toHaveLength(3)
  expect(page.text('visitors')).toContain('All succeed')

  await type(page, 'kubectl delete pod -l app=debug')
  await page.click(page.role('button', 'Scale welcome to 3'))
  await page.click(page.role('button', 'Scale welcome to 2'))
  await page.apply(web(1, 'nginx:1.27'))
  await page.untilReady('web-', 1)
  expect(hasDemo(page)).toBe(false)
  expect(page.session.cluster.configMaps.get('default/page')).toBeDefined()

  await page.click(page.role('button', 'Restore demo'))
  await page.untilReady('welcome-', 2)
  await page.apply(web(1, 'nginx:1.27').replaceAll('web', 'second'))
  await page.untilReady('second-', 1)
  expect(hasDemo(page)).toBe(true)
})

it('leaves with one caption before an Apply that creates a workload, and moves its visitors', async () => {
  const page = await firstVisit()
  const { session } = page
  const app = demoManifest.replaceAll('welcome', 'shop')
  const [deployment = ''] = app.split('---')
  for (const mistake of ['replicas: -1', 'replica: 3'])
    await page.apply(deployment.replace('replicas: 3', mistake))
  await page.apply(deployment.replace('name: shop', 'name: shop\n  namespace: missing'))
  await page.advance('1s')
  expect([hasDemo(page), streamsOf(page).length]).toEqual([true, 1])

  const since = session.lab.get()!.time
  const { pods } = session.cluster
  const seen: string[] = []
  pods.subscribe(() =>
    seen.push(
      pods
        .all()
        .map(({ metadata }) => metadata.name)
        .sort()
        .join(),
    ),
  )
  visitorChoiceStore(session).subscribe(({ isHeld }, before) => {
    if (isHeld && !before.isHeld)
      queueMicrotask(() => void Promise.all([startVisitors(session), setVisitorRate(session, 20)]))
  })
  await page.apply(app)
  await page.shows(() => expect(page.text('messages')).toContain('service/shop created'))
  await page.until(() => expect(streamsOf(page)[0]?.answered).toBeGreaterThan(20), {
    every: '500ms',
  })
  const { nodePort } = session.cluster.services.get('default/shop')!.spec.ports![0]!
  expect(streamsOf(page)).toMatchObject([
    { url: `http://any-worker:${nodePort}/`, perSecond: 20, failed: 0 },
  ])
  expect(page.text('narrator')).toMatch(/^shop .*Kubarium removed its demo app/)
  expect(seen.join('\n')).not.toMatch(/shop.*welcome/)
  expect(captionsOf(page, since).match(/.*(welcome|traffic|request).*/gi)).toEqual([
    'Kubarium removed its demo app welcome, to make room for yours.',
  ])

  await page.click(page.role('button', 'Scale shop to 4'))
  expect(offersOf(page)).not.toContain('demo')
})

it("starts an example's visitors at its rate, also without a demo and beside another app", async () => {
  const page = await renderPage({ spec: { masters: 1, workers: 2, metrics: true } })
  for (const [id, perSecond] of [
    ['canary', 10],
    ['autoscaler', 5],
  ] as const) {
    await applyExample(page, id)
    await page.until(() => expect(streamsOf(page)).toMatchObject([{ perSecond }]))
  }
  await setVisitorRate(page.session, 2)
  await page.click('apply')
  for (const by of ['2s', '2s']) await page.advance(by)
  expect(streamsOf(page)).toMatchObject([
    { url: 'http://elastic.default/', perSecond: 2, failed: 0 },
  ])
})

const reference = '{ apiVersion: v1, kind: ConfigMap, metadata: { name: a }, data: { a: welcome } }'
const denyAll = `{ apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: { name: a },
  spec: { podSelector: {} } }`

it.each([
  ['stays if its image has changed', demoManifest.replace('1.27', '1.28'), '', true],
  ['stays if its Service has changed', demoManifest.replace('- port: 80', '- port: 81'), '', true],
  ['stays if a later object refers to it', '', `---\n${reference}`, true],
  ['stays if the text contains it', '', `---\n${demoManifest}`, true],
  ['stays if the text selects its pods', '', `---\n${denyAll}`, true],
  ['stays once a typed command has named it', 'kubectl logs deploy/welcome', '', true],
])('%s', async (_, change, more, stays) => {
  const page = await firstVisit()
  if (change.startsWith('kubectl')) await type(page, change)
  else if (change) await page.apply(change)
  await page.apply(web(1, 'nginx:1.27') + more)
  await page.untilReady('web-', 1)
  for (const by of ['1s', '5s']) await page.advance(by)
  expect(hasDemo(page)).toBe(stays)
})

it('holds the clock in a hidden tab, while nothing else runs', async () => {
  const page = await firstVisit()
  const passes = async (isHidden: boolean) => {
    vi.spyOn(document, 'hidden', 'get').mockReturnValue(isHidden)
    document.dispatchEvent(new Event('visibilitychange'))
    await page.wait()
    const { time } = await page.session.engine.lab.state()
    await page.wait(2000)
    return (await page.session.engine.lab.state()).time > time
  }
  await page.command({ type: 'speed', speed: 1 })
  expect([await passes(true), await passes(false)]).toEqual([false, true])
  await type(page, 'kubectl run batch --image=busybox --restart=Never -- sleep 600')
  expect(hasDemo(page)).toBe(true)
  expect(await passes(true)).toBe(true)
})

it("is shown again on request, but never replaces the user's object", async () => {
  const page = await renderPage({ spec: { masters: 1, workers: 2 } })
  const show = () => page.act(page.get('page-menu-toggle'), 'Show the welcome')
  await type(page, 'kubectl create service clusterip welcome --tcp=80')
  await show()
  await page.shows(() => expect(page.text('narrator')).toContain('one of your objects has'))
  await type(page, 'kubectl delete service welcome; kubectl run own --image=nginx')
  await show()
  await page.until(() => expect(stepOf(page)).toBe('worker'))
  await page.advance('5s')
  expect(hasDemo(page)).toBe(true)
})

it('needs a browser without earlier work, and an address without a link', async () => {
  await renderPage({ spec: { masters: 1, workers: 1 } })
  await closePage()
  localStorage.clear()
  expect(await isFirstVisit(), 'a stored run').toBe(false)
  for (const key of ['tour', 'manifest', 'editor.tabs']) {
    await clearBrowserStorage()
    localStorage.setItem(`kubarium.${key}`, '{}')
    expect(await isFirstVisit(), key).toBe(false)
  }
  await clearBrowserStorage()
  expect(await isFirstVisit()).toBe(true)
  history.replaceState(null, '', '/#open=app.yaml')
  expect(await isFirstVisit(), 'a link').toBe(false)
})
