import { afterEach, expect, it, vi } from 'vitest'
import { createTaskLoop } from './macrotasks'

afterEach(() => {
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

it('runs each task once in a browser, whether its message is early or late', () => {
  const port = { onmessage: () => {}, postMessage: vi.fn(), close: () => {} }
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  vi.stubGlobal('setImmediate', undefined)
  vi.stubGlobal(
    'MessageChannel',
    class {
      port1 = port
      port2 = port
    },
  )
  const action = vi.fn()
  const loop = createTaskLoop(action)

  for (let count = 0; count < 3; count++) {
    loop.next()
    vi.runAllTimers()
  }
  port.onmessage()
  expect(action).toHaveBeenCalledTimes(3)
  expect(port.postMessage).toHaveBeenCalledOnce()

  loop.next()
  port.onmessage()
  expect(action).toHaveBeenCalledTimes(4)
  loop.next()
  loop.close()
  vi.runAllTimers()
  expect(action).toHaveBeenCalledTimes(4)
})
