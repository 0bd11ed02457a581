import { afterEach, expect, it, vi } from 'vitest'
import { TrialPool, trialTimeoutMs } from './pool'
import type { Trial, TrialReply } from './trial'

afterEach(() => vi.useRealTimers())

function fakePool(size: number) {
  const workers: { reply?: (reply: TrialReply) => void; isClosed?: true }[] = []
  const pool = new TrialPool(() => {
    const worker: (typeof workers)[number] = {}
    workers.push(worker)
    return {
      run: () => new Promise((reply) => Object.assign(worker, { reply })),
      close: () => Object.assign(worker, { isClosed: true }),
    }
  }, size)
  const run = () => pool.run({} as Trial<'survey'>).catch(({ message }) => message)
  return { pool, workers, run }
}

const result = { refusal: 'no' }

it('uses a worker again, and replaces one that crashes or runs too long', async () => {
  vi.useFakeTimers()
  const { workers, run } = fakePool(1)
  const results = Promise.all([run(), run(), run(), run()])
  for (const reply of [{ result }, { error: 'boom' }, undefined, { result }]) {
    if (reply) workers.at(-1)?.reply?.(reply)
    await vi.advanceTimersByTimeAsync(reply ? 0 : trialTimeoutMs)
  }
  expect(await results).toEqual([
    result,
    'The simulation crashed: boom',
    expect.stringContaining('5 minutes'),
    result,
  ])
  expect(workers.map(({ isClosed }) => isClosed)).toEqual([true, true, undefined])
})

it('ends running and waiting trials when it is closed', async () => {
  const { pool, workers, run } = fakePool(2)
  const results = Promise.all([run(), run(), run()])
  pool.close()
  expect(await results).toEqual(Array(3).fill('It was cancelled.'))
  expect(workers.map(({ isClosed }) => isClosed)).toEqual([true, true])
})
