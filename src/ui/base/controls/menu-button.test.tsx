// @vitest-environment jsdom
import { userEvent } from '@testing-library/user-event'
import { act } from 'react'
import { createRoot } from 'react-dom/client'
import { expect, it, vi } from 'vitest'
import { MenuButton } from './menu-button'

const download = vi.hoisted(() => {
  let finish = () => {}
  const finished = new Promise<void>((resolve) => {
    finish = resolve
  })
  return { finished, finish }
})

vi.mock('./menu-list', (importOriginal) => download.finished.then(() => importOriginal()))

it('opens only the last menu that was asked for while its code was loading', async () => {
  vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true)
  vi.stubGlobal('CSS', { escape: String })
  const container = document.body.appendChild(document.createElement('div'))
  const groups = () => [[{ id: 'one', label: 'One', run() {} }]]
  const buttons = ['first', 'second'].map((name) => (
    <MenuButton key={name} label={name} testId={name} className="" groups={groups}>
      {name}
    </MenuButton>
  ))
  await act(async () => createRoot(container).render(buttons))
  const [first, second] = container.querySelectorAll('button')
  const openMenus = () =>
    [...document.querySelectorAll('[role="menu"]')].map(({ ariaLabel }) => ariaLabel)

  await act(() => userEvent.click(first!))
  await act(() => userEvent.keyboard('{Escape}'))
  expect(first!.ariaExpanded).toBe('false')

  await act(() => userEvent.click(first!))
  await act(() => userEvent.click(second!))
  download.finish()
  await act(async () => {
    await import('./menu-list')
    await vi.dynamicImportSettled()
  })
  expect(openMenus()).toEqual(['second'])
  await act(() => userEvent.keyboard('{Escape}'))
  expect(openMenus()).toEqual([])
})
