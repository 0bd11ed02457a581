import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { LoadSchedule, type PagePart } from './load-schedule'

const window = new EventTarget()
let controller: AbortController

beforeEach(() => {
  vi.useFakeTimers()
  vi.stubGlobal('addEventListener', window.addEventListener.bind(window))
  controller = new AbortController()
})
afterEach(() => {
  controller.abort()
  vi.unstubAllGlobals()
  vi.useRealTimers()
})

/** Each part takes a second to load. */
function scheduleOf(...parts: PagePart[]) {
  const schedule = new LoadSchedule(controller.signal)
  const started: PagePart[] = []
  for (const part of parts)
    void schedule.add(part, () => {
      started.push(part)
      return new Promise((resolve) => setTimeout(resolve, 1_000))
    })
  return { schedule, started }
}

it('loads one part at a time in its order, after the engine', async () => {
  const { schedule, started } = scheduleOf('offline', 'details', 'editor')
  await vi.advanceTimersByTimeAsync(5_000)
  expect(started).toEqual([])
  schedule.noteEngineLoaded()
  await vi.advanceTimersByTimeAsync(1_500)
  expect(started).toEqual(['editor', 'details'])
})

it('leaves an early click a third of the time that the engine took, unless an action needs the part', async () => {
  const { schedule, started } = scheduleOf('editor', 'details')
  window.dispatchEvent(new Event('click'))
  await vi.advanceTimersByTimeAsync(15_000)
  schedule.noteEngineLoaded()
  await vi.advanceTimersByTimeAsync(4_900)
  schedule.hurry('details')
  expect(started).toEqual(['details'])
  await vi.advanceTimersByTimeAsync(200)
  expect(started).toEqual(['details', 'editor'])
})

it('goes on after a part has failed', async () => {
  const { schedule, started } = scheduleOf('details')
  const failed = schedule.add('editor', () => Promise.reject(new Error('lost')))
  schedule.noteEngineLoaded()
  await expect(failed).rejects.toThrow('lost')
  await vi.advanceTimersByTimeAsync(0)
  expect(started).toEqual(['details'])
})
