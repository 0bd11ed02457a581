import { expect, it } from 'vitest'
import { indentAfter } from './on-enter'

it.each([
  ['kind: Pod', 0],
  ['spec:', 2],
  ['  containers:', 4],
  ['    - name: web', 6],
  ['    - env:', 8],
  ['    - "quoted"', 4],
  ['    - plain', 4],
  ['  page.html: |', 4],
])('Enter after %j indents the next line by %d', (line, column) => {
  expect(indentAfter(line)).toBe(' '.repeat(column))
})
