// @vitest-environment jsdom
import { act } from 'react'
import { createRoot } from 'react-dom/client'
import { expect, it, vi } from 'vitest'
import { Amount } from './fields'

it('selects the initial number on focus, so that typing replaces it', async () => {
  vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true)
  const box = document.body.appendChild(document.createElement('div'))
  const field = <Amount label="Replicas" value={35} min={0} max={99} onChange={() => undefined} />
  await act(async () => createRoot(box).render(field))
  const input = box.querySelector('input')!
  input.setSelectionRange(2, 2)
  await act(async () => input.focus())
  expect([input.selectionStart, input.selectionEnd]).toEqual([0, 2])
})
