import { expect, it } from 'vitest'
import { cubeOf, MARK_LOOKS, STATE_LOOKS } from './looks'
import { CUBE_SIGNS } from './pod-cube'

it('gives each state and mark its own word, so that none differs only by color', () => {
  const words = Object.values({ ...STATE_LOOKS, ...MARK_LOOKS }).map(({ word }) => word)
  expect(new Set(words).size).toBe(words.length)
})

it('gives each cube that is not solid its own sign', () => {
  const signs = Object.values(CUBE_SIGNS)
  expect(new Set(signs).size).toBe(signs.length)
})

it('keeps the solid cube for a lost pod that still runs, and not for one whose machine is off', () => {
  expect(cubeOf({ state: 'unknown', stillRuns: true })).toBe('ready')
  expect(cubeOf({ state: 'off' })).toBe('lost')
})

it('draws an old pod paler only while it is ready, so that its failure still shows', () => {
  expect(cubeOf({ state: 'ready' }, true)).toBe('old')
  expect(cubeOf({ state: 'backing-off' }, true)).toBe('failing')
})
