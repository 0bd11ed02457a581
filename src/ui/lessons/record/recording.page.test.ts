import { expect, it, vi } from 'vitest'
import { newClusterDefaults } from '#engine/lab/spec/spec'
import { playLesson } from '../../../testing/courses/play-lesson'
import { renderPage, type TestPage } from '../../../testing/page/page'

const app = (replicas: number) => `apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: ${replicas}
  selector: {matchLabels: {app: web}}
  template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "nginx:1.27"}]}}
`

const untilBarHas = (page: TestPage, text: RegExp) =>
  page.shows(() => expect(page.text('recording-bar')).toMatch(text))

async function endStep(page: TestPage, next: number): Promise<void> {
  await page.click(page.role('button', 'End step'))
  await untilBarHas(page, new RegExp(`step ${next}.*Do what`))
}

const singlePreset = { ...newClusterDefaults, masters: 1 }

it('records three steps across a reload, and writes a lesson that the bot passes', async () => {
  const page = await renderPage({ spec: singlePreset })
  await page.choose('page-menu-toggle', 'record-lesson')
  await untilBarHas(page, /step 1.*Do what/)
  await page.apply(app(2))
  await endStep(page, 2)
  await page.act(page.readyPods('web-')[0]!, 'Delete')
  await endStep(page, 3)
  await page.reload()
  await untilBarHas(page, /step 3.*Do what/)
  await page.apply(app(3))
  await page.click(page.role('button', 'Finish…'))

  await page.shows(() =>
    expect(page.text('proposed-goals')).toContain('A pod of web has been replaced'),
  )
  await page.click(page.role('checkbox', 'A pod of web has been replaced'))
  expect(page.role('button', 'Write draft')).toHaveProperty('disabled', true)
  await page.click(page.role('checkbox', 'A pod of web has been replaced'))
  await page.click(page.role('checkbox', 'Deployment web asks for 3 replicas'))
  await page.click(page.role('button', 'Write draft'))

  expect(page.all('recording-bar')).toEqual([])
  const { value: text } = page.within('editor').select('textarea') as HTMLTextAreaElement
  expect(text.match(/^## .*/gm)).toHaveLength(3)
  expect(text).toContain('- web has 3 ready replicas')
  expect(text).not.toContain('asks for 3')
  expect(await playLesson(text)).toEqual([])
})

it('records gestures as their commands, and a burst as its last one', async () => {
  const page = await renderPage({ spec: singlePreset })
  await page.choose('page-menu-toggle', 'record-lesson')
  await untilBarHas(page, /step 1.*Do what/)
  await page.apply(app(2))
  await endStep(page, 2)
  for (const to of [3, 4, 5]) await page.click(page.role('button', `Scale web to ${to}`))
  await page.click(page.role('button', 'Add worker'))
  await page.click(page.role('button', 'Power off worker-1'))
  await page.click(page.role('button', 'Finish…'))
  await page.click(await page.shows(() => page.role('button', 'Write draft')))
  const { value: text } = page.within('editor').select('textarea') as HTMLTextAreaElement
  expect([...new Set(text.match(/^(kubectl scale|lab (add|power)).*/gm))]).toEqual([
    'kubectl scale deployment/web -n default --replicas=5',
    'lab addWorker',
    'lab powerOff worker-1 --how abrupt',
  ])
})

it('stops a slow rehearsal, and keeps the recording', async () => {
  const page = await renderPage({ spec: singlePreset })
  await page.choose('page-menu-toggle', 'record-lesson')
  await untilBarHas(page, /step 1.*Do what/)
  await page.apply(app(1))
  const close = vi.fn()
  const lab = new Proxy({}, { get: () => () => new Promise(() => {}) })
  vi.spyOn(page.owner, 'startEngine').mockReturnValueOnce({ lab, close } as never)
  await page.click(page.role('button', 'Finish…'))
  await page.click(await page.shows(() => page.role('button', 'Stop trying')))
  await untilBarHas(page, /step 1.*Do what/)
  expect(close).toHaveBeenCalled()

  await page.click(page.role('button', 'Finish…'))
  await page.shows(() => expect(page.text('proposed-goals')).toContain('Deployment web exists'))
})

it('refuses a cluster that no preset has, and can be cancelled', async () => {
  const page = await renderPage({ spec: { ...singlePreset, workers: 1 } })
  await page.choose('page-menu-toggle', 'record-lesson')
  await untilBarHas(page, /Can't record.*starts from a preset/)
  await page.click(page.role('button', 'Cancel'))
  expect(page.all('recording-bar')).toEqual([])
})
