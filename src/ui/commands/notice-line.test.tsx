// @vitest-environment jsdom
import { act } from 'react'
import { createRoot } from 'react-dom/client'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { lab } from '../kinds/machine/lab-fixture'
import { PageProvider } from '../session/owners/page-provider'
import { sessionFixture } from '../session/owners/session-fixture'
import { noticeStore, notify } from '../session/view/ui-state'
import { NoticeLine } from './notice-line'
import { undoHistoryStore } from './undo-history'

beforeEach(() => {
  vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true)
  vi.useFakeTimers()
})
afterEach(() => vi.useRealTimers())

const { page, session } = sessionFixture(lab([]))

it('hides a notice after a fixed time, even if another component takes over showing it', async () => {
  const show = async () => {
    const container = document.createElement('div')
    const line = createRoot(container)
    const shown = (
      <PageProvider page={page}>
        <NoticeLine />
      </PageProvider>
    )
    await act(async () => line.render(shown))
    return { text: () => container.textContent, hide: () => act(async () => line.unmount()) }
  }
  notify(page, 'Powered on worker-3.')
  const notice = noticeStore(page).getState().notice!.id
  undoHistoryStore(session).setState({
    actions: [{ notice, undoes: 'power it off', undo: async () => {} }],
  })
  const first = await show()
  expect(first.text()).toBe('Powered on worker-3.Undo')
  await first.hide()
  await act(async () => vi.advanceTimersByTime(19_000))
  const presenter = await show()
  expect(presenter.text()).toBe('Powered on worker-3.Undo')
  await act(async () => vi.advanceTimersByTime(2000))
  expect(presenter.text()).toBe('')
  await presenter.hide()
  expect((await show()).text()).toBe('')
})
