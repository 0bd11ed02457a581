import { expect, it } from 'vitest'
import { shareStructure } from './structural-sharing'

it('keeps the identity of equal parts', () => {
  const previous = { same: { a: [1] }, changed: { b: 1 } }
  const shared = shareStructure(previous, { same: { a: [1] }, changed: { b: 2 } })
  expect(shared.same).toBe(previous.same)
  expect(shared.changed).toEqual({ b: 2 })
})

it('notices a field that has made way for an undefined one', () => {
  expect(shareStructure({ autoPause: 1 }, { wait: undefined })).toStrictEqual({ wait: undefined })
})
