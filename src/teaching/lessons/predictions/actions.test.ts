import { expect, it } from 'vitest'
import { describeDifference } from './actions'

const deleted = (...objects: string[]) =>
  objects.map((object) => ({ step: 0, verb: 'was deleted', object }))

it('ignores generated names', () => {
  const actual = deleted('web-5d8f7-x2k4q', 'db', 'cache')
  const intended = deleted('db', 'web-5d8f7-9bzzt')
  expect(describeDifference(actual, intended, 0)).toBe(
    'Not in the instructions: cache was deleted.',
  )
})

it('names a missing action if there is no extra one', () => {
  expect(describeDifference([], deleted('db'), 1)).toBe(
    'Missing from your run: db was deleted in step 1.',
  )
})
