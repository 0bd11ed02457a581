import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import type { LabState } from '../../lab/state'
import { firstLook } from './first-look'
import type { LabStore } from './lab-store'

beforeEach(() => {
  vi.useFakeTimers()
})
afterEach(() => {
  vi.useRealTimers()
})

function cluster() {
  let activity: LabState['activity'] = 'booting'
  const listeners = new Set<() => void>()
  const lab: LabStore = {
    get: () => ({ activity }) as LabState,
    version: 0,
    subscribe: (listener) => {
      listeners.add(listener)
      return () => listeners.delete(listener)
    },
    close: () => {},
  }
  const change = (next: LabState['activity']) => {
    activity = next
    for (const listener of listeners) listener()
  }
  const looked = vi.fn()
  firstLook(lab).then(looked)
  return { change, looked }
}

it('resolves as soon as the cluster has booted', async () => {
  const { change, looked } = cluster()
  await vi.advanceTimersByTimeAsync(500)
  expect(looked).not.toHaveBeenCalled()
  change('playing')
  await vi.advanceTimersByTimeAsync(0)
  expect(looked).toHaveBeenCalledOnce()
})

it('resolves after a second if the cluster is still booting', async () => {
  const { looked } = cluster()
  await vi.advanceTimersByTimeAsync(1000)
  expect(looked).toHaveBeenCalledOnce()
})
