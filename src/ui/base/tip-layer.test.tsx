// @vitest-environment jsdom
import { act } from 'react'
import { createRoot } from 'react-dom/client'
import { expect, it, onTestFinished, vi } from 'vitest'
import { TipLayer } from './tip-layer'

it('keeps a tooltip while the pointer rests on it, until it leaves or Escape is pressed', () => {
  vi.useFakeTimers()
  vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true)
  document.body.innerHTML = '<button data-tip="Adds a shell"></button><main></main>'
  const [button, main] = document.body.children
  const root = createRoot(main!)
  act(() => root.render(<TipLayer />))
  onTestFinished(() => act(() => root.unmount()))
  const tip = () => document.querySelector('.tip')
  const wait = () => act(() => void vi.advanceTimersByTime(1000))
  const move = (target: Element, clientY: number, types = ['pointerover', 'pointermove']) => {
    for (const type of types) target.dispatchEvent(new MouseEvent(type, { clientX: 10, clientY }))
    wait()
  }
  const restOnTip = () => {
    move(button!, 10)
    tip()!.getBoundingClientRect = () => new DOMRect(0, 30, 100, 20)
    move(main!, 40)
    expect(tip()?.textContent).toBe('Adds a shell')
  }

  restOnTip()
  move(main!, 80, ['pointermove'])
  expect(tip()).toBeNull()

  restOnTip()
  main!.dispatchEvent(new KeyboardEvent('keydown', { key: 'Escape' }))
  wait()
  expect(tip()).toBeNull()
})
