import { expect, it } from 'vitest'
import { onEnterRules } from './on-enter'

/** Returns the indentation of the new line when the user presses Enter at the end of `line`. */
function columnAfter(line: string): number {
  const indent = line.length - line.trimStart().length
  const rule = onEnterRules.find(({ beforeText }) => beforeText.test(line))
  const extraIndent = rule?.action.indentAction === 1 ? 2 : 0
  return indent + extraIndent + (rule?.action.appendText?.length ?? 0)
}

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
  expect(columnAfter(line)).toBe(column)
})
