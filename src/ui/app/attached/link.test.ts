import { expect, it } from 'vitest'
import { simulatorUrlFor } from './link'

const ORIGIN = 'http://127.0.0.1:4174'

it.each([
  ['/#run=abc', '/?simulator=#run=abc'],
  ['/#lesson=abc', '/?simulator=#lesson=abc'],
  ['/?embed', '/?embed=&simulator='],
])('opens %s in the simulator', (path, expected) => {
  expect(simulatorUrlFor(ORIGIN + path)).toBe(ORIGIN + expected)
})

it.each(['/', '/#top', '/#attach=abc', '/?simulator#attach=abc'])(
  'stays attached at %s',
  (path) => {
    expect(simulatorUrlFor(ORIGIN + path)).toBeUndefined()
  },
)
