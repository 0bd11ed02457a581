// @vitest-environment jsdom
import { act, Suspense } from 'react'
import { createRoot } from 'react-dom/client'
import { expect, it, vi } from 'vitest'
import { lazyComponent } from './lazy-component'

it('renders a preloaded component without suspending', async () => {
  vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true)
  const Part = lazyComponent(async () => ({ default: () => <p>here</p> }))
  await Part.preload()
  const container = document.createElement('div')
  act(() =>
    createRoot(container).render(
      <Suspense fallback="later">
        <Part />
      </Suspense>,
    ),
  )
  expect(container.textContent).toBe('here')
})
