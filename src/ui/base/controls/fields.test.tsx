// @vitest-environment jsdom
import { act } from 'react'
import { createRoot } from 'react-dom/client'
import { expect, it, vi } from 'vitest'
import { NumberInput } from './fields'

it('selects the initial number on focus, so that typing replaces it', async () => {
  vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true)
  const container = document.body.appendChild(document.createElement('div'))
  const field = (
    <NumberInput label="Replicas" value={35} min={0} max={99} onChange={() => undefined} />
  )
  await act(async () => createRoot(container).render(field))
  const input = container.querySelector('input')!
  input.setSelectionRange(2, 2)
  await act(async () => input.focus())
  expect([input.selectionStart, input.selectionEnd]).toEqual([0, 2])
})
