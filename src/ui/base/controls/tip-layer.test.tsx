// @vitest-environment jsdom
import { act } from 'react'
import { createRoot } from 'react-dom/client'
import { expect, it, onTestFinished, vi } from 'vitest'
import { TipLayer } from './tip-layer'

it('defines a noun after a delay, above its current title, which the browser then leaves out', async () => {
  vi.useFakeTimers()
  vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true)
  document.body.innerHTML = '<div title="Pending"></div><main></main>'
  const [element, main] = document.body.children as unknown as [HTMLElement, HTMLElement]
  const noun = { element, anchor: element, definition: 'A pod. ' }
  const root = createRoot(main)
  act(() => root.render(<TipLayer definedAt={(at) => (at === element ? noun : undefined)} />))
  onTestFinished(() => act(() => root.unmount()))
  const tipAfter = (ms: number) => {
    act(() => void vi.advanceTimersByTime(ms))
    return document.querySelector('.tip')?.textContent
  }
  const enter = (at: Element) => act(() => void at.dispatchEvent(new MouseEvent('pointerover')))

  enter(element)
  expect(tipAfter(600)).toBeUndefined()
  expect(tipAfter(200)).toBe('A pod. Pending')
  await act(async () => element.setAttribute('title', 'Running'))
  expect([tipAfter(0), element.title]).toEqual(['A pod. Running', ''])
  enter(main)
  expect([tipAfter(200), element.title]).toEqual([undefined, 'Running'])
})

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
    for (const type of types)
      act(() => void target.dispatchEvent(new MouseEvent(type, { clientX: 10, clientY })))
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
