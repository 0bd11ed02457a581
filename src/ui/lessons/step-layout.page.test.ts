import { expect, it } from 'vitest'
import { renderPage } from '../../testing/page/page'
import { shellHistoryStore } from '../commands/shell/shell-history'
import { tabsStore } from '../editor/tabs/tabs'

it("opens the step's file first, offers no wait for a command, and drops outdated errors", async () => {
  const page = await renderPage({ hash: '#lesson=first-manifest&step=2', windowWidth: 1366 })
  await page.shows(() => expect(page.get('lesson').dataset.phase).toBe('question'))
  tabsStore(page.owner).getState().open('other.yaml', 'a: 1')
  await page.click(page.all('lesson-choice')[0]!)
  expect(page.all('tab').at(-1)?.dataset.name).toBe('other.yaml')
  expect(page.get('tab', { name: 'cache.yaml' }).getAttribute('aria-selected')).toBe('true')
  expect(document.querySelector('[data-two-columns]')).not.toBeNull()

  await page.click('apply')
  await page.advance('20s')
  expect(page.has('lesson-faster')).toBe(false)

  // This step is about its error, which stays. In the next one, a typed command overcomes it.
  const pod = (env: string) => `apiVersion: v1
kind: Pod
metadata: { name: cache }
spec: { containers: [{ name: cache, image: "redis:7", env: [{ name: TZ, value: UTC }${env}] }] }
`
  const finishStep = () => page.until(() => expect(page.get('lesson').dataset.phase).toBe('done'))
  const editorText = () => document.querySelector('.editor-column')?.textContent
  await page.apply(pod(''))
  await finishStep()
  expect(editorText()).toContain('Forbidden')
  await page.click('lesson-next')
  await page.shows(() => expect(page.get('lesson').dataset.step).toBe('3'))
  await page.apply(pod(', { name: WORKERS, value: "4" }'))
  await page.until(() => expect(editorText()).toContain('Forbidden'))
  const line = 'kubectl replace --force -f new-cache.yaml'
  shellHistoryStore(page.owner).getState().add(line)
  await page.command({ type: 'typeLine', session: 'test', line })
  await finishStep()
  expect(editorText()).not.toContain('Forbidden')

  const move = 'ssh master-1 sudo mv /etc/kubernetes/manifests/kube-scheduler.yaml /tmp/'
  await page.command({ type: 'typeLine', session: 'test', line: move })
  await page.advance('1m')
  if (page.has('more-messages')) await page.click('more-messages')
  expect(page.text('narrator')).toContain("On master-1, its manifest isn't in")
})

it("keeps the task above a file that shares the lesson's column", async () => {
  const page = await renderPage({ hash: '#lesson=first-manifest' })
  const task = () => document.querySelector('[aria-label="Task"]')
  await page.shows(() => expect(page.get('lesson').dataset.phase).toBe('doing'))
  await page.click(page.get('tab', { name: 'web.yaml' }))
  expect(task()?.textContent).toContain('nginx')
  await page.click('lesson-tab')
  expect(task()).toBeNull()
})

it('leads from a file that covers the lesson back to the choices', async () => {
  const page = await renderPage({ hash: '#lesson=first-manifest&step=2' })
  await page.shows(() => expect(page.get('lesson').dataset.phase).toBe('question'))
  const isHidden = () => page.all('lesson-choice')[0]!.closest('[hidden]') !== null
  await page.click(page.all('tab')[0]!)
  expect(isHidden()).toBe(true)
  await page.click(page.role('button', 'Show choices'))
  expect(isHidden()).toBe(false)
})

it('shows the command of a gesture only once the step is done', async () => {
  const page = await renderPage({ hash: '#lesson=workers&step=5' })
  await page.shows(() => expect(page.get('lesson').dataset.phase).toBe('question'))
  await page.click(page.all('lesson-choice')[2]!)
  expect(page.text('lesson-run')).toContain('Do it for me')
  expect(page.text('lesson')).not.toMatch(/lab powerOff/)
  await page.act(page.machine('worker-1'), 'Power off')
  await page.advance('6m')
  await page.shows(() => expect(page.text('lesson-command')).toBe('lab powerOff worker-1'))
  expect(page.get('lesson-outcome').dataset.right).toBe('true')
})

it("opens a file's new version at its edit", async () => {
  const page = await renderPage({ hash: '#lesson=desired-state&step=4' })
  await page.shows(() => expect(page.get('lesson').dataset.phase).toBe('question'))
  const lines: number[] = []
  tabsStore(page.owner).subscribe(({ tabs }) =>
    lines.push(...tabs.map(({ cursor }) => cursor.line)),
  )
  await page.click(page.all('lesson-choice')[0]!)
  expect(lines).toContain(17)
})
