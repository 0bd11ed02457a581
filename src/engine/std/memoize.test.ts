import { expect, test } from 'vitest'
import { memoize, memoizedResultsMax } from './memoize'

test('shares a result until the cache is full', () => {
  const split = memoize((path) => path.split('/'))
  const first = split('a/b')
  for (let i = 1; i < memoizedResultsMax; i++) split(String(i))
  expect(split('a/b')).toBe(first)
  expect(split('c/d')).toEqual(['c', 'd'])
  expect(split('a/b')).not.toBe(first)
  expect(split('a/b')).toEqual(first)
})
