// @vitest-environment jsdom
import { act, Suspense } from 'react'
import { createRoot } from 'react-dom/client'
import { expect, it, vi } from 'vitest'
import { ErrorBoundary } from './error-boundary'
import { lazyPart } from './lazy-part'

it('loads a component once, and once more when the user clicks Try again', async () => {
  vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true)
  vi.spyOn(console, 'error').mockReturnValue()
  let asked = 0
  const Part = lazyPart(async () => {
    asked += 1
    if (asked === 1) throw new Error('no such file')
    return { default: () => <p>here</p> }
  })
  const box = document.createElement('div')
  const page = (
    <ErrorBoundary what="The part">
      <Suspense>
        <Part />
      </Suspense>
    </ErrorBoundary>
  )
  await act(async () => createRoot(box).render(page))
  expect([asked, box.textContent]).toEqual([1, expect.stringContaining('no such file')])
  await act(async () => box.querySelector('button')?.click())
  expect([asked, box.textContent]).toEqual([2, 'here'])
})

it('renders a preloaded component without suspending', async () => {
  vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true)
  const Part = lazyPart(async () => ({ default: () => <p>here</p> }))
  await Part.preload()
  const box = document.createElement('div')
  act(() =>
    createRoot(box).render(
      <Suspense fallback="later">
        <Part />
      </Suspense>,
    ),
  )
  expect(box.textContent).toBe('here')
})
