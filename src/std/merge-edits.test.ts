import { expect, it } from 'vitest'
import { mergeEdits, undoEdit } from './merge-edits'

it.each([
  ['edits of different lines', 'a\nb\nc\n', 'A\nb\nc\n', 'a\nb\nC\n', 'A\nb\nC\n'],
  ['edits of adjacent lines', 'a\nb\n', 'A\nb\n', 'a\nB\n', 'A\nB\n'],
  ['an unfinished line and an appended one', 'a\n', 'a\nb', 'a\n# note\n', 'a\nb\n# note\n'],
  ['a removal and an insertion', 'a\nb\nc\n', 'a\nc\n', 'x\na\nb\nc\n', 'x\na\nc\n'],
  ['the same edit twice', 'a\nb\n', 'A\nb\nc\n', 'A\nb\n', 'A\nb\nc\n'],
  ['a file with CRLF', 'a\r\nb\r\n', 'A\nb\n', 'a\r\nb\r\nc\n', 'A\nb\r\nc\n'],
  ['nothing if both change a line', 'a\nb\n', 'a\nB\n', 'a\nx\n', undefined],
  ['nothing if the user writes in removed lines', 'a\nb\n', 'a\nx\nb\n', '', undefined],
])('merges %s', (_, original, user, command, merged) => {
  expect(mergeEdits(original, user, command)).toBe(merged)
})

it.each([
  ['with a filled-in line', 'a\nname: mine\nb\nname: x\n', 'a\nname: x\n'],
  ['with a line that was added inside it', 'a\nname: x\nmore\nb\nname: x\n', 'a\nname: x\n'],
  ['only if no edit reaches beyond it', 'A\nname: y\nB\nname: z\nc\n', undefined],
  ['and keeps an edit of the line before', 'A\nname: y\nb\nname: x\n', 'A\nname: x\n'],
  ['and keeps lines at the end', 'a\nname: x\nb\nname: x\nc\n', 'a\nname: x\nc\n'],
])('undoes a change %s', (_, current, undone) => {
  const change = { before: 'a\nname: x\n', after: 'a\nname: x\nb\nname: x\n' }
  expect(undoEdit({ ...change, lines: [{ first: 2, last: 3 }] }, current)).toBe(undone)
})
