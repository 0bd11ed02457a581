// The narrator and the cards agree with each other, also while a fault begins or ends.

import { expect, it } from 'vitest'
import { web } from '../../testing/page/manifests'
import { renderPage, type TestPage } from '../../testing/page/page'
import { textOf } from '../../testing/page/queries'
import { servicesDownOf } from '../kinds/traffic/visitors'
import { offersStore } from '../session/view/offer'

async function openApp(masters: number): Promise<TestPage> {
  const page = await renderPage({ spec: { masters, workers: 3 } })
  await page.apply(web(3, 'nginx:1.27'))
  await page.settle()
  return page
}

/** The narrator's messages, including those in its list. */
function narration(page: TestPage): string {
  const messages = [...offersStore(page.owner).getState().values()]
  return messages
    .map(({ text, detail, problem }) => [text, detail, problem?.text, problem?.detail].join(' '))
    .join('\n')
}

/** Returns the narrator's messages and the pods' labels after each of the next seconds. */
async function watch(page: TestPage, seconds: number): Promise<readonly string[]> {
  const seen: string[] = []
  for (let second = 0; second < seconds; second += 1) {
    await page.advance('1s')
    seen.push([narration(page), ...page.pods().map(textOf)].join('\n'))
  }
  return seen
}

const power = (page: TestPage, type: 'powerOn' | 'powerOff', ...machines: string[]) =>
  page.command(...machines.map((machine) => ({ type, machine })))

it('neither calls a worker NotReady nor evicts its pod once it is back', async () => {
  const page = await openApp(1)
  await power(page, 'powerOff', 'worker-2')
  await page.advance('20s')
  expect(narration(page)).toMatch(/still Ready.*Kubernetes notices that in \d+ s/)
  await page.advance('70s')
  expect(narration(page)).toMatch(
    /1 of 3 pods is lost on worker-2, and will be replaced in \d:\d\d/,
  )
  await power(page, 'powerOn', 'worker-2')
  const seen = await watch(page, 30)
  const afterReturn = seen.filter((text) => /pods ready|Recovered/.test(text))
  expect(afterReturn).not.toEqual([])
  expect(afterReturn.join()).not.toMatch(/is NotReady|evicted|eviction in/)
  expect(seen.join()).not.toMatch(/pod failed|stuck/)
})

it('counts down to no eviction beside Ready workers while the load balancer is off', async () => {
  const page = await openApp(3)
  await page.click('visitors-toggle')
  await power(page, 'powerOff', 'lb-1')
  await page.advance('2m')
  expect(page.text('result')).toContain('The load balancer is off')
  expect(page.pods().map(textOf).join()).not.toContain('eviction')
  expect(page.text('visitors')).toContain('All succeed')
  expect(page.text('visitors')).not.toContain('down')
})

it('names a worker that dies while all masters are off', async () => {
  const page = await openApp(3)
  await power(page, 'powerOff', 'master-1', 'master-2', 'master-3')
  await page.advance('30s')
  expect(page.text('narrator')).toContain('Pods keep running')
  await power(page, 'powerOff', 'worker-1')
  await page.advance('30s')
  expect(page.text('result')).toMatch(
    /All masters are off, so nothing can be changed\. Requests still go to a pod on worker-1/,
  )
  expect(page.text('result')).not.toContain('Pods keep running')
  await power(page, 'powerOff', 'worker-2')
  await page.advance('1s')
  expect(page.text('result')).toContain('pods on worker-1 and worker-2')
  expect(page.text('graph')).not.toContain("doesn't need the masters")
})

it("doesn't call the only app partly down, or its front page working", async () => {
  const page = await openApp(1)
  await page.click('visitors-toggle')
  await page.click('visitors-open')
  await page.advance('3s')
  await power(page, 'powerOff', 'worker-1', 'worker-2', 'worker-3')
  expect(page.text('visitors')).not.toMatch(/Partly|Front page/)
  await page.until(() => expect(page.text('visitors')).toContain('web is down'))
})

it('says that an update is stuck, and counts down to nothing after its rollback', async () => {
  const page = await openApp(1)
  await page.apply(web(3, 'ngnix:1.28'))
  await page.advance('30s')
  expect(narration(page)).toContain('web is stuck in its update, and 3 old pods are still ready.')
  const line = 'kubectl rollout undo deploy/web'
  await page.command({ type: 'typeLine', session: 'test', line })
  const seen = await watch(page, 8)
  expect(seen.join()).not.toContain('is killed')
  expect(seen.at(-1)).not.toContain('stuck')
})

it("mentions no standby and no client's error while the only master restarts", async () => {
  const page = await openApp(1)
  await power(page, 'powerOff', 'master-1')
  await page.advance('30s')
  expect(page.text('result')).toContain('The master is off, so nothing can be changed.')
  await power(page, 'powerOn', 'master-1')
  const seen = await watch(page, 45)
  expect(seen.join()).not.toMatch(/standby|Last error|dial tcp|0 of 1/i)
  expect(page.get('api').dataset.tone).toBe('calm')
})

it('calls the app down throughout the evictions, while all workers are off', async () => {
  const page = await openApp(1)
  await power(page, 'powerOff', 'worker-1', 'worker-2', 'worker-3')
  await page.advance('5m')
  const down = servicesDownOf(page.session)
  const seen = new Set([down.get()?.join()])
  down.subscribe(() => seen.add(down.get()?.join()))
  for (let count = 0; count < 3; count += 1) {
    const { time, deadlines = [] } = page.session.lab.get()!
    const due = Math.min(...deadlines.flatMap(({ type, at }) => (type === 'podEviction' ? at : [])))
    if (Number.isFinite(due)) await page.advance(`${Math.floor((due - time) / 1000)}ms`)
    for (let step = 0; step < 12; step += 1) await page.advance('4ms')
  }
  expect(page.pods({ node: '' })).toHaveLength(3)
  expect([...seen]).toEqual(['default/web'])
})

it('still calls an update stuck after the worker of its new pod dies', async () => {
  const page = await openApp(1)
  await page.apply(web(3, 'ngnix:1.28'))
  await page.advance('30s')
  const pod = page.session.cluster.pods.all().find((one) => /ngnix/.test(JSON.stringify(one.spec)))
  await page.click('visitors-toggle')
  await power(page, 'powerOff', pod!.spec.nodeName!)
  await page.advance('80s')
  expect(page.text('deployment')).toContain('update stuck')
  expect(page.text('result')).toMatch(/visits failed.*stuck in its update/)
})
