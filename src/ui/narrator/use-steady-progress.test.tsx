// @vitest-environment jsdom
import { act } from 'react'
import { createRoot } from 'react-dom/client'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import type { ActionReport } from '#engine/lab/explanations/result'
import { useSteadyProgress } from './use-steady-progress'

beforeEach(() => {
  vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true)
  vi.useFakeTimers()
})
afterEach(() => vi.useRealTimers())

function Line({ report, isPaused }: { report: ActionReport; isPaused: boolean }) {
  return useSteadyProgress(report, isPaused)?.lead.text
}

/** Returns a function that renders a report, and returns the text that is then shown. */
function renderer() {
  const container = document.createElement('div')
  const root = createRoot(container)
  return (text: string, { isPaused = false, ...fields } = {}) => {
    const [lead, topics] = [{ text, detail: '' }, { headline: text.split(' ')[0] }]
    const report = { tone: 'busy', step: 1, lead, topics, ...fields } as ActionReport
    act(() => root.render(<Line report={report} isPaused={isPaused} />))
    return container.textContent
  }
}

it('keeps a line of progress for two seconds, but not its figures', () => {
  const show = renderer()
  show('web has 1 of 5 pods ready.')
  expect(show('web has 2 of 5 pods ready.')).toBe('web has 2 of 5 pods ready.')
  act(() => vi.advanceTimersByTime(1999))
  expect(show('The kubelets are pulling images.')).toBe('web has 2 of 5 pods ready.')
  act(() => vi.advanceTimersByTime(1))
  expect(show('The kubelets are pulling images.')).toBe('The kubelets are pulling images.')
})

it.each([{ tone: 'good' }, { problem: {} }, { step: 2 }, { isPaused: true }])(
  'replaces it at once for %o',
  (fields) => {
    const show = renderer()
    show('web has 1 of 5 pods ready.')
    expect(show('Something else.', fields)).toBe('Something else.')
  },
)
