import { expect, it, vi } from 'vitest'
import { endSession, pageStore, savedStore, sessionStore } from './stores'

interface Counter {
  readonly count: number
}

const start = (): Counter => ({ count: 0 })

it('resets session stores, keeps page stores, and writes saved stores to localStorage', () => {
  const saved = new Map<string, string>()
  vi.stubGlobal('localStorage', {
    getItem: (key: string) => saved.get(key) ?? null,
    setItem: (key: string, value: string) => saved.set(key, value),
  })
  const sessionScoped = sessionStore(start)
  const pageScoped = pageStore(start)
  const persisted = savedStore<Counter>(({ count }) => ({ counted: count }), start)
  for (const store of [sessionScoped, pageScoped, persisted]) store.setState({ count: 1 })
  const restore = endSession()
  expect([sessionScoped, pageScoped, persisted].map((store) => store.getState().count)).toEqual([
    0, 1, 1,
  ])
  expect([...saved]).toEqual([['kubarium.counted', '1']])
  restore()
  expect(sessionScoped.getState().count).toBe(1)
})
