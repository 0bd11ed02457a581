import { expect, it } from 'vitest'
import { mergeEdits } from './merge-edits'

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
