// An example plays in front of the user's page, and leaves all of it as it was.
import { expect, it, vi } from 'vitest'
import { examples, loadExample } from '#teaching/lessons/examples/catalog'
import { StudentClient } from '#teaching/live-class/student-client'
import { web } from '../../../testing/page/manifests'
import { renderPage, type TestPage } from '../../../testing/page/page'
import { exampleActions } from '../../editor/editor-actions'
import { openInEditor } from '../../editor/editor-commands'
import { openLesson } from '../../lessons/opening'
import { loadBuiltInLesson } from '../../lessons/sources'
import { flushRun } from '../../session/runs/persist-run'
import { allRuns } from '../../session/runs/storage'
import { EXAMPLES_HIDDEN, frontLessonOf } from '../../session/teaching/open-example'
import { lessonStore } from '../../session/teaching/open-lesson'
import { hidesExplanations, spoilersOf } from '../../session/teaching/spoilers'
import { openDestination } from '../class/destination'
import { syncPredictions } from '../class/prediction-vote'

const spec = { masters: 1, workers: 2 }
const tenIds = examples.slice(2, 12).map(({ id }) => id)

const untilShown = (page: TestPage, id: string, slide: string) =>
  page.shows(() => page.get('example-panel', { example: `example:${id}`, slide }))

/** All that the user's own page has, and that the browser stores of it. */
async function ownStateOf(page: TestPage) {
  await flushRun(page.owner)
  await page.wait(3000)
  const { time, speed } = page.session.lab.get()!
  const { open } = lessonStore(page.owner).getState()
  return {
    clock: [time, speed],
    tabs: page.owner.editor.files().map(({ name, text }) => [name, text]),
    lesson: [open?.source.id, open?.status.step],
    runs: (await allRuns()).map(({ id }) => id),
    storedKeys: Object.keys(localStorage).sort(),
    progress: JSON.parse(localStorage.getItem('kubarium.lessons') ?? '{}'),
  }
}

it('answers with three presses, and goes back with the fourth', async () => {
  const page = await renderPage({ spec })
  await page.apply(web(2, 'nginx:1.27'))
  await page.advance('20s')
  const before = await ownStateOf(page)
  await page.click('examples')
  await page.click(await page.shows(() => page.get('example', { example: 'pod' })))
  await page.click('play-example')
  await untilShown(page, 'pod', 'intro')
  await page.press('{PageDown}{PageDown}{PageDown}')
  await untilShown(page, 'pod', 'answer')
  expect(page.text('example-outcome')).toContain('Only the pod of web')
  expect(page.pods()).toHaveLength(1)
  await page.press('{PageDown}')
  expect(page.has('example-panel')).toBe(false)
  expect(page.readyPods('web-')).toHaveLength(2)
  expect(await ownStateOf(page)).toEqual(before)
})

it('hides explanations while its prediction can still change', async () => {
  const page = await renderPage({ spec, hash: '#example=pod' })
  const isHiding = () => hidesExplanations(spoilersOf(frontLessonOf(page.owner)!.session.page))
  await untilShown(page, 'pod', 'intro')
  await page.press('{PageDown}')
  await untilShown(page, 'pod', 'task')
  await page.click(page.within(page.all('example-choice')[0]!).select('button'))
  expect([frontLessonOf(page.owner)?.answer, isHiding()]).toEqual([0, true])
  await page.press('{PageDown}{PageDown}')
  await untilShown(page, 'pod', 'answer')
  expect(isHiding()).toBe(false)
})

it('heads its first step differently from its introduction', async () => {
  const page = await renderPage({ spec, hash: '#example=scale' })
  const heading = () => page.within('example-panel').select('h2').textContent
  await untilShown(page, 'scale', 'intro')
  expect(page.text('example-panel')).toContain('Introduction')
  const title = heading()
  await page.click('example-next')
  expect(page.text('example-panel')).toContain('Step 1 of 2')
  expect(heading()).not.toBe(title)
})

it('copies its link and its embed code', async () => {
  const page = await renderPage({ spec, hash: '#example=pod' })
  await untilShown(page, 'pod', 'intro')
  const writeText = vi.spyOn(navigator.clipboard, 'writeText')
  await page.click(page.role('button', 'Copy link to this example'))
  expect(writeText).toHaveBeenLastCalledWith(`${location.origin}/#example=pod`)
  await page.click(page.role('button', 'Copy embed code'))
  expect(writeText.mock.lastCall?.[0]).toMatch(/^<iframe src="[^"]*player\.html#example=pod"/)
})

it("stops the user's running clock meanwhile, and runs it again afterwards", async () => {
  const page = await renderPage({ spec, hash: '#example=pod' })
  await untilShown(page, 'pod', 'intro')
  await page.command({ type: 'speed', speed: 10 })
  const timeNow = async () => (await page.session.engine.lab.state()).time
  const time = await timeNow()
  await page.wait(3000)
  expect(await timeNow()).toBe(time)
  await page.click('leave-example')
  await page.wait(3000)
  expect(page.session.lab.get()?.speed).toBe(10)
  expect(await timeNow()).toBeGreaterThan(time)
})

it('returns to a lesson after ten examples of a class, and after a reload @nightly', async () => {
  const page = await renderPage({ spec })
  void openLesson(page.owner, (await loadBuiltInLesson('desired-state'))!)
  await page.shows(() => expect(lessonStore(page.owner).getState().open).toBeDefined())
  const before = await ownStateOf(page)
  for (const id of tenIds) {
    void openDestination(page.owner, JSON.stringify({ example: await loadExample(id) }))
    await untilShown(page, id, 'task')
    await page.press('{PageDown}')
  }
  await page.reload()
  await untilShown(page, tenIds.at(-1)!, 'intro')
  await page.click('leave-example')
  await page.shows(() => page.get('lesson'))
  expect(await ownStateOf(page)).toEqual(before)
})

it("CL21 takes a student's vote as the example's prediction, and marks no other choice", async () => {
  const page = await renderPage({ spec })
  const membership = { code: 'c', key: 'k', name: 'Ada' }
  const client = new StudentClient({ openSocket: () => expect.fail(), membership, save() {} })
  syncPredictions(page.owner, client)
  void openDestination(page.owner, JSON.stringify({ example: await loadExample('pod') }))
  await untilShown(page, 'pod', 'task')
  const poll = { id: 'p', step: 'example:pod 0', question: '?', choices: [], isSecondRound: false }
  client.store.setState({ board: { poll } })
  client.vote(1)
  const answer = () => frontLessonOf(page.owner)?.answer
  await page.shows(() => expect(answer()).toBe(1))

  client.store.setState({ board: { poll: { ...poll, isClosed: true } } })
  await page.click(page.within(page.all('example-choice')[0]!).select('button'))
  expect(answer()).toBe(1)

  // The teacher plays the example again, while the student has stayed in it.
  client.store.setState({ board: { poll: { ...poll, id: 'again' } } })
  await page.wait()
  expect([answer(), client.store.getState().membership.vote?.poll]).toEqual([undefined, 'p'])
})

it("applies the user's edit of its file, and retries a stuck step without it", async () => {
  const page = await renderPage({ spec, hash: '#example=no-command' })
  const session = () => frontLessonOf(page.owner)!.session
  const apps = () =>
    session()
      .cluster.pods.all()
      .map(({ metadata }) => metadata.labels?.app)
  const appFile = () =>
    session()
      .page.editor.files()
      .find(({ name }) => name === 'app.yaml')!
  await untilShown(page, 'no-command', 'intro')
  await page.click('example-next')
  await page.click('example-edit')
  await page.write(appFile().text.replaceAll('lost', 'mine'))
  await page.click('example-next')
  await page.shows(() => expect(apps()).toContain('mine'))
  expect(page.text('narrator')).toContain('This step uses your edit of app.yaml')

  await page.click('example-next')
  await page.shows(() => page.get('example-panel', { stuck: 'true' }))
  await page.click('example-next')
  await untilShown(page, 'no-command', 'task')
  expect(appFile().text).toContain('name: lost')
  await page.click('example-next')
  await page.shows(() => expect(apps()).toContain('lost'))
})

it('offers no example during a challenge, and plays only one that the teacher sends', async () => {
  const page = await renderPage({ spec })
  void openLesson(page.owner, (await loadBuiltInLesson('healthy-pods-no-site'))!)
  await page.shows(() => page.get('lesson'))
  expect(await exampleActions(page.session)).toEqual([])
  await page.click('examples')
  await page.shows(() => expect(page.text('gallery')).toContain(EXAMPLES_HIDDEN))
  expect(page.has('example')).toBe(false)
  await page.press('{Enter}{Shift>}{Enter}{/Shift}{Escape}')
  location.hash = '#example=pod'
  await page.shows(() => expect(page.text('notice')).toContain(EXAMPLES_HIDDEN))
  expect(page.has('example-panel')).toBe(false)

  void openDestination(page.owner, JSON.stringify({ example: await loadExample('pod') }))
  await untilShown(page, 'pod', 'task')
})

it('starts the visitors of a stored tab whose example has another hint now', async () => {
  const page = await renderPage({ spec })
  const canary = examples.find(({ id }) => id === 'canary')!
  const hint = 'Compare the requests that the pods get. About one in five goes to the canary.'
  openInEditor(page.owner, 'canary.yaml', canary.yaml, hint)
  await page.wait()
  expect(page.text('example-hint')).toContain(hint)
  await page.click('apply')
  await page.until(() => expect(page.session.lab.get()?.traffic?.[0]?.perSecond).toBe(10))
})

it('SW10 keeps an edit through a step, a reload, another example and the way back', async () => {
  const page = await renderPage({ spec, hash: '#example=scale' })
  const stored = () => JSON.stringify({ ...localStorage })
  await untilShown(page, 'scale', 'intro')
  await page.click('example-edit')
  await page.write('# first\n')
  expect(page.text('narrator')).toContain('app.yaml is kept as a closed tab')
  await page.click('example-next')
  await page.click('example-next')
  await page.shows(() => page.get('tab', { name: 'my-app.yaml' }))
  await page.write('# second\n')
  await page.reload()
  await untilShown(page, 'scale', 'intro')
  await page.click('example-edit')
  await page.write('# third\n')
  void openDestination(page.owner, JSON.stringify({ example: await loadExample('pod') }))
  await untilShown(page, 'pod', 'task')
  await page.click('leave-example')
  for (const text of ['# first', '# second', '# third']) expect(stored()).toContain(text)

  await page.choose('tab-menu', 'closed-tabs')
  await page.click(await page.shows(() => page.role('button', 'Reopen my-app.yaml')))
  expect(page.owner.editor.files().at(-1)).toMatchObject({ name: 'my-app.yaml', text: '# first\n' })
  await page.choose('tab-menu', 'closed-tabs')
  await page.click(page.role('button', 'Delete all…'))
  await page.click(page.role('button', 'Delete 2 tabs'))
  expect(stored()).not.toMatch(/# second|# third/)
})
