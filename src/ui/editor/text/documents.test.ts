import { expect, it } from 'vitest'
import { documentsTouched, selectedSpan } from './documents'

const text = 'kind: A\n---\n# only a comment\n---\nkind: B\nx: 1\n---\nkind: C\n'

it.each([
  [1, 1, 1],
  [1, 5, 2],
  [5, 6, 1],
  [8, 9, 1],
  [3, 3, 0],
  [1, 9, 3],
])('lines %d to %d overlap %d of three documents', (first, last, touched) => {
  expect(documentsTouched(text, { first, last })).toEqual({ touched, total: 3 })
})

it('returns a span only if some but not all documents are selected', () => {
  expect(selectedSpan(text, undefined)).toBeUndefined()
  expect(selectedSpan(text, { first: 1, last: 9 })).toBeUndefined()
  expect(selectedSpan(text, { first: 3, last: 3 })).toBeUndefined()
  expect(selectedSpan(text, { first: 4, last: 6 })).toEqual({ first: 4, last: 6 })
})
