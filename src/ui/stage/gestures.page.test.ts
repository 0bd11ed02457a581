import { expect, it } from 'vitest'
import type { LabState } from '#engine/lab/state'
import { renderPage, type TestPage } from '../../testing/page/page'
import { SECOND } from '../base/time'
import type { MutableSource } from '../session/sources/mutable-source'
import { notify } from '../session/view/ui-state'

const WEB = `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "nginx:1.27"}]}}
`
const AUTOSCALER = `---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: web}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
  minReplicas: 2
  maxReplicas: 3
`

async function deploy(manifest = WEB, masters: 1 | 3 = 1): Promise<TestPage> {
  const page = await renderPage({ spec: { masters } })
  await page.apply(manifest)
  await page.untilReady('web-', 2)
  return page
}

const wanted = (page: TestPage) => page.get('deployment').dataset.wanted
const editorText = (page: TestPage) =>
  (page.within('editor').select('textarea') as HTMLTextAreaElement).value

it('counts every press of a burst, undoes it at once, and offers to edit the manifest', async () => {
  const page = await deploy()
  const plus = page.role('button', 'Scale web to 3')
  for (let press = 0; press < 7; press += 1) await page.user.click(plus)
  for (let press = 0; press < 3; press += 1) await page.click(plus)
  await page.shows(() => expect(wanted(page)).toBe('12'))
  expect(document.activeElement).toBe(plus)
  await page.click('undo')
  expect(wanted(page)).toBe('2')
  expect(page.roles('button', /in manifest/)).toEqual([])

  await page.click(page.role('button', 'Scale web to 1'))
  await page.shows(() => page.role('button', 'Write 1 in manifest'))
  notify(page.owner, 'Opened a file.')
  await page.shows(() => expect(page.roles('button', /in manifest/)).toEqual([]))
  await page.click('more-messages')
  await page.click(await page.shows(() => page.role('button', 'Write 1 in manifest')))
  await page.shows(() => expect(editorText(page)).toBe(WEB.replace('replicas: 2', 'replicas: 1')))
})

it("doesn't offer to write the number beside a later action's result", async () => {
  const page = await deploy()
  await page.click(page.role('button', 'Scale web to 1'))
  await page.shows(() => page.role('button', 'Write 1 in manifest'))
  await page.owner.shown.engine.lab.command([
    { type: 'advance', by: '10s' },
    { type: 'typeLine', session: 'test', line: 'kubectl run other --image=nginx' },
  ])
  await page.shows(() => expect(page.roles('button', /in manifest/)).toEqual([]))
})

it("offers to write the number although the page's clock lags, as at 60×", async () => {
  const page = await deploy()
  const lab = page.owner.shown.lab as unknown as MutableSource<LabState>
  const set = lab.set.bind(lab)
  lab.set = (state) => set({ ...state, time: state.time - 5 * SECOND })
  await page.owner.shown.engine.lab.command([{ type: 'advance', by: '1m' }])
  await page.click(page.role('button', 'Scale web to 1'))
  await page.until(() => expect(page.get('narrator').textContent).toContain('web went from'))
  await page.shows(() => page.role('button', 'Write 1 in manifest'))
})

it("opens a pod's close-up by its magnifier, which Tab reaches", async () => {
  const page = await deploy()
  await page.press('{Shift}', page.pods()[0]!)
  await page.press('{Tab}')
  expect(document.activeElement).toBe(page.within('graph').role('button', 'Open close-up'))
  await page.press('{Enter}')
  await page.shows(() => expect(page.has('close-up')).toBe(true))
})

it('says why scaling fails without quorum, and keeps the number', async () => {
  const page = await deploy(WEB, 3)
  for (const id of ['master-1', 'master-2'])
    await page.click(page.role('button', `Power off ${id}`))
  await page.advance('20s')
  await page.click(page.role('button', 'Scale web to 3'))
  await page.until(() => expect(page.text('notice')).toMatch(/^That failed.*no quorum/))
  expect(wanted(page)).toBe('2')
})

it("changes an autoscaler's bounds instead of the replicas", async () => {
  const page = await deploy(WEB + AUTOSCALER)
  await page.click('deployment')
  expect(
    page.roles('button', /^Scale web/).filter((one) => page.get('graph').contains(one)),
  ).toEqual([])
  const raiseMin = await page.shows(() => page.role('button', 'Set minReplicas of web to 3'))
  await page.user.tripleClick(raiseMin)
  await page.wait()
  await page.click(page.role('button', 'Set maxReplicas of web to 4'))
  await page.until(() => expect(wanted(page)).toBe('3'))
  const { spec } = page.session.cluster.horizontalPodAutoscalers.get('default/web')!
  expect(spec).toMatchObject({ minReplicas: 3, maxReplicas: 4 })
})

it('deletes a pod with × or the Delete key, but not within a text', async () => {
  const page = await deploy()
  const [first, second] = page.pods() as [HTMLElement, HTMLElement]
  await page.click(first)
  await page.press('{Backspace}')
  await page.press('kind: Pd{Backspace}{Delete}od{Enter}- +')
  await page.advance('1s')
  expect(first.dataset.state).toBe('ready')

  await page.click(first)
  await page.press('{Delete}')
  expect(page.text('narrator')).toContain(`…${first.dataset.name!.slice(-5)}`)
  page.get('go-back-before')
  await page.click(second)
  await page.click(page.role('button', `Delete pod ${second.dataset.name}`))
  await page.advance('1m')
  expect([first.isConnected, second.isConnected]).toEqual([false, false])
})

it('adds a worker in one press, which Undo removes', async () => {
  const page = await renderPage({ spec: { masters: 1 } })
  await page.click(page.role('button', 'Add worker'))
  await page.shows(() => page.machine('worker-4'))
  await page.click('undo')
  await page.shows(() => expect(page.all('machine', { name: 'worker-4' })).toEqual([]))
})
