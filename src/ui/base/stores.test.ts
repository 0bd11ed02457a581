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
  const ofSession = sessionStore(start)
  const ofPage = pageStore(start)
  const kept = savedStore<Counter>(({ count }) => ({ counted: count }), start)
  for (const store of [ofSession, ofPage, kept]) store.setState({ count: 1 })
  const bringBack = endSession()
  expect([ofSession, ofPage, kept].map((store) => store.getState().count)).toEqual([0, 1, 1])
  expect([...saved]).toEqual([['kubarium.counted', '1']])
  bringBack()
  expect(ofSession.getState().count).toBe(1)
})
