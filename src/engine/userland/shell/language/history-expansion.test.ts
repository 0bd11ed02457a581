import { expect, it } from 'vitest'
import { addToHistory, emptyHistory, findEvent } from './history'
import { expandHistory } from './history-expansion'

function expandAfter(previous: string, line: string, earlierLines?: string) {
  const history = addToHistory(emptyHistory, `${previous}\n`)
  return expandHistory(line, (event) => findEvent(history, event), earlierLines)
}

it.each([
  ['sudo !!', 'sudo ls -l /tmp'],
  ['cd !$/x; echo "it\'s !$"', 'cd /tmp/x; echo "it\'s /tmp"'],
  ['x=$(!!) && echo "$(echo \'a\') !$"', 'x=$(ls -l /tmp) && echo "$(echo \'a\') /tmp"'],
  ['!l | wc', 'ls -l /tmp | wc'],
])('expands %s', (line, expected) => {
  expect(expandAfter('ls -l /tmp', line)).toBe(expected)
})

it.each([
  'echo "hi!" hi! secret!123 "a!b"',
  '[ ! -f x ] && [ a != b ]',
  '! grep -q a b',
  'kubectl get pods -l !tier -o jsonpath="{.items[?(@.a!=1)]}"',
  'sed \'$!d; /a/!!d\' \\!! "\\!$"',
  'echo "$(echo \'!!\')"',
  // biome-ignore lint/suspicious/noTemplateCurlyInString: a parameter of the shell
  'echo $!$x ${!name} [!$x]',
  'ls # !!',
])('leaves %s alone', (line) => {
  expect(expandAfter('ls', line)).toBe(line)
})

it.each([
  ['echo a "b c"', '"b c"'],
  ['echo a\\ b', 'a\\ b'],
  ['echo $(echo a $(echo b))', '$(echo a $(echo b))'],
  ['echo y >/dev/null', '/dev/null'],
  ['echo x 2>&1', '2>&1'],
  ['sleep 1&', '&'],
])('the last word of %s is %s', (previous, word) => {
  expect(expandAfter(previous, '!$')).toBe(word)
})

it("continues the quotes of a command's earlier lines", () => {
  expect(expandAfter('ls', "!!' !!", "echo 'a\n")).toBe("!!' ls")
})

it('refuses a modifier, and a line that would grow too long', () => {
  expect(expandAfter('rm a', '!!:p')).toEqual({
    error: expect.objectContaining({ notice: '!!:p: ":p" is not simulated' }),
  })
  expect(expandAfter('a'.repeat(600_000), '!! !!')).toEqual({ error: '!!: line too long' })
})

it('keeps the numbers of the latest 500 commands', () => {
  const history = Array.from({ length: 502 }, (_, index) => `echo ${index + 1}`).reduce(
    addToHistory,
    emptyHistory,
  )
  expect(['2', '3'].map((event) => findEvent(history, event))).toEqual([undefined, 'echo 3'])
})
