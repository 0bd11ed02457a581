import { beforeEach, describe, expect, it, vi } from 'vitest'
import { BatchedNotifier } from './batched-notifier'

/** A fake clock: with the real one, any work could exceed a time slice on a busy machine. */
let now = 0
beforeEach(() => {
  vi.spyOn(performance, 'now').mockImplementation(() => now)
  return () => vi.restoreAllMocks()
})

/** Simulates work that takes longer than one time slice. */
function burn(): void {
  now += 10
}

describe('BatchedNotifier', () => {
  it('yields after a slow listener, then notifies the rest in order and once each', async () => {
    const later: (() => void)[] = []
    const telling = new BatchedNotifier((action) => {
      later.push(action)
      return () => later.splice(later.indexOf(action), 1)
    })
    const told: string[] = []
    const a = () => told.push('a')
    const b = () => {
      told.push('b')
      burn()
    }
    const c = () => told.push('c')
    telling.tell([a, b, c])
    await Promise.resolve()
    expect(told).toEqual(['a', 'b'])
    telling.tell([c, a])
    expect(told).toEqual(['a', 'b'])
    later.shift()?.()
    await Promise.resolve()
    expect(told).toEqual(['a', 'b', 'c', 'a'])
    expect(later).toEqual([])

    telling.tell([b, c])
    await Promise.resolve()
    telling.close()
    expect(later).toEqual([])
  })

  it('notifies the remaining listeners after one throws', async () => {
    const telling = new BatchedNotifier(() => () => {})
    const told: string[] = []
    const fails = () => {
      throw new Error('no')
    }
    expect(() => telling.tell([fails, () => told.push('a')])).toThrow('no')
    await Promise.resolve()
    telling.tell([() => told.push('b')])
    await Promise.resolve()
    expect(told).toEqual(['a', 'b'])
  })
})
