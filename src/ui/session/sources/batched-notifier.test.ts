import { beforeEach, describe, expect, it, vi } from 'vitest'
import { BatchedNotifier } from './batched-notifier'

/** A fake clock: with the real one, any work could exceed a time slice on a busy machine. */
let now = 0
beforeEach(() => {
  vi.spyOn(performance, 'now').mockImplementation(() => now)
  return () => vi.restoreAllMocks()
})

/** Simulates work that takes longer than one time slice. */
function exceedSlice(): void {
  now += 10
}

describe('BatchedNotifier', () => {
  it('yields after a slow listener, then notifies the rest in order and once each', async () => {
    const scheduled: (() => void)[] = []
    const notifier = new BatchedNotifier((action) => {
      scheduled.push(action)
      return () => scheduled.splice(scheduled.indexOf(action), 1)
    })
    const notified: string[] = []
    const a = () => notified.push('a')
    const b = () => {
      notified.push('b')
      exceedSlice()
    }
    const c = () => notified.push('c')
    notifier.notify([a, b, c])
    await Promise.resolve()
    expect(notified).toEqual(['a', 'b'])
    notifier.notify([c, a])
    expect(notified).toEqual(['a', 'b'])
    scheduled.shift()?.()
    await Promise.resolve()
    expect(notified).toEqual(['a', 'b', 'c', 'a'])
    expect(scheduled).toEqual([])

    notifier.notify([b, c])
    await Promise.resolve()
    notifier.close()
    expect(scheduled).toEqual([])
  })

  it('notifies the remaining listeners after one throws', async () => {
    const notifier = new BatchedNotifier(() => () => {})
    const notified: string[] = []
    const fails = () => {
      throw new Error('no')
    }
    expect(() => notifier.notify([fails, () => notified.push('a')])).toThrow('no')
    await Promise.resolve()
    notifier.notify([() => notified.push('b')])
    await Promise.resolve()
    expect(notified).toEqual(['a', 'b'])
  })
})
