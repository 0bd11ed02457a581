import { expect, it } from 'vitest'
import { ViEditor } from './editor'
import { TextBuffer } from './text-buffer'

/**
 * Returns the buffer's content after pressing `keys`, in which `␛` is Escape, `⏎` Return, `⌫`
 * Backspace and `→` the right arrow.
 */
function applyKeys(content: string, keys: string): string {
  const text = new TextBuffer(content)
  const editor = new ViEditor(text, () => {})
  const codes: { readonly [symbol: string]: string } = {
    '␛': '\x1b',
    '⏎': '\r',
    '⌫': '\x7f',
    '→': '\x1b[C',
  }
  for (const key of keys) editor.press(codes[key] ?? key)
  return text.content
}

const sample = 'one two three\nfour five\n  six\n'

it.each([
  ['ihello ␛', 'hello one two three\nfour five\n  six\n'],
  ['A!␛', 'one two three!\nfour five\n  six\n'],
  ['joopen⏎more␛', 'one two three\nfour five\nopen\nmore\n  six\n'],
  ['Ofirst␛', 'first\none two three\nfour five\n  six\n'],
  ['x', 'ne two three\nfour five\n  six\n'],
  ['3x', ' two three\nfour five\n  six\n'],
  ['dw', 'two three\nfour five\n  six\n'],
  ['2dw', 'three\nfour five\n  six\n'],
  ['wcwTWO␛', 'one TWO three\nfour five\n  six\n'],
  ['dd', 'four five\n  six\n'],
  ['2dd', '  six\n'],
  ['ddp', 'four five\none two three\n  six\n'],
  ['yyP', 'one two three\none two three\nfour five\n  six\n'],
  ['wD', 'one \nfour five\n  six\n'],
  ['Gdd', 'one two three\nfour five\n'],
  ['GI-␛', 'one two three\nfour five\n  -six\n'],
  ['J', 'one two three four five\n  six\n'],
  ['rO~', 'one two three\nfour five\n  six\n'],
  ['ddu', sample],
  ['dGu', sample],
  ['dG', ''],
  ['/five⏎x', 'one two three\nfour ive\n  six\n'],
  ['i⌫ab⌫c→d␛', 'acodne two three\nfour five\n  six\n'],
  ['jI⌫␛', 'one two threefour five\n  six\n'],
  ['$bd0', 'three\nfour five\n  six\n'],
])('%s', (keys, expected) => {
  expect(applyKeys(sample, keys)).toBe(expected)
})
