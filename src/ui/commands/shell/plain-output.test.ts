import { expect, it } from 'vitest'
import { plainOutput } from './plain-output'

it.each([
  ['the prompt', 'a\r\nb\r\n~ $ ', 'a\nb'],
  ['an echo', 'ls\r\na\r\n/ # ', 'a'],
  ['a prompt after output without a newline', '<p>Hi</p>~/app $ ', '<p>Hi</p>'],
  ["a here-document's prompt", '> ', ''],
  ["another machine's prompt", 'Welcome\r\nroot@master-1:~# ', 'Welcome'],
  ['colors and overwritten lines', '10%\r\x1b[32m100%\x1b[0m\r\n~ $ ', '100%'],
])('plainOutput removes %s', (_, raw, expected) => {
  expect(plainOutput(raw, 'ls')).toBe(expected)
})
