// The stage outlines what kubectl printed, and draws its open streams.

import { expect, it } from 'vitest'
import exam from '../../teaching/lessons/exam/testdata/sample.md?raw'
import { renderPage, type TestPage } from '../../testing/page/page'
import { openLesson } from '../lessons/opening'
import { ownLesson } from '../lessons/sources'
import { pointedAtStore } from '../session/view/pointed-at'

async function type(page: TestPage, line: string): Promise<void> {
  if (!page.has('terminal-screen')) await page.click('terminal-toggle')
  await page.until(() => expect(page.text('terminal-screen')).toMatch(/[$#]/))
  page.within('terminal-screen').select('textarea').focus()
  await page.user.paste(`${line}\n`)
  await page.advance('1s')
}

const listed = () =>
  [...document.querySelectorAll<HTMLElement>('[data-listed]')].map((one) => one.dataset.subject)

it('outlines what was printed until the next command, and draws an open exec', async () => {
  const page = await renderPage({ spec: { masters: 1, workers: 2 } })
  const line = `kubectl create ns dev; sleep 1
    for name in a b; do kubectl -n dev run $name --image=nginx; done`
  await page.command({ type: 'typeLine', session: 'test', line })
  await page.advance('20s')

  await type(page, 'kubectl -n dev get pods -l run=a')
  expect(listed()).toEqual(['pod:dev/a'])
  await type(page, 'kubectl get node worker-2')
  expect(listed()).toEqual(['machine:worker-2'])
  await page.wait(10_000)
  expect(listed()).toEqual([])

  await type(page, 'kubectl get pods')
  expect(page.text('kubectl-miss')).toContain('kubectl looked only in the namespace default.')
  expect(document.body.textContent).toContain('dev has pods. Try -n dev.')
  await type(page, 'kubectl -n dev get pods -l run=c')
  expect(page.has('kubectl-miss')).toBe(false)

  await type(page, 'kubectl -n dev exec -it b -- sh')
  await page.shows(() => page.get('forward-wire', { pod: 'dev/b', command: 'exec' }))
  page.role('tab', 'b · exec')
  await type(page, 'exit')
  expect(page.has('forward-wire')).toBe(false)
  page.role('tab', 'Your computer')

  await page.click(page.select('[data-arrangement="app"]'))
  await page.shows(() => page.get('pod', { name: 'b' }))
  await type(page, 'kubectl -n dev describe pod b')
  expect(new Set(listed())).toEqual(new Set(['pod:dev/b']))
})

async function expectNothingShown(page: TestPage): Promise<void> {
  await type(page, 'kubectl get pods,nodes -A; kubectl -n kube-system logs -f ds/kube-proxy')
  const { listed: reported, streams } = pointedAtStore(page.session).getState()
  expect([reported.size, Object.values(streams).flat().length]).not.toContain(0)
  expect(listed()).toEqual([])
  expect(page.roles('tab', /· logs/)).toEqual([])
}

it('points at nothing in a challenge', async () => {
  const page = await renderPage({ hash: '#lesson=down-after-release' })
  await page.shows(() => page.role('button', /Hint/))
  await expectNothingShown(page)
})

it('points at nothing in an exam', async () => {
  const page = await renderPage({ spec: { masters: 1, workers: 1 } })
  void openLesson(page.owner, ownLesson(exam))
  await page.click(await page.shows(() => page.role('button', 'Start exam')))
  await page.shows(() => page.get('terminal-screen'))
  await expectNothingShown(page)
})
