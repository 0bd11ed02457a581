import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { LateParts } from './late-parts'

beforeEach(() => {
  vi.useFakeTimers()
})
afterEach(() => {
  vi.useRealTimers()
})

const fail = (message: string) => expect.fail(message)

it('are loaded a moment later, or as soon as somebody needs them, and once', async () => {
  const load = vi.fn(async () => {})
  const parts = new LateParts(load, fail)
  const soon = parts.needSoon()
  await vi.advanceTimersByTimeAsync(100)
  expect(load).not.toHaveBeenCalled()
  await parts.need()
  await soon
  expect(parts.areMissing).toBe(false)
  await vi.advanceTimersByTimeAsync(10_000)
  expect(load).toHaveBeenCalledOnce()
  expect(parts.need()).toBeUndefined()
})

it('wait while nobody is there', async () => {
  const load = vi.fn(async () => {})
  const parts = new LateParts(load, fail)
  parts.hold(true)
  void parts.needSoon()
  await vi.advanceTimersByTimeAsync(10_000)
  expect(load).not.toHaveBeenCalled()
  parts.hold(false)
  await vi.advanceTimersByTimeAsync(1000)
  expect(parts.areMissing).toBe(false)
})

it('that cannot be loaded are told of, and keep nobody waiting', async () => {
  const told: string[] = []
  const load = () => Promise.reject(new Error('no network'))
  const parts = new LateParts(load, (message) => told.push(message))
  await parts.need()
  expect(told).toEqual(['a part of the engine could not be loaded: Error: no network'])
})
