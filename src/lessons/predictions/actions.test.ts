import { expect, it } from 'vitest'
import { describeDifference } from './actions'

const deleted = (...texts: string[]) => texts.map((text) => ({ step: 0, reason: 'Deleted', text }))

it('ignores generated names, and how captions were grouped', () => {
  const actual = deleted('web-5d8f7-x2k4q was deleted.', 'db was deleted.', 'cache was deleted.')
  const intended = deleted('db and web-5d8f7-9bzzt were deleted.')
  expect(describeDifference(actual, intended, 0)).toBe(
    'Not in the instructions: cache was deleted.',
  )
})

it('names a missing action if there is no extra one', () => {
  expect(describeDifference([], deleted('db was deleted.'), 1)).toBe(
    'Missing from your run: db was deleted in step 1.',
  )
})
