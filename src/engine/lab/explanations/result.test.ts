import { expect, it } from 'vitest'
import { type ActionReport, endOfLine, fitLine, formatReport } from './result'

const words = (count: number) => Array(count).fill('a').join(' ')

it('prints each place whole on its own line', () => {
  const cause = `Got “${words(40)}”.`
  const problem = { text: 'X.', detail: cause, more: ['Z.'] }
  const report = { text: 'A.', detail: 'B.', problem } as unknown as ActionReport
  expect(formatReport(report)).toBe(`A. B.\nX. ${cause}\nZ.\n`)
})

it.each([
  ['a fourth sentence', ['B.', 'C. D.'], 'B. C.'],
  ['the 36th word', [`${words(35)}.`], ''],
  ['the marker', ['B.', endOfLine, 'C.'], 'B.'],
  ['the end of a long quotation', [`Got “b. ${words(40)}”.`], `Got “b. ${words(32)}…”`],
  ['what follows a quotation', [`Got “${words(32)}”, and stopped.`], `Got “${words(32)}”.`],
])('ends a line before %s, and lists that statement', (_, statements, detail) => {
  expect(fitLine(['A.', ...statements])).toEqual({ text: 'A.', detail, more: statements.slice(-1) })
})
