import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import type { LabState } from '#engine/lab/state'
import type { LabStore } from './lab-store'
import { waitForBoot } from './wait-for-boot'

beforeEach(() => {
  vi.useFakeTimers()
})
afterEach(() => {
  vi.useRealTimers()
})

function bootingCluster() {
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
  const onResolved = vi.fn()
  waitForBoot(lab).then(onResolved)
  return { change, looked: onResolved }
}

it('resolves as soon as the cluster has booted', async () => {
  const { change, looked: onResolved } = bootingCluster()
  await vi.advanceTimersByTimeAsync(500)
  expect(onResolved).not.toHaveBeenCalled()
  change('playing')
  await vi.advanceTimersByTimeAsync(0)
  expect(onResolved).toHaveBeenCalledOnce()
})

it('resolves after a second if the cluster is still booting', async () => {
  const { looked: onResolved } = bootingCluster()
  await vi.advanceTimersByTimeAsync(1000)
  expect(onResolved).toHaveBeenCalledOnce()
})
