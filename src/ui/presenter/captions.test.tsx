// @vitest-environment jsdom
import { act } from 'react'
import { createRoot } from 'react-dom/client'
import { expect, it, vi } from 'vitest'
import type { LabState } from '../../lab/state'
import { lab, machine } from '../kinds/machine/lab-fixture'
import { SessionProvider } from '../session/session'
import { sessionFixture } from '../session/session-fixture'
import Captions from './captions'

const SECOND = 1_000_000
const workers = ['worker-1', 'worker-2', 'worker-3'].map((id) => machine(id))

it('clicking a caption highlights its subjects on the stage, until it is clicked again', async () => {
  vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true)
  vi.stubGlobal('CSS', { escape: (text: string) => text })
  vi.useFakeTimers()
  const { session, change: changeLab } = sessionFixture(
    lab([machine('master-1'), ...workers], { time: 0 }),
  )
  const change = (changes: Partial<LabState>) =>
    act(async () => {
      changeLab(changes)
      vi.runOnlyPendingTimers()
    })
  document.body.innerHTML = `<div class="stage-panel">${workers
    .map(({ id }) => `<i data-subject="machine:${id}"></i>`)
    .join('')}</div><div id="page"></div>`
  const page = document.getElementById('page')!
  await act(async () => {
    createRoot(page).render(
      <SessionProvider value={session}>
        <Captions />
      </SessionProvider>,
    )
  })
  await change({ time: SECOND })
  const off = workers.map((worker, index) =>
    index < 2 ? { ...worker, power: 'off' as const, since: 5 * SECOND } : worker,
  )
  await change({ time: 5 * SECOND, machines: [machine('master-1'), ...off] })
  const texts = [...page.querySelectorAll('.caption-text')].map(({ textContent }) => textContent)
  expect(texts).toEqual([
    'worker-1 and worker-2 were powered off.',
    'The cluster is ready: 1 master, 3 workers.',
  ])
  const highlighted = () =>
    [...document.querySelectorAll('[data-subject]')]
      .filter((element) => getComputedStyle(element).outlineOffset === '1px')
      .map((element) => element.getAttribute('data-subject'))
  const click = () => act(async () => page.querySelector<HTMLElement>('li button')?.click())
  expect(highlighted()).toEqual([])
  await click()
  expect(highlighted()).toEqual(['machine:worker-1', 'machine:worker-2'])
  await click()
  expect(highlighted()).toEqual([])
})
