import { afterEach, expect, it, vi } from 'vitest'
import { reportOutage } from '#page-loader/outage'
import { web } from '../../testing/page/manifests'
import { renderPage, type TestPage } from '../../testing/page/page'
import { textOf } from '../../testing/page/queries'
import { tabsStore } from '../editor/tabs/tabs'
import { workshopStore } from '../session/teaching/open-workshop'
import { setExercise } from '../session/teaching/spoilers'
import { announcementsStore } from '../session/view/announce'

const spec = { masters: 1, workers: 2 }
const lackingSecret =
  '{apiVersion: v1, kind: Pod, metadata: {name: a}, spec: {containers: [{name: a, image: nginx, envFrom: [{secretRef: {name: key}}]}]}}'

afterEach(() => {
  reportOutage('test', undefined)
  vi.restoreAllMocks()
})

/** The test ids of all messages: first the one that is shown, then those behind the count. */
async function messages(page: TestPage): Promise<readonly (string | undefined)[]> {
  const hasList = page.has('more-messages')
  if (hasList) await page.click('more-messages')
  const texts = page
    .get('narrator')
    .querySelectorAll<HTMLElement>(':not(.message-problem) > span[data-tone]')
  if (hasList) await page.press('{Escape}')
  expect(page.has('message-list')).toBe(false)
  return [...texts].map(({ dataset }) => dataset.testid)
}

/** Returns a function that counts how often screen readers were given a text. */
function listen({ owner }: TestPage): (text: string) => number {
  const heard: string[] = []
  announcementsStore(owner).subscribe((all) => heard.push(all.at(-1)!.text))
  return (text) => heard.filter((sentence) => sentence.includes(text)).length
}

it('shows the most urgent message, lists the others, and announces each once', async () => {
  const page = await renderPage({ spec })
  const timesHeard = listen(page)
  await page.click(page.role('button', 'Power off worker-2'))
  expect(page.text('action-progress')).toMatch(/^worker-2 is off, but its Node is still Ready/)
  await page.advance('1m')
  expect(await messages(page)).toEqual(['result'])

  await page.apply(lackingSecret)
  await page.until(() => page.get('remedies'))
  await page.apply(web(-1, 'nginx:1.27'))
  await page.shows(() => page.get('apply-failure'))
  const setItem = vi.spyOn(Storage.prototype, 'setItem').mockImplementation(() => {
    throw new DOMException('full', 'QuotaExceededError')
  })
  await page.advance('5s')
  await page.wait(5000)
  reportOutage('test', 'network')
  await page.wait()
  const all = ['outage', 'apply-failure', 'keeping-warning', 'result', 'remedies']
  expect((await messages(page)).slice(0, 5)).toEqual(all)

  reportOutage('test', undefined)
  setItem.mockRestore()
  await page.advance('5s')
  expect((await messages(page)).slice(0, 2)).toEqual(['apply-failure', 'result'])
  const texts = ['worker-2 is off.', 'Waiting for the network', 'Apply failed', "can't store"]
  expect(texts.map(timesHeard)).toEqual([1, 1, 1, 1])
})

it('lists a lost quorum behind an outage and an unsaved tab, whose warning can be hidden', async () => {
  const page = await renderPage({ spec: { masters: 3, workers: 1 } })
  await page.command({ type: 'powerOff', machine: 'master-1' })
  await page.command({ type: 'powerOff', machine: 'master-2' })
  await page.advance('1m')
  await page.wait(8000)
  // The page's attempts to store it again fail too.
  tabsStore(page.owner).setState(({ active }) => ({ unpersisted: [active], persist() {} }))
  reportOutage('test', 'network')
  await page.wait()
  expect((await messages(page)).slice(0, 3)).toEqual(['outage', 'unsaved-tabs', 'result'])

  reportOutage('test', undefined)
  await page.wait()
  await page.click(page.role('button', /^Hide: A tab won't survive/))
  expect(page.text('result')).toContain('quorum')
})

it('announces a result once, and no count on the way', async () => {
  const page = await renderPage({ spec })
  const timesHeard = listen(page)
  await page.apply(web(6, 'nginx:1.27'))
  await page.until(() => page.get('result'), { every: '300ms' })
  await page.click(page.role('button', 'Power off worker-2'))
  await page.until(() => page.get('result'), { every: '40s', within: '8m' })
  await page.advance('1m')
  const texts = ['has 6 pods ready', 'of 6 pods ready', 'will be replaced', 'replaced after']
  expect(texts.map(timesHeard)).toEqual([1, 0, 1, 1])
})

it("leads from a result to its cause's line", async () => {
  const page = await renderPage({ spec })
  await page.apply(web(1, 'ngnix:1.27'))
  await page.click(await page.until(() => page.role('button', 'Show the line')))
  const { value, selectionStart } = document.activeElement as HTMLTextAreaElement
  expect(value.slice(selectionStart)).toMatch(/^.{0,8}ngnix/)
})

it('reports an Apply that changes nothing, and a result after one that failed', async () => {
  const page = await renderPage({ spec })
  await page.apply(web(1, 'nginx:1.27'))
  await page.advance('10s')
  await page.click('apply')
  expect(page.text('narrator')).toMatch(/^web has 1 pod ready.*Nothing changed/)
  await page.apply(web(-1, 'nginx:1.27'))
  await page.advance('5s')
  await page.wait(8000)
  expect(page.has('apply-failure')).toBe(true)
  const line = 'kubectl -n kube-system scale deploy coredns --replicas=0'
  await page.command({ type: 'typeLine', session: 'test', line })
  await page.until(() => expect(page.text('result')).toContain('DNS has no pods'))
})

it("neither shows nor announces a result while a lesson's question is open", async () => {
  const page = await renderPage({ hash: '#lesson=first-manifest&step=2', windowWidth: 1366 })
  await page.shows(() => expect(page.get('lesson').dataset.phase).toBe('question'))
  const timesHeard = listen(page)
  await page.command({ type: 'typeLine', session: 'test', line: 'kubectl run a --image=nginx' })
  await page.advance('10s')
  expect([await messages(page), timesHeard('is ready')]).toEqual([['status'], 0])
  await page.click(page.all('lesson-choice')[0]!)
  expect(page.text('result')).toBe('Pod a is ready.')
})

it("gives a workshop's setup no result", async () => {
  const page = await renderPage({ spec })
  await page.apply(web(1, 'nginx:1.27'))
  await page.until(() => page.get('result'))
  const progress = { preparedAt: { setup: page.session.lab.get()!.time } } as never
  workshopStore(page.owner.run).setState({ progress })
  await page.wait()
  expect(page.has('result')).toBe(false)
  await page.apply(web(2, 'nginx:1.27'))
  await page.until(() => expect(page.text('result')).toMatch(/^web went/))
})

it('keeps Undo until the next action, even one that is typed', async () => {
  const page = await renderPage({ spec })
  await page.click(page.role('button', 'Power off worker-2'))
  await page.advance('2m')
  await page.wait(60_000)
  expect(page.get('undo').ariaLabel).toContain('worker-2')
  await page.command({ type: 'typeLine', session: 'test', line: 'kubectl run a --image=nginx' })
  await page.advance('2s')
  expect(page.has('undo')).toBe(false)
})

it('names a broken Service beside good news, and keeps its cause from an exercise', async () => {
  const page = await renderPage({ spec })
  const line = 'kubectl create service clusterip lost --tcp=80'
  await page.command({ type: 'typeLine', session: 'test', line })
  await page.advance('30s')
  await page.apply(web(1, 'nginx:1.27'))
  await page.advance('30s')
  expect(page.text('result')).toMatch(/^web has 1 pod ready/)
  expect(page.text('result-problem')).toMatch(/^Service lost has no pods/)
  expect(page.get('result').dataset.tone).toBe('warn')

  setExercise(page.owner, 0)
  await page.wait()
  expect(page.text('narrator')).not.toMatch(/No pod|stuck|Running|healthy/)
})

it("highlights an action's subjects on a click in presenter mode", async () => {
  const page = await renderPage({ spec })
  await page.click(page.role('button', 'Power off worker-2'))
  await page.click('presenter-toggle')
  const rule = () => page.get('narrator').querySelector('style')?.textContent
  await page.click('action-progress')
  expect(rule()).toContain('worker-2')
  await page.click('action-progress')
  expect(rule()).toBeUndefined()
})

it("colors a workload's name but not the same noun, and outlines what is pointed at", async () => {
  const page = await renderPage({ spec })
  const line = 'kubectl create deployment machine --image=nginx --replicas=2'
  await page.command({ type: 'typeLine', session: 'test', line })
  await page.advance('20s')
  await page.click(page.role('button', 'Power off worker-2'))
  await page.advance('1m')
  await page.wait(10_000)
  const narrator = page.get('narrator')
  expect(textOf(narrator)).toMatch(/In machine, .* the machine returns/)
  const [name, ...others] = narrator.querySelectorAll('.message-name[data-hue]')
  expect(others).toEqual([])
  name!.dispatchEvent(new PointerEvent('pointerover', { bubbles: true }))
  await page.wait()
  expect(narrator.querySelector('style')?.textContent).toContain('deployment')
})

it('has no label on two buttons after a power cut, with Explain open on a new pod', async () => {
  const page = await renderPage({ spec })
  await page.apply(web(2, 'nginx:1.27'))
  await page.settle()
  const old = page.pods().map(({ dataset }) => dataset.name)
  await page.click(page.role('button', 'Power off worker-2'))
  await page.advance('7m')
  await page.click(page.pods().find(({ dataset }) => !old.includes(dataset.name))!)
  await page.click(page.role('button', 'Explain this pod'))
  await page.shows(() => expect(page.text('follow')).toContain('cut the power'))
  const labels = [...page.roles('button'), ...page.roles('tab')].map(
    (button) => button.ariaLabel ?? textOf(button),
  )
  expect(labels.filter((label, index) => labels.indexOf(label) < index)).toEqual([])
})

it('closes with Escape what opened last', async () => {
  const page = await renderPage({ spec })
  await page.click(page.role('button', 'Power off worker-2'))
  await page.press('e')
  await page.click('explain')
  await page.click(page.machine('worker-1'))
  await page.press('c')
  const layers = ['feed', 'follow', 'inspector', 'connection-test']
  for (let count = layers.length; count >= 0; count -= 1) {
    expect(layers.filter((id) => page.has(id))).toEqual(layers.slice(0, count))
    await page.press('{Escape}', page.machine('worker-1'))
  }
})
