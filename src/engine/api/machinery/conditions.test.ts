import { expect, it } from 'vitest'
import { findCondition, isReady } from './conditions'

const pressure = { type: 'DiskPressure', status: 'True' }
const withReady = (status: string) => ({
  status: { conditions: [pressure, { type: 'Ready', status }] },
})

it.each([
  ['Ready is True', withReady('True'), true],
  ['Ready is False', withReady('False'), false],
  ['Ready is Unknown', withReady('Unknown'), false],
  ['only another condition is True', { status: { conditions: [pressure] } }, false],
  ['there are no conditions', { status: {} }, false],
  ['there is no status', {}, false],
  ['there is no object', undefined, false],
])('isReady when %s', (_name, object, expected) => {
  expect(isReady(object)).toBe(expected)
})

it.each([
  ['DiskPressure', pressure],
  ['MemoryPressure', undefined],
])('finds the condition %s by its type', (type, expected) => {
  expect(findCondition(withReady('True'), type)).toBe(expected)
})
