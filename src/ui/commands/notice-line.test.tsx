// @vitest-environment jsdom
import { act } from 'react'
import { createRoot } from 'react-dom/client'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { lab } from '../kinds/machine/lab-fixture'
import { SessionProvider } from '../session/session'
import { sessionFixture } from '../session/session-fixture'
import { useUi } from '../session/ui-state'
import { NoticeLine } from './notice-line'
import { useUndoHistory } from './undo-history'

beforeEach(() => {
  vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true)
  vi.useFakeTimers()
})
afterEach(() => vi.useRealTimers())

const { session } = sessionFixture(lab([]))

it('hides a notice after a fixed time, even if another component takes over showing it', async () => {
  const show = async () => {
    const container = document.createElement('div')
    const line = createRoot(container)
    const shown = (
      <SessionProvider value={session}>
        <NoticeLine />
      </SessionProvider>
    )
    await act(async () => line.render(shown))
    return { text: () => container.textContent, hide: () => act(async () => line.unmount()) }
  }
  useUi.getState().notify('Powered on worker-3.')
  const notice = useUi.getState().notice!.id
  useUndoHistory.setState({ actions: [{ notice, undoes: 'power it off', undo: async () => {} }] })
  const page = await show()
  expect(page.text()).toBe('Powered on worker-3.Undo')
  await page.hide()
  await act(async () => vi.advanceTimersByTime(19_000))
  const presenter = await show()
  expect(presenter.text()).toBe('Powered on worker-3.Undo')
  await act(async () => vi.advanceTimersByTime(2000))
  expect(presenter.text()).toBe('')
  await presenter.hide()
  expect((await show()).text()).toBe('')
})
